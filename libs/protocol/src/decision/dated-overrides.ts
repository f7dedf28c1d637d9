/**
 * Derives a claim's dated overrides, by going through its statements in the order in which this node accepted them
 * (docs/protocol/owner.md). Times are milliseconds since 1970.
 */
import type { Membership } from '../membership/membership.js';
import { earliest, isReached } from '../times.js';
import { startOf } from './owner/federation-history.js';
import type { KeyOverride } from './owner/overrides.js';
import { isGivingUp } from './votes/claim-given-up.js';
import { overrideEffectiveAt, type ClaimKind } from './votes/claim-rules.js';
import {
  isDatedSignature,
  quorumDates,
  signedDate,
  type DatedSignature,
  type OverrideStatements,
  overrideSubjects,
} from './votes/override-signatures.js';
import type { KnownVote } from './votes/vote.js';

/** A claim, as far as its overrides depend on it. */
export interface OverridingClaim extends OverrideStatements {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly votes: readonly KnownVote[];
  /** When rejections closed it. */
  readonly calledOffAt: number | null;
  /** When it expired, or was withdrawn or continued. An owner who withdraws must not hand the thief his changes back. */
  readonly endedAt: number | null;
  /** When it first opened or took over an item. */
  readonly usedAt: number | null;
}

export interface ClaimOverride extends KeyOverride {
  readonly backupId: string;
}

/** An event that cancels signatures. */
interface Lapse {
  readonly knownAt: number;
  /** Whether it does so even while they form a quorum. */
  readonly endsOverride: boolean;
  readonly cancels: (signature: DatedSignature) => boolean;
}

/** The time during which q guardians agreed on one date. */
interface Period extends Pick<KeyOverride, 'signedAt' | 'endedAt'> {
  readonly since: number;
}

/** Every date that q guardians have signed under a claim, for each key and item, including those that have ended. */
export function datedOverridesOf(stored: OverridingClaim, membership: Membership): ClaimOverride[] {
  const claim = asWithdrawnIfGivenUp(stored);
  const { claimId, kind } = claim;
  const signatures = claim.overrides.filter(isDatedSignature);
  const isUpheld = (claim.endedAt ?? claim.usedAt) !== null;
  return overrideSubjects(signatures).flatMap(({ backupId, ownerKey }) => {
    const own = signatures.filter((each) => each.backupId === backupId && each.ownerKey === ownerKey);
    return periodsOf(own, claim, membership).map((period) => {
      const effectiveAt = overrideEffectiveAt(period.signedAt, kind);
      return { claimId, kind, backupId, ownerKey, isUpheld, effectiveAt, ...period };
    });
  });
}

/** Guardians who close a claim for its claimant still believe in the theft, so the thief gains nothing by it (promise 1). */
function asWithdrawnIfGivenUp(claim: OverridingClaim): OverridingClaim {
  const { votes, calledOffAt, endedAt } = claim;
  // A rejection that follows the end must not revive an override that has lapsed.
  const isGivenUp = votes.some((each) => isGivingUp(each) && calledOffAt !== null && each.knownAt <= calledOffAt);
  return isGivenUp ? { ...claim, calledOffAt: null, endedAt: earliest(endedAt, calledOffAt) } : claim;
}

/** The date is the q-th earliest of one config, so that q guardians doubt every act after it (promises 1 and 7). */
function periodsOf(signatures: readonly DatedSignature[], claim: OverridingClaim, membership: Membership): Period[] {
  const lapses = lapsesOf(claim, membership);
  const times = new Set([...signatures, ...claim.revocations, ...lapses].map(({ knownAt }) => knownAt));
  let remaining = signatures;
  let periods: Period[] = [];
  for (const time of [...times].sort((a, b) => a - b)) {
    const isStanding = periods.some(({ endedAt }) => endedAt === null);
    const due = lapses.filter((each) => each.knownAt <= time && (each.endsOverride || !isStanding));
    remaining = remaining.filter((each) => !due.some(({ cancels }) => cancels(each)));
    const revocations = claim.revocations.filter(({ knownAt }) => knownAt <= time);
    const opinions = remaining
      .filter(({ knownAt }) => knownAt <= time)
      .map((each) => ({ by: each.by, since: signedDate(each, revocations, membership) }));
    periods = withDate(periods, earliest(...quorumDates(opinions, 'earliest', membership)), time);
  }
  return periods;
}

/** A later date keeps the delay that has run. An earlier date voids more, so it starts a delay of its own (promise 2). */
function withDate(periods: readonly Period[], since: number | null, time: number): Period[] {
  const isOutdated = (each: Period): boolean => each.endedAt === null && !isReached(since, each.since);
  const next = periods.map((each) => (isOutdated(each) ? { ...each, endedAt: time } : each));
  if (since === null || next.some((each) => each.endedAt === null && each.since === since)) return next;
  const signedAt = earliest(time, ...periods.filter(isOutdated).map((each) => each.signedAt));
  return [...next, { since, signedAt, endedAt: null }];
}

/**
 * A signature rests on its guardian's approval, and so falls with her rejection or a reshare for theft. Once q have signed,
 * only closing rejections end the override, and only before it is upheld (promises 1 and 6).
 */
function lapsesOf({ votes, calledOffAt, usedAt, endedAt }: OverridingClaim, { chain }: Membership): Lapse[] {
  const lapseAt = (knownAt: number, cancels: Lapse['cancels'], endsOverride = false): Lapse => ({
    knownAt,
    cancels,
    endsOverride,
  });
  // A node that catches up can accept the signatures and a later rejection in the same millisecond.
  const rejections = votes
    .filter(({ vote }) => vote.decision === 'reject')
    .map(({ vote, knownAt }) => lapseAt(knownAt + 1, ({ guardian }) => guardian === vote.guardian));
  const thefts = chain
    .filter(({ config }) => config.statement.body.afterTheft)
    .flatMap((theft) => {
      const at = startOf(theft);
      return at === null ? [] : [lapseAt(at, ({ by }) => by.epoch < theft.config.epoch)];
    });
  if (calledOffAt === null) return [...rejections, ...thefts];
  const isUpheld = isReached(usedAt, calledOffAt) || (endedAt !== null && endedAt < calledOffAt);
  return [...rejections, ...thefts, lapseAt(calledOffAt, () => true, !isUpheld)];
}
