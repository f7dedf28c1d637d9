/** The heirs' waiting period, measured by each node's own clock (docs/protocol/inheritance.md). */
import { LIMITS } from '../../limits.js';
import type { FederationSize, GuardianIndex } from '../../membership/federation-size.js';
import type { GuardianStatement } from '../../membership/guardian-statement.js';
import { addSeconds, earliest, isReached, latest } from '../../times.js';
import { replacesFrom, type KnownPolicy } from '../conditions/applicable-policies.js';
import type { HeirsTerms } from '../conditions/heirs-terms.js';
import { DOUBLING_REASONS, type DoublingReason, type EarlierClaim, type Waiting } from '../status/heirs-progress.js';
import { restartNoticeEnd, type WaitStart } from '../status/restarts.js';
import { afterPause, isPausedInTime, type ClaimPause } from '../status/claim-pause.js';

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
 * node that was offline does not lengthen the wait, and fewer than q guardians cannot shorten it (promises 2 and 7).
 *
 * @returns milliseconds since 1970; null if neither time is known
 */
export function waitingSince({ certified, standing: effectiveIds, size, self }: StartFacts): number | null {
  const times = new Map<GuardianIndex, number>();
  for (const { by, body } of certified) {
    if (body.votes.every((vote) => effectiveIds.has(vote))) times.set(by.index, earliest(body.at, times.get(by.index)));
  }
  return earliest(self === null ? null : times.get(self), size.quorumReachedAt(times.values()));
}

/** A guardian's hold and the time at which this node accepted it, in milliseconds since 1970. */
export interface KnownHold {
  readonly hold: GuardianStatement<'hold'>;
  readonly knownAt: number;
}

/**
 * Returns the time of each guardian's first hold, in milliseconds since 1970. Further holds by the same guardian, under
 * any key, are ignored: one guardian can pause a claim, but cannot block it (promises 2 and 7).
 *
 * @param holds - on one claim, in order of arrival
 */
export function effectiveHolds(holds: readonly KnownHold[]): readonly number[] {
  return [...new Map(holds.toReversed().map(({ hold, knownAt }) => [hold.by.index, knownAt])).values()];
}

/**
 * Returns the time of a backup's bounce if it applies to a claim, and otherwise null. It applies to every claim, so that
 * opening another gains nothing, unless the owner signed a policy, which can correct the address, before that claim opened
 * (promise 2).
 *
 * @param bouncedAt - when this node's operator recorded that mail to the owner bounced; null if none did
 * @param policies - the backup's policies whose owner key still has rights
 */
export function bounceInForce(
  bouncedAt: number | null,
  policies: readonly Omit<KnownPolicy, 'body'>[],
  openedAt: number,
): number | null {
  if (bouncedAt === null) return null;
  const mayBeCorrected = policies.some(
    (policy) => policy.receivedAt > bouncedAt && isReached(replacesFrom(policy), openedAt),
  );
  return mayBeCorrected ? null : bouncedAt;
}

