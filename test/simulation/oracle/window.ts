// From which day to which day a claim may be served (docs/protocol/backups.md, recovery.md, inheritance.md).
import { isRejected, quorumAt, standingOverrides, type Stands, standsFor } from './decisions.js';
import {
  type Bound,
  type Claim,
  DAY,
  learnedAt,
  MARGIN,
  type Policy,
  type Situation,
  type Version,
} from './history.js';

const DAYS = {
  recovery: { loosening: 7, toDecide: 30, toFetch: 30 },
  inheritance: { loosening: 30, toDecide: 180, toFetch: 90 },
};
const DEFAULT_DELAY_DAYS = 1;
const DEFAULT_WAITING_DAYS = 30;
const HOLD_DAYS = 14;
const LONG_SILENCE_DAYS = 400;

/** One claim on one version, as one guardian may see it. */
export interface Reading {
  readonly claim: Claim;
  readonly version: Version;
  readonly bound: Bound;
  readonly stands: Stands;
  /** Set to apply the bounces that this guardian has recorded. */
  readonly guardian?: string | undefined;
}

export type Window = { readonly from: number; readonly until: number };

/** A policy counts unless a later one had been there for 7 or 30 days when the claim was opened. */
export function countingPolicies(situation: Situation, reading: Reading, kind = reading.claim.kind): Policy[] {
  const { claim, version, bound, stands } = reading;
  const standing = situation.backup.policies.filter((policy) => policy === version.policy || stands(policy));
  const cutoff = claim.openedAt - DAYS[kind].loosening * DAY + (bound === 'earliest' ? MARGIN : 0);
  const settled = standing.findLastIndex(({ at }) => learnedAt(situation, at, bound) <= cutoff);
  return standing.slice(Math.max(0, settled));
}

/** @returns the window, or why there is none */
export function windowOf(situation: Situation, reading: Reading): Window | string {
  const { claim, bound } = reading;
  if (claim.isWithdrawn) return 'the claim is withdrawn';
  if (isRejected(situation, claim)) return 'the claim is rejected';
  const approvedAt = quorumAt(situation, claim, bound);
  if (approvedAt > deadlineOf(claim, bound)) return 'no quorum approved in time';
  if (claim.kind === 'inheritance') return windowOfHeirs(situation, reading, approvedAt);
  const from = approvedAt + Math.max(...countingPolicies(situation, reading).map((each) => each.delayDays)) * DAY;
  return { from, until: from + DAYS.recovery.toFetch * DAY };
}

const deadlineOf = (claim: Claim, bound: Bound): number =>
  claim.openedAt + DAYS[claim.kind].toDecide * DAY + (bound === 'earliest' ? MARGIN : 0);

function windowOfHeirs(situation: Situation, reading: Reading, approvedAt: number): Window | string {
  const { backup } = situation;
  const { claim, bound, stands } = reading;
  if (!isNamed(situation, reading)) return `${claim.claimant} is not named by every policy that counts`;
  const overriddenAt = Math.max(
    0,
    ...standingOverrides(situation, 'inheritance', bound).map((each) => each.effectiveAt),
  );

  // The certificate is made anew after a withdrawn approval, and only when an override has removed a policy that excludes the claimant.
  const excludedUntil = isNamed(situation, { ...reading, stands: () => true }) ? 0 : overriddenAt;
  const remadeAt = Math.max(excludedUntil, ...claim.rejections.map(({ at }) => learnedAt(situation, at, bound)));
  const certifiedAt = bound === 'latest' ? Math.max(approvedAt, remadeAt) : approvedAt;
  if (certifiedAt > deadlineOf(claim, bound)) return 'the certificate came too late';

  const wills = countingPolicies(situation, reading).map(({ will }) => will);
  const signs = [...backup.policies, ...backup.checkIns].filter(stands).map(({ at }) => at);
  const lastSign = Math.max(...signs) + (bound === 'latest' ? MARGIN : 0);
  const others = Math.max(
    ...wills.map((will) => will?.notBefore ?? 0),
    ...wills.map((will) => lastSign + (will?.silenceDays ?? 0) * DAY),
    ...claim.holds.map(({ at }) => learnedAt(situation, at, bound) + HOLD_DAYS * DAY),
  );
  const once = Math.max(...wills.map((will) => will?.waitingDays ?? DEFAULT_WAITING_DAYS));
  const twice = Math.min(2 * once, 365);
  const wasSilent = !signs.some(
    (at) => at <= claim.openedAt && at + MARGIN >= claim.openedAt - LONG_SILENCE_DAYS * DAY,
  );
  // Tolerance: a guardian whose own notice did not reach the owner waits twice as long, and notice outcomes stay local.
  const waiting = wasSilent || hasBounced(situation, reading) || bound === 'latest' ? twice : once;
  return {
    from: Math.max(certifiedAt + waiting * DAY, others),
    until: Math.max(certifiedAt + twice * DAY, others, overriddenAt) + DAYS.inheritance.toFetch * DAY,
  };
}

/** A bounce holds for every claim that was open, and for later ones unless the guardian may have got a policy since. */
function hasBounced(situation: Situation, { claim, guardian }: Reading): boolean {
  const { bounces, policies } = situation.backup;
  const lastPolicyAt = Math.max(...policies.map(({ at }) => learnedAt(situation, at, 'latest')));
  return bounces.some((each) => each.guardian === guardian && (claim.openedAt <= each.at || lastPolicyAt < each.at));
}

const isNamed = (situation: Situation, reading: Reading): boolean =>
  countingPolicies(situation, reading).every(({ will }) => will?.executors.includes(reading.claim.claimant) ?? true);

/** Until when no guardian may close a claim for lack of a backup (docs/protocol/claims.md). */
export function openWithoutBackupUntil(situation: Situation, claim: Claim): number {
  if (claim.kind === 'inheritance') return deadlineOf(claim, 'latest') - MARGIN;
  return quorumAt(situation, claim, 'earliest') + (DEFAULT_DELAY_DAYS + DAYS.recovery.toFetch) * DAY - MARGIN;
}

/** Until when no guardian that holds the backup may close a claim, if nothing else happens. */
export function surelyOpenUntil(situation: Situation, claim: Claim): number {
  if (claim.mayBeClosed || claim.isWithdrawn || isRejected(situation, claim)) return 0;
  const version = situation.backup.versions.findLast(({ at }) => at <= claim.openedAt)!;
  const stands = standsFor(situation, claim.kind, 'earliest');
  const first = windowOf(situation, { claim, version, stands, bound: 'earliest' });
  const last = windowOf(situation, { claim, version, stands, bound: 'latest' });
  const deadline = deadlineOf(claim, 'latest');
  if (typeof first === 'string') return deadline - MARGIN;
  return (typeof last === 'string' ? Math.min(deadline, first.until) : first.until) - MARGIN;
}
