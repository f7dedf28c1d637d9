// Promise 6: the changes of which the owner is told.
import { admitsAnyone, DAY, type Item, type Policy } from './history.js';

export type Change = 'deletion' | 'loosening' | 'replacement';

const isShorter = (days: number | null, before: number | null): boolean =>
  days !== null && before !== null && days < before;

/** Room: a change to or from a default period may count as a loosening or not. */
export function isLooser({ form }: Item, { delayDays, will }: Policy, before: Policy): boolean {
  if (form !== 'will' && isShorter(delayDays, before.delayDays)) return true;
  const old = before.will;
  if (will === null || old === null) return false;
  const admitsOthers = admitsAnyone(will) || will.executors.some((name) => !old.executors.includes(name));
  return (
    (!admitsAnyone(old) && admitsOthers) ||
    isShorter(will.waitingDays, old.waitingDays) ||
    will.silenceDays < old.silenceDays ||
    will.together < old.together
  );
}

/** Whether the newest version is the first since a recovery, and at most a day later. The mail about the release has told her of it. */
function endsRecovery({ form, versions, takeOvers }: Item): boolean {
  const [before, newest, recovery] = [versions.at(-2)!, versions.at(-1)!, takeOvers.at(-1)];
  return form !== 'will' && recovery !== undefined && before.at < recovery.at && newest.at <= recovery.at + DAY;
}

/** What has happened to an item since a time. The renewal with which a recovery ends is no news. */
export function findChange(item: Item, since: number): Change | null {
  const isNew = ({ at }: { at: number }): boolean => at >= since;
  const { versions, policies, deletions, takeOvers } = item;
  if (deletions.some(isNew)) return 'deletion';
  if (takeOvers.some(isNew)) return null;
  if (versions.slice(1).some(isNew) && !endsRecovery(item)) return 'replacement';
  return policies.slice(1).some((each, at) => isNew(each) && isLooser(item, each, policies[at]!)) ? 'loosening' : null;
}
