/** The rules for an owner key's acts after her certified death, with or without a report. Times are milliseconds since 1970. */
import type { Membership } from '../../membership/membership.js';
import { earliest, isReached, latest } from '../../times.js';
import { termsForHeirs } from '../heirs-version.js';
import { DAY_ENDS_AFTER_MS } from '../heirs/meetings.js';
import type { ClaimRecord, SeenItem } from '../owner/records.js';
import { acceptedBy } from '../owner/standing-policies.js';
import type { VersionState } from '../owner/versions.js';
import type { Target } from '../target.js';
import { tallyBallot } from '../votes/vote.js';

/** For each config, the days of death that its approvers give. */
const certifiedDays = ({ ballots, claimId }: Pick<ClaimRecord, 'ballots' | 'claimId'>) =>
  ballots.map((ballot) => {
    const deaths = [...tallyBallot(ballot, claimId).approvals.values()].flatMap(
      ({ statement }) => statement.body.death ?? [],
    );
    return { size: ballot.config.size, days: deaths.map(({ date }) => Date.parse(date)) };
  });

/**
 * The start, in UTC, of the last day on which q approvers say that she lived; null in a recovery. One corrupt guardian cannot
 * move it later for a thief, and q honest ones outvote a date that is too early.
 */
export const findLastDay = (claim: Pick<ClaimRecord, 'ballots' | 'claimId'>): number | null =>
  latest(...certifiedDays(claim).map(({ size, days }) => size.highestWithApprovalQuorum(days)));

/**
 * A policy from after the day of her death stays pending for good: it adds conditions, but ends none and names no heir
 * (promise 1). It is not void, because the date on a certificate can be wrong, and Ben must not get back in through one.
 */
export function withLatePoliciesPending(item: SeenItem, version: VersionState, lastDay: number | null): VersionState {
  if (lastDay === null) return version;
  const late = item.policies.filter((act) => acceptedBy(item, act) >= lastDay + DAY_ENDS_AFTER_MS);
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
