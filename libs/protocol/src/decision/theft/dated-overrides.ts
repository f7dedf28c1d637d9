/**
 * Derives a claim's dated overrides, by going through its statements in the order in which this node accepted them
 * (docs/protocol/theft.md). Times are milliseconds since 1970.
 */
import type { Membership } from '../../membership/membership.js';
import { earliest, isReached } from '../../times.js';
import { startOf } from '../owner/federation-history.js';
import type { KeyOverride } from './overrides.js';
import { overrideEffectiveAt, type ClaimKind } from '../votes/claim-rules.js';
import {
  isDatedSignature,
  quorumDates,
  signedDate,
  type DatedSignature,
  type OverrideStatements,
  overrideSubjects,
} from './override-signatures.js';
import type { KnownVote } from '../votes/vote.js';

/** A claim, as far as its overrides depend on it. How it has ended makes no difference. */
export interface OverridingClaim extends OverrideStatements {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly votes: readonly KnownVote[];
}

export interface ClaimOverride extends KeyOverride {
  readonly backupId: string;
}

/** An event that cancels signatures, unless they form a quorum. */
interface Cancellation {
  readonly knownAt: number;
  readonly cancels: (signature: DatedSignature) => boolean;
}

/** The time during which q guardians agreed on one date. */
interface Period extends Pick<KeyOverride, 'signedAt' | 'endedAt'> {
  readonly since: number;
}

/** Every date that q guardians have signed under a claim, for each key and item, including those that have ended. */
export function datedOverridesOf(claim: OverridingClaim, membership: Membership): ClaimOverride[] {
  const { claimId, kind } = claim;
  const signatures = claim.overrides.filter(isDatedSignature);
  return overrideSubjects(signatures).flatMap(({ backupId, ownerKey }) => {
    const own = signatures.filter((each) => each.backupId === backupId && each.ownerKey === ownerKey);
    // It takes q signatures without `needsChoice` to keep the former rule, so one guardian can neither add nor remove the need.
    const unmarked = own.filter(({ statement }) => statement.body.needsChoice !== true);
    const lenient = periodsOf(unmarked, claim, membership).filter(({ endedAt }) => endedAt === null);
    return periodsOf(own, claim, membership).map((period) => {
      const needsChoice = lenient.every(({ since }) => since > period.since);
      const effectiveAt = overrideEffectiveAt(period.signedAt, kind);
      return { claimId, kind, backupId, ownerKey, effectiveAt, ...period, needsChoice };
    });
  });
}

/** The date is the q-th earliest of one config, so that q guardians doubt every act after it (promises 1 and 7). */
function periodsOf(signatures: readonly DatedSignature[], claim: OverridingClaim, membership: Membership): Period[] {
  const cancellations = cancellationsOf(claim, membership);
  const deaths = claim.votes.filter(({ vote }) => vote.statement.body.death !== undefined);
  const events = [...signatures, ...claim.revocations, ...cancellations, ...deaths];
  const times = new Set(events.map(({ knownAt }) => knownAt));
  let remaining = signatures;
  let periods: Period[] = [];
  for (const time of [...times].sort((a, b) => a - b)) {
    const isStanding = periods.some(({ endedAt }) => endedAt === null);
    const due = isStanding ? [] : cancellations.filter(({ knownAt }) => knownAt <= time);
    remaining = remaining.filter((each) => !due.some(({ cancels }) => cancels(each)));
    const isKnown = ({ knownAt }: { readonly knownAt: number }): boolean => knownAt <= time;
    const known = { revocations: claim.revocations.filter(isKnown), votes: deaths.filter(isKnown) };
    const opinions = remaining
      .filter(isKnown)
      .map((each) => ({ by: each.by, since: signedDate(each, known, membership) }));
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
 * only q revocations end the override (promises 1 and 6).
 */
function cancellationsOf({ votes }: OverridingClaim, { chain }: Membership): Cancellation[] {
  // A node that catches up can accept the signatures and a later rejection in the same millisecond.
  const rejections = votes
    .filter(({ vote }) => vote.decision === 'reject')
    .map(({ vote, knownAt }): Cancellation => ({
      knownAt: knownAt + 1,
      cancels: ({ guardian }) => guardian === vote.guardian,
    }));
  const thefts = chain
    .filter(({ config }) => config.statement.body.afterTheft)
    .flatMap((theft): Cancellation[] => {
      const knownAt = startOf(theft);
      return knownAt === null ? [] : [{ knownAt, cancels: ({ by }) => by.epoch < theft.config.epoch }];
    });
  return [...rejections, ...thefts];
}
