/** Which acts of an owner key guardians announce to the owner, in case a thief signed them (promise 6). */
import { hasWords } from '../decision/by-name/dropped-sentence.js';
import { looserForHeirs } from '../decision/conditions/heirs-terms.js';
import { policyInForce } from '../decision/conditions/policy-in-force.js';
import type { CommitAct, ItemRecord, PolicyAct } from '../decision/owner/records.js';
import { isLockedByName } from '../statements/wordless-paths.js';
import type { Membership } from '../membership/membership.js';
import { PATHS } from '../statements/fields.js';

/** A recovery renews at once. A later renewal by its key may be a thief's, even if it is that key's first. */
const OWN_RENEWAL_MS = 86_400_000;

/** Whether a commit replaces a version, other than as the renewal with which a recovery ends. */
export function isAnnouncedReplacement({ commits, versions, takeOvers }: ItemRecord, commit: CommitAct): boolean {
  const isEarlier = ({ backupVersion }: { readonly backupVersion: number }) => backupVersion < commit.backupVersion;
  if (![...commits, ...versions].some(isEarlier)) return false;
  const recovery = takeOvers.findLast(({ by, isUnopened }) => by === commit.by && isUnopened !== true);
  if (recovery === undefined || commit.receivedAt > recovery.receivedAt + OWN_RENEWAL_MS) return true;
  return commits.some((each) => isEarlier(each) && each.by === commit.by && each.receivedAt >= recovery.receivedAt);
}

/** Whether a commit drops the words of the version before it, which is a loosening. */
export function dropsSentence({ versions }: ItemRecord, { manifestId, backupVersion }: CommitAct): boolean {
  const earlier = versions.filter((each) => each.backupVersion < backupVersion);
  const [last] = earlier.toSorted((a, b) => b.backupVersion - a.backupVersion);
  const own = versions.find((each) => each.manifestId === manifestId);
  return own !== undefined && isLockedByName(own) && last !== undefined && hasWords(last);
}

/** The policy that another one replaces. That of an uncommitted renewal never counted, so it hides no change. */
export function findReplacedPolicy({ policies, commits }: ItemRecord, policy: PolicyAct): PolicyAct | undefined {
  // The sort is stable, so policies with one number stay in their order of arrival.
  const counted = policies
    .filter(({ id, isChange }) => isChange || commits.some(({ policyId }) => policyId === id))
    .sort((a, b) => a.body.number - b.body.number);
  return counted[counted.indexOf(policy) - 1];
}

/** Whether a policy loosens a condition or adds a path. Any change of beneficiaries counts too: it can shut out the true one. */
export function isAnnouncedLoosening(
  later: PolicyAct,
  earlier: PolicyAct,
  rules: Pick<Membership, 'policies'>,
): boolean {
  const [next, before] = [later.body.paths, earlier.body.paths];
  if (PATHS.some((path) => next[path] !== undefined && before[path] === undefined)) return true;
  if (beneficiariesOf(later) !== beneficiariesOf(earlier)) return true;
  if (next.inheritance && before.inheritance && looserForHeirs(next.inheritance, before.inheritance).length > 0)
    return true;
  return next.recovery !== undefined && loosensRecovery(later, earlier, rules);
}

const beneficiariesOf = ({ body }: PolicyAct): string =>
  (body.paths.inheritance?.executors ?? [])
    .map(({ digest }) => digest)
    .sort()
    .join();

function loosensRecovery(later: PolicyAct, earlier: PolicyAct, rules: Pick<Membership, 'policies'>): boolean {
  const conditionsOf = (policy: PolicyAct) => policyInForce([policy], rules, policy.receivedAt);
  const [next, before] = [conditionsOf(later), conditionsOf(earlier)];
  return next.delaySeconds < before.delaySeconds || next.approvals < before.approvals || (next.heirs && !before.heirs);
}
