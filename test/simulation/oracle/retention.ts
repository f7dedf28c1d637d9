// Which versions guardians have to keep (promise 6), and which they have to erase.
import {
  type Act,
  type Bound,
  dateOf,
  DAY,
  type Item,
  lastOf,
  PERIODS,
  type Situation,
  type Version,
  afreshAt,
} from './history.js';
import { isVoid, overridesOf } from './keys.js';

const hasPathForHeirs = ({ form }: Item, { policy }: Version): boolean => policy.will !== null && form !== 'unplanned';
const retentionOf = (item: Item, version: Version): number => (hasPathForHeirs(item, version) ? 120 : 7) * DAY;
const deletionDelayOf = (item: Item, version: Version): number =>
  PERIODS[hasPathForHeirs(item, version) ? 'inheritance' : 'recovery'].loosening;

/** The renewals and deletions after a version, oldest first. */
const endsOf = (item: Item, version: Version): Act[] =>
  [...item.versions, ...item.deletions].filter(({ at }) => at > version.at).sort((a, b) => a.at - b.at);

/** Room: a live claim may hold up a deletion or an erasure, since a thief may have asked for it. */
const afterClaims = (situation: Situation, due: number): number =>
  situation.owner.claims.reduce(
    (time, { openedAt, closedAt }) =>
      openedAt < time ? Math.max(time, dateOf(situation, closedAt ?? Infinity, 'latest')) : time,
    due,
  );

/** Room: a take-over preserves earlier statements, yet whoever recovers an item wants to keep it. */
const mayBeUndone = (item: Item, act: Act): boolean => item.deletions.includes(act) && lastOf(item.takeOvers) > act.at;

/** Whether a deletion keeps claimants from a version. */
export function isDeleted(situation: Situation, item: Item, version: Version, deletion: Act, bound: Bound): boolean {
  if (deletion.at < version.at) return false;
  if (bound === 'latest')
    return situation.now > dateOf(situation, deletion.at, 'earliest') + deletionDelayOf(item, version);
  const due =
    dateOf(situation, Math.max(deletion.at, afreshAt(situation)), 'latest') +
    Math.max(...item.versions.map((each) => deletionDelayOf(item, each)));
  return !mayBeUndone(item, deletion) && situation.now > afterClaims(situation, due);
}

export const isCurrent = (item: Item, version: Version): boolean => endsOf(item, version).length === 0;

export function mustBeKept(situation: Situation, item: Item, version: Version): boolean {
  const ends = endsOf(item, version);
  const until =
    dateOf(situation, Math.max(ends[0]?.at ?? Infinity, afreshAt(situation)), 'earliest') + retentionOf(item, version);
  if (situation.now < until) return true;
  // An override that was signed in time restores it for the claim (promises 4 and 7).
  const kinds = hasPathForHeirs(item, version) ? (['recovery', 'inheritance'] as const) : (['recovery'] as const);
  const overrides = kinds
    .flatMap((kind) => overridesOf(situation, item, kind))
    .filter(({ latest, claim }) => latest - PERIODS[claim.kind].override < until)
    .filter(({ claim }) => !claim.mayBeClosed && claim.releases.every((each) => each.item !== item));
  return ends.every((act) => act.isByThief && isVoid({ overrides }, act));
}

export function mustBeErased(situation: Situation, item: Item, version: Version): boolean {
  // Room: nothing says for how long an override preserves a version, or a lost version its predecessor.
  const overrides = situation.owner.claims.flatMap((claim) => claim.overrides);
  const end = endsOf(item, version).find((act) => {
    const isDeletion = item.deletions.includes(act);
    // Room: a key that a take-over replaced may have been stolen, so its renewals need not erase anything either.
    const isUndone = lastOf(item.takeOvers) > act.at || (isDeletion && lastOf(item.versions) > act.at);
    const isLost = item.versions.some((each) => each === act && each.isLost);
    return !isUndone && !isLost && !overrides.some(({ key, since }) => key === act.key && act.at > since);
  });
  if (end === undefined) return false;
  // Room: retention may run from a deletion or from its effect, and on a new machine from its start.
  const from = Math.max(
    dateOf(situation, Math.max(end.at, afreshAt(situation)), 'latest'),
    situation.guardian?.heldSince ?? 0,
  );
  const delay = item.deletions.includes(end) ? deletionDelayOf(item, version) : 0;
  return (
    situation.now >
    afterClaims(situation, from + delay + Math.max(...item.versions.map((each) => retentionOf(item, each))))
  );
}
