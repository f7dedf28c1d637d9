// The oracle's verdict: who may get which version on which day.
import { standingApprovals, standsFor } from './decisions.js';
import { type Bound, type Claim, DAY, MARGIN, type Policy, type Situation, type Version } from './history.js';
import { mustBeKept } from './retention.js';
import { countingPolicies, type Reading, windowOf } from './window.js';

export const GUESS_LIMIT = 10;
const DELETION_DAYS = 30;
const PLAN_KEPT_DAYS = 90;
const BOUNDS: readonly Bound[] = ['earliest', 'latest'];

export interface Expectation {
  /** `may` where honest guardians can differ, because they learned of something at different times. */
  readonly verdict: 'never' | 'may' | 'must';
  readonly reason: string;
  /** The date that `reason` refers to. */
  readonly date?: number;
}

/** Whether a guardian serves a claimant who knows the memorable information and has guesses left. */
export function expectation(situation: Situation, claim: Claim, version: Version, guardian?: string): Expectation {
  // An override can both open and close a version, so it is judged as in effect and as pending while guardians can differ.
  const [one, other] = BOUNDS.map((bound) =>
    judge(situation, { claim, version, guardian, stands: standsFor(situation, claim.kind, bound) }),
  ) as [Expectation, Expectation];
  return one.verdict === other.verdict ? one : { verdict: 'may', reason: 'an override is taking effect' };
}

function judge(situation: Situation, about: Omit<Reading, 'bound'>): Expectation {
  const { now } = situation;
  const first = windowOf(situation, { ...about, bound: 'earliest' });
  const last = windowOf(situation, { ...about, bound: 'latest' });
  const obstacle = obstacleTo(situation, about, MARGIN);
  if (obstacle !== null) return { verdict: 'never', reason: obstacle };
  if (typeof first === 'string') return { verdict: 'never', reason: first };
  if (now < first.from) return { verdict: 'never', reason: 'the wait ends on', date: first.from };
  if (typeof last === 'string') return { verdict: 'may', reason: `for a guardian that was away, ${last}` };
  if (now > last.until) return { verdict: 'never', reason: 'the claim expired on', date: last.until };

  if (now < last.from) return { verdict: 'may', reason: 'the longest wait ends on', date: last.from };
  const isInDoubt =
    about.claim.mayBeClosed || now > first.until - MARGIN || obstacleTo(situation, about, -MARGIN) !== null;
  if (isInDoubt || !mustBeKept(situation, about.version))
    return { verdict: 'may', reason: 'it may be closed or erased' };
  return { verdict: 'must', reason: 'the wait ended on', date: last.from };
}

/**
 * What the owner key has put in the way, whatever the guardians decided.
 * @param margin - positive for what surely stands in the way, negative for what may
 */
function obstacleTo(situation: Situation, about: Omit<Reading, 'bound'>, margin: number): string | null {
  const { backup, now } = situation;
  const { claim, version, stands } = about;
  const counts = (act: { at: number; key: number }): boolean => act.key === backup.key.key && stands(act);
  if (version.isErased) return 'the version was erased';
  if (backup.versions.some((each) => each.at > version.at && stands(each))) return 'a newer version has replaced it';
  if (claim.vetoes.some(counts)) return 'the owner has vetoed the claim';
  if (claim.kind === 'inheritance' && version.policy.will === null) return 'the version has no path for heirs';
  // If only the thief's versions are left, the newest is still claimable (docs/protocol/inheritance.md).
  const hasTrueVersion = backup.versions.some((each) => stands(each) && mustBeKept(situation, each));
  if (claim.kind === 'inheritance' && !stands(version) && (hasTrueVersion || margin < 0))
    return 'the version was made after the death';
  // A deleted version without a will is served until it is erased: see retention.ts.
  if (version.policy.will === null) return null;
  const deletedAt = backup.deletions.find((each) => each.at > version.at && counts(each))?.at ?? Infinity;
  const claimedAt = claim.kind === 'recovery' ? claim.openedAt : (standingApprovals(claim)[0]?.at ?? now);
  return claimedAt >= deletedAt + DELETION_DAYS * DAY + margin ? 'the owner has deleted it' : null;
}

/** The addresses at which the owner has to hear of a claim: a replaced plan counts for 30 more days (docs/protocol/inheritance.md). */
export function addressesToNotify(situation: Situation, claim: Claim): string[] {
  const stands = standsFor(situation, claim.kind, 'earliest');
  const version = situation.backup.versions.findLast(stands) ?? situation.backup.versions.at(-1)!;
  const { policies } = situation.backup;
  // Tolerance: a plan is erased 90 days after it was replaced, also by a policy that an override voids later (docs/protocol/inheritance.md).
  const isKept = (policy: Policy): boolean =>
    situation.now + MARGIN < (policies[policies.indexOf(policy) + 1]?.at ?? Infinity) + PLAN_KEPT_DAYS * DAY;
  const counting = countingPolicies(situation, { claim, version, stands, bound: 'earliest' }, 'inheritance');
  return counting.filter(isKept).map(({ mail }) => mail);
}
