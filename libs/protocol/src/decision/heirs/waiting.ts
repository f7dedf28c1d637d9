/** The heirs' waiting period, measured by each node's own clock (docs/protocol/inheritance.md). */
import { LIMITS } from '../../limits.js';
import type { FederationSize, GuardianIndex } from '../../membership/federation-size.js';
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import { DOUBLING_REASONS, type DoublingReason, type EarlierClaim, type Waiting } from '../status/heirs-progress.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';

/** A guardian's verified statement of when its node first saw a backup's certificate. */
export type Certified = GuardianStatement<'certified'>;

interface StartFacts {
  /** The statements on this claim and backup by the guardians of one config. */
  readonly certified: readonly Certified[];
  /** Ids of the effective approvals. A statement that cites a withdrawn approval is ignored. */
  readonly standing: ReadonlySet<string>;
  readonly size: FederationSize;
  /** The index of the evaluating guardian; null for any other caller. */
  readonly self: GuardianIndex | null;
}

/**
 * Returns the start of the waiting period: the earlier of this node's own time and the q-th earliest reported time. A
 * node that was offline does not lengthen the wait, and fewer than q guardians cannot shorten it.
 *
 * @returns milliseconds since 1970; null if neither time is known
 */
export function waitingSince({ certified, standing: effectiveIds, size, self }: StartFacts): number | null {
  const earliest = new Map<GuardianIndex, number>();
  for (const { by, body } of certified) {
    if (!body.votes.every((vote) => effectiveIds.has(vote))) continue;
    earliest.set(by.index, Math.min(body.at, earliest.get(by.index) ?? Infinity));
  }
  const own = self === null ? undefined : earliest.get(self);
  const byQuorum = [...earliest.values()].sort((a, b) => a - b)[size.approvalThreshold - 1];
  const known = [own, byQuorum].filter((at) => at !== undefined);
  return known.length === 0 ? null : Math.min(...known);
}

/** A guardian's hold and the time at which this node accepted it, in milliseconds since 1970. */
export interface KnownHold {
  readonly hold: GuardianStatement<'hold'>;
  readonly knownAt: number;
}

/**
 * Returns the time of each guardian's first hold, in milliseconds since 1970. Further holds by the same guardian, under
 * any key, are ignored.
 *
 * @param holds - on one claim, in order of arrival
 */
export function effectiveHolds(holds: readonly KnownHold[]): readonly number[] {
  return [...new Map(holds.toReversed().map(({ hold, knownAt }) => [hold.by.index, knownAt])).values()];
}

/**
 * Returns the time of a backup's bounce if it applies to a claim, and otherwise null. It applies to every claim, so that
 * opening another gains nothing, unless the owner signed a policy, which can correct the address, before that claim opened.
 *
 * @param bouncedAt - when this node's operator recorded that mail to the owner bounced; null if none did
 * @param policies - the backup's policies whose owner key still has rights
 */
export function bounceInForce(
  bouncedAt: number | null,
  policies: readonly { readonly receivedAt: number }[],
  openedAt: number,
): number | null {
  if (bouncedAt === null) return null;
  return policies.some(({ receivedAt }) => receivedAt > bouncedAt && receivedAt <= openedAt) ? null : bouncedAt;
}

/** Input to {@link waitingOf}. Times are milliseconds since 1970. */
export interface WaitingFacts {
  /** From {@link waitingSince}. */
  readonly since: number;
  readonly terms: HeirsTerms;
  readonly hasStandIn: boolean;
  /** Whether a notification of the certificate has reached one of the owner's channels. */
  readonly isOwnerTold: boolean;
  /** When it did; absent if that was at the start. */
  readonly toldAt?: number;
  /** When this guardian took office. */
  readonly joinedAt?: number;
  /** The earliest start of the period, also for a continuing claim. */
  readonly waitsFrom?: number;
  /** The present time, for `untilIfTold`. */
  readonly now?: number;
  /** From {@link bounceInForce}. A bounce outweighs every accepted notification, earlier or later. */
  readonly bouncedAt?: number | null;
  /** Time of the owner's last signature before the claim opened; null if there is none. */
  readonly signedBefore: number | null;
  /** Time at which the claim opened. */
  readonly openedAt: number;
  /** Time of the owner's last signature; null if there is none. */
  readonly signedLast: number | null;
  /** Times at which this node accepted guardians' holds. */
  readonly holds: readonly number[];
  /** The claim that this one continues, if any. */
  readonly earlier?: EarlierClaim | null;
}

