/** The rules for an owner key's acts after her certified death, with or without a report. Times are milliseconds since 1970. */
import type { Membership } from '../../membership/membership.js';
import { earliest, isReached, latest } from '../../times.js';
import { termsForHeirs } from '../heirs-version.js';
import { DAY_ENDS_AFTER_MS } from '../heirs/meetings.js';
import type { ClaimRecord, SeenItem } from '../owner/records.js';
import { acceptedBy } from '../owner/standing-policies.js';
import type { VersionState } from '../owner/versions.js';
import type { Target } from '../target.js';
import { correctionsOf } from '../votes/corrections.js';
import { tallyBallot, type KnownVote } from '../votes/vote.js';

type Votes = Pick<ClaimRecord, 'ballots' | 'claimId'>;

const dayOf = ({ vote }: KnownVote): number[] => {
  const { death } = vote.statement.body;
  return death === undefined ? [] : [Date.parse(death.date)];
};

/** For each config, the days of death that its approvers give. `pick` chooses among a guardian's days, if she has corrected hers. */
const certifiedDays = ({ ballots, claimId }: Votes, pick = (days: number[]) => days.slice(-1)) =>
  ballots.map((ballot) => {
    const approvals = [...tallyBallot(ballot, claimId).approvals.values()];
    const days = approvals.flatMap((approval) => pick(correctionsOf(approval, ballots).flatMap(dayOf)));
    return { size: ballot.config.size, days };
  });

/**
 * The start, in UTC, of the last day on which q approvers say that she lived, negative before 1970; null in a recovery. One corrupt guardian cannot
 * move it later for a thief, and q honest ones outvote a date that is too early.
 */
export const findLastDay = (claim: Votes, pick?: (days: number[]) => number[]): number | null =>
  latest(...certifiedDays(claim, pick).map(({ size, days }) => size.highestWithApprovalQuorum(days)));

const policiesAfter = (item: SeenItem, lastDay: number | null) =>
  lastDay === null ? [] : item.policies.filter((act) => acceptedBy(item, act) >= lastDay + DAY_ENDS_AFTER_MS);

/**
 * A corrected date can put a policy back into her lifetime. That decides who is named, but is a loosening: the item's wait
 * starts again, and stays as long as under the earlier date (promises 1 and 2).
 *
 * @returns when guardians last corrected a date, and the day of death without their corrections; null if no policy is affected
 */
export function findCorrection(
  item: SeenItem,
  claim: Votes,
): { readonly at: number; readonly formerDay: number | null } | null {
  const corrections = claim.ballots
    .flatMap(({ votes }) => votes)
    .filter(({ vote }) => vote.statement.body.replaces !== undefined);
  if (corrections.length === 0) return null;
  const formerDay = findLastDay(claim, (days) => days.toSorted((a, b) => a - b).slice(0, 1));
  if (policiesAfter(item, formerDay).length === policiesAfter(item, findLastDay(claim)).length) return null;
  // A vouch in a later epoch is no new correction.
  const firstKnownAt = ({ vote }: KnownVote) =>
    earliest(...corrections.filter((each) => each.vote === vote).map(({ knownAt }) => knownAt));
  return { at: latest(0, ...corrections.map(firstKnownAt)), formerDay };
}

/**
 * A policy from after the day of her death stays pending for good: it adds conditions, but ends none and names no heir
 * (promise 1). It is not void, because the date on a certificate can be wrong, and Ben must not get back in through one.
 */
export function withLatePoliciesPending(item: SeenItem, version: VersionState, lastDay: number | null): VersionState {
  if (lastDay === null) return version;
  const late = policiesAfter(item, lastDay);
  const policies = version.policies.map((policy) =>
    late.some(({ id }) => id === policy.id) ? { ...policy, isSuspect: true, replacesEarlier: false } : policy,
  );
  return { ...version, policies };
}

/**
 * A backup that excludes heirs is hidden from their claim, where guardians could never override its key. An exclusion from
 * after the date by which q approvers say that she had died therefore counts as a veto instead (promise 7).
 */
export function withExclusionAsVeto(
  target: Target,
  claim: ClaimRecord,
  membership: Membership,
): { readonly target: Target; readonly claim: ClaimRecord } {
  const { item, version } = target;
  const unchanged = { target, claim };
  if (claim.heirs === undefined || termsForHeirs(target, claim.openedAt, membership) !== null) return unchanged;
  const diedAt = earliest(...certifiedDays(claim).map(({ size, days }) => size.quorumReachedAt(days)));
  const late = item.filterEffective(item.record.policies).filter(({ notBefore }) => isReached(diedAt, notBefore));
  const policies = version.policies.filter(({ id }) => late.every((act) => act.id !== id));
  const exclusions = late.filter(({ body }) => body.paths.recovery?.heirs === false);
  if (policies.length === 0 || exclusions.length === 0) return unchanged;
  return {
    target: { ...target, version: { ...version, policies } },
    claim: { ...claim, vetoes: [...claim.vetoes, ...exclusions] },
  };
}