/** Input to {@link waitingOf}. Times are milliseconds since 1970. */
export interface WaitingFacts extends WaitStart {
  /** From {@link waitingSince}. */
  readonly since: number;
  readonly terms: HeirsTerms;
  readonly hasStandIn: boolean;
  /** Whether a notification of the certificate has reached one of the owner's channels. */
  readonly isOwnerTold: boolean;
  /** When it did; absent if that was at the start. */
  readonly toldAt?: number;
  /** When this guardian took office; absent for a founder. */
  readonly joinedAt?: number;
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

/** Whether a warning has reached the owner, and when. */
type Warning = Pick<WaitingFacts, 'isOwnerTold' | 'toldAt'>;

/**
 * Computes when the heirs' wait ends. If mail to the owner has bounced, she counts as not warned, whatever a mail server
 * accepted (promise 2).
 */
export function waitingOf(facts: WaitingFacts): Waiting {
  const { bouncedAt = null, earlier = null } = facts;
  const before = waitingWith(facts, firstWarning(facts, earlier));
  if (bouncedAt === null) return before;
  const after = waitingWith(facts, { isOwnerTold: false });
  // A bounce after the longer wait must not be reported as an extension.
  if (bouncedAt >= after.until) return before;
  return after.until > before.until ? { ...after, untilBeforeBounce: before.until } : after;
}

/** The first warning that reached the owner, under a claim or the one that it continues. */
export function firstWarning(...claims: readonly (Warning | null)[]): Warning {
  const times = claims.flatMap((claim) => (claim?.isOwnerTold === true ? [claim.toldAt] : []));
  if (times.length === 0) return { isOwnerTold: false };
  return times.every((at) => at !== undefined)
    ? { isOwnerTold: true, toldAt: Math.min(...times) }
    : { isOwnerTold: true };
}

/** Heirs wait for the last of five things: the period, the owner's date, a continuation's notice, silence and holds. */
function waitingWith(facts: WaitingFacts, warning: Warning): Waiting {
  const { terms, earlier = null, now } = facts;
  const fixedUntil = latest(terms.notBefore, continuationNoticeEnd(facts), restartNoticeEnd(facts.afreshAt));
  const silentAt = silenceEnd(facts);
  const others = latest(fixedUntil, silentAt, holdsEnd(facts));
  const delayUntil = latest(periodEnd(facts, warning), fixedUntil);
  const until = latest(delayUntil, others);
  const delivered = firstWarning(facts, earlier);
  const ifTold = delivered.isOwnerTold ? delivered : { isOwnerTold: true, ...(now !== undefined && { toldAt: now }) };
  const doubledBy = doublingReasons(facts, warning);
  return {
    reason: reasonToWait(until, delayUntil, silentAt),
    until,
    untilIfTold: latest(periodEnd(facts, ifTold), others),
    // Nodes differ on whether the owner was notified. Expiry assumes the doubled period, so that every node offers the
    // full release window (promise 7).
    expiresAt: addSeconds(latest(doubledPeriodEnd(facts), others), LIMITS.readySeconds),
    isDoubled: doubledBy.length > 0,
    doubledBy,
  };
}

/** Heirs are told of the condition that is met last (promise 10). */
function reasonToWait(until: number, delayUntil: number, silentAt: number | null): Waiting['reason'] {
  if (until === delayUntil) return 'DELAY_NOT_OVER';
  return until === silentAt ? 'OWNER_NOT_SILENT' : 'HELD';
}

/** A continuation inherits the time that the earlier claim has waited (promise 2). */
const firstCertifiedAt = ({ since, earlier }: WaitingFacts): number => earliest(since, earlier?.since);

/** The period starts with the certificate, or again with a new version (promises 2 and 4). */
const periodStart = (facts: WaitingFacts): number => latest(firstCertifiedAt(facts), facts.waitsFrom);

/**
 * The waiting period doubles if the evidence is weaker (promise 2): a stand-in takes part, heirs use the recovery path, no
 * warning has reached the owner, or she had long been silent and may have lost her device.
 */
function doublingReasons(facts: WaitingFacts, { isOwnerTold }: Warning): DoublingReason[] {
  const { signedBefore, openedAt } = facts;
  const applies: Readonly<Record<DoublingReason, boolean>> = {
    'stand-in': facts.hasStandIn,
    'recovery-path': facts.terms.isThroughRecovery,
    'owner-not-told': !isOwnerTold,
    'owner-silent': signedBefore === null || addSeconds(signedBefore, LIMITS.longSilenceSeconds) < openedAt,
  };
  return DOUBLING_REASONS.filter((reason) => applies[reason]);
}

/** A period doubles only once, however many reasons apply, and not beyond the longest period allowed (promise 7). */
function doubledPeriodEnd(facts: WaitingFacts): number {
  const once = facts.terms.waitingSeconds;
  return addSeconds(periodStart(facts), Math.max(once, Math.min(2 * once, LIMITS.longestWaitingSeconds)));
}

/**
 * A late warning leaves the owner one period, or the rest of the doubled period if that is less (promise 2). Without a
 * warning, a 30-day wait ends on day 60. A warning on day 10 ends it on day 40, and one on day 50 still on day 60.
 */
function periodEnd(facts: WaitingFacts, warning: Warning): number {
  if (doublingReasons(facts, warning).length > 0) return doubledPeriodEnd(facts);
  const singleEnd = addSeconds(periodStart(facts), facts.terms.waitingSeconds);
  const noticeEnd = addSeconds(warning.toldAt, noticeSeconds(facts));
  return earliest(latest(singleEnd, noticeEnd), doubledPeriodEnd(facts));
}

/**
 * A guardian that took office during the wait gives only seven days' notice after its own warning, because the guardians
 * before it have already tried to warn the owner (promise 2).
 */
function noticeSeconds(facts: WaitingFacts): number {
  const { joinedAt, terms } = facts;
  const isNewcomer = joinedAt !== undefined && joinedAt > latest(firstCertifiedAt(facts), facts.afreshAt);
  return isNewcomer ? Math.min(LIMITS.lastNoticeSeconds, terms.waitingSeconds) : terms.waitingSeconds;
}

/** A continuation waits up to a week from its own certificate, so that the owner learns of the new device (promise 2). */
function continuationNoticeEnd({ earlier = null, since, terms }: WaitingFacts): number | null {
  return earlier === null ? null : addSeconds(since, Math.min(LIMITS.continuedSeconds, terms.waitingSeconds));
}

/**
 * If the owner requires a silence, it runs from her last sign of life on any of her items (promise 5). Guardians who restarted
 * all waits may have forgotten one (promise 11).
 */
function silenceEnd({ terms, signedLast, afreshAt }: WaitingFacts): number | null {
  return terms.silenceSeconds === 0 ? null : addSeconds(latest(signedLast, afreshAt), terms.silenceSeconds);
}

/** Nothing opens for 14 days after a guardian's hold, also one on the claim that this one continues (promise 2). */
function holdsEnd({ holds, earlier }: WaitingFacts): number | null {
  return addSeconds(latest(...holds, ...(earlier?.holds ?? [])), LIMITS.holdSeconds);
}

/** The heirs' wait after a pause. They keep their whole time to open the item (promise 7). */
export function waitingAfterPause(waiting: Waiting, pause: ClaimPause | undefined): Waiting {
  const { until, untilIfTold, untilBeforeBounce, expiresAt } = waiting;
  if (!isPausedInTime(pause, expiresAt)) return waiting;
  const longestWaitEnd = addSeconds(expiresAt, -LIMITS.readySeconds);
  return {
    ...waiting,
    reason: 'DELAY_NOT_OVER',
    until: afterPause(until, pause),
    untilIfTold: afterPause(untilIfTold, pause),
    ...(untilBeforeBounce !== undefined && { untilBeforeBounce: afterPause(untilBeforeBounce, pause) }),
    expiresAt: addSeconds(afterPause(longestWaitEnd, pause), LIMITS.readySeconds),
    pause: { ...pause, waitEnd: until },
  };
}