/**
 * Computes when the heirs' wait ends: the latest of the waiting period, the owner's `notBefore`, the required silence,
 * and 14 days after each hold.
 *
 * A continuing claim keeps the earlier start, but waits up to another week so that the owner learns of the new device.
 *
 * The waiting period is doubled, at most once, if a stand-in takes part, heirs use the recovery path, no notification
 * reached the owner, mail to the owner bounced, or the owner had long been silent and may have lost the device. A late
 * notification leaves the owner one period, or the rest of the doubled one if that is less.
 */
export function waitingOf(facts: WaitingFacts): Waiting {
  const { bouncedAt = null, earlier = null } = facts;
  const before = waitingWith(facts, firstWarningAt(facts, earlier));
  if (bouncedAt === null) return before;
  const after = waitingWith(facts, null);
  // A bounce after the longer wait must not be reported as an extension.
  if (bouncedAt >= after.until) return before;
  return after.until > before.until ? { ...after, untilBeforeBounce: before.until } : after;
}

/** The time of the first notification that reached the owner under any of these claims, or null. */
export function firstWarningAt(
  ...claims: readonly (Pick<EarlierClaim, 'isOwnerTold' | 'toldAt'> | null)[]
): number | null {
  const times = claims.flatMap((claim) => (claim?.isOwnerTold === true ? [claim.toldAt ?? 0] : []));
  return times.length === 0 ? null : Math.min(...times);
}

function waitingWith(facts: WaitingFacts, toldAt: number | null): Waiting {
  const { terms, openedAt, signedBefore, signedLast, earlier = null, joinedAt = 0, waitsFrom = 0, now = 0 } = facts;
  const certifiedAt = Math.min(facts.since, earlier?.since ?? Infinity);
  const since = Math.max(certifiedAt, waitsFrom);
  const holds = [...facts.holds, ...(earlier?.holds ?? [])];
  const longAgo = openedAt - LIMITS.longSilenceSeconds * 1000;
  const reasons: Readonly<Record<DoublingReason, boolean>> = {
    'stand-in': facts.hasStandIn,
    'recovery-path': terms.isThroughRecovery,
    'owner-not-told': toldAt === null,
    'owner-silent': signedBefore === null || signedBefore < longAgo,
  };
  const doubledBy = DOUBLING_REASONS.filter((reason) => reasons[reason]);
  const isDoubled = doubledBy.length > 0;
  const isDoubledAnyway = doubledBy.some((reason) => reason !== 'owner-not-told');
  const once = terms.waitingSeconds;
  const twice = Math.max(once, Math.min(2 * once, LIMITS.longestWaitingSeconds));
  const silentSince = terms.silenceSeconds === 0 || signedLast === null ? 0 : signedLast + terms.silenceSeconds * 1000;
  const heldUntil = Math.max(0, ...holds.map((at) => at + LIMITS.holdSeconds * 1000));
  const again = earlier === null ? 0 : facts.since + Math.min(LIMITS.continuedSeconds, once) * 1000;
  const others = Math.max(terms.notBefore, silentSince, heldUntil, again);
  // The guardians before a newcomer have already tried to warn the owner.
  const notice = joinedAt > certifiedAt ? Math.min(LIMITS.lastNoticeSeconds, once) : once;
  const endIfTold = (at: number): number =>
    Math.max(since + (isDoubledAnyway ? twice : once) * 1000, Math.min(since + twice * 1000, at + notice * 1000));
  const period = endIfTold(toldAt ?? Infinity);
  const until = Math.max(period, others);
  const untilIfTold = Math.max(endIfTold(firstWarningAt(facts, earlier) ?? now), others);
  const reason =
    until === Math.max(period, terms.notBefore, again)
      ? 'DELAY_NOT_OVER'
      : until === silentSince
        ? 'OWNER_NOT_SILENT'
        : 'HELD';
  // Nodes differ on whether the owner was notified. Expiry assumes the doubled period, so that every node offers the
  // full release window.
  const expiresAt = Math.max(since + twice * 1000, others) + LIMITS.readySeconds * 1000;
  return { reason, until, untilIfTold, expiresAt, isDoubled, doubledBy };
}
