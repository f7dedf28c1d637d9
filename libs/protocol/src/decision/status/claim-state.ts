/** A claim's overall status and its transitions (docs/protocol/claims.md). */
import { ProtocolError } from '../../errors.js';
import { afterStandstills, type Memory, WHOLE_MEMORY } from '../../membership/memory.js';
import { addSeconds, earliest, latest } from '../../times.js';
import { claimRules, type ClaimKind } from '../votes/claim-rules.js';
import { tallyBallot, type Ballot, type KnownVote } from '../votes/vote.js';
import { enoughApprovalsAt, type BackupState } from './backup-state.js';
import { defaultDelayEnd } from './restarts.js';

export const CLAIM_STATUSES = ['open', 'approved', 'released', 'rejected', 'vetoed', 'withdrawn', 'expired'] as const;
export type ClaimStatus = (typeof CLAIM_STATUSES)[number];

/**
 * Allowed status transitions. A withdrawn approval, a veto or an override can move a claim backwards. `released`,
 * `rejected`, `withdrawn` and `expired` are final.
 */
export const CLAIM_TRANSITIONS: Readonly<Record<ClaimStatus, readonly ClaimStatus[]>> = Object.freeze({
  open: ['approved', 'released', 'rejected', 'vetoed', 'withdrawn', 'expired'],
  approved: ['open', 'released', 'rejected', 'vetoed', 'withdrawn', 'expired'],
  vetoed: ['open', 'approved', 'released', 'rejected', 'withdrawn', 'expired'],
  released: [],
  rejected: [],
  withdrawn: [],
  expired: [],
});

export function isFinalClaimStatus(status: ClaimStatus): boolean {
  return CLAIM_TRANSITIONS[status].length === 0;
}

/** @throws ProtocolError TRANSITION_INVALID */
export function requireClaimTransition(from: ClaimStatus, to: ClaimStatus): void {
  if (!CLAIM_TRANSITIONS[from].includes(to)) {
    throw new ProtocolError('TRANSITION_INVALID', `claim cannot go from ${from} to ${to}`);
  }
}

/** Input to {@link claimState}. Times are milliseconds since 1970. */
interface ClaimFacts {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly openedAt: number;
  /** Time of the first admission or approval; null if there is none. */
  readonly admittedAt: number | null;
  /** The deadline for its certificate, if it differs from {@link decisionDeadline}. */
  readonly decidedBy?: number;
  /** As in `ClaimRecord`. */
  readonly lastsUntil?: number | undefined;
  /** From `ballotsOf`. */
  readonly ballots: readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];
  readonly isWithdrawn: boolean;
  /** The state of each backup of the claimed identity. */
  readonly backups: readonly BackupState[];
  /** The federation's default delay, which applies even if this node has no backup for the claim. */
  readonly defaultDelaySeconds: number;
  /** When the guardians stood still after a restore, and restarted all waits. */
  readonly memory?: Memory;
  readonly now: number;
}

/** A claim's derived state. Times are milliseconds since 1970. */
export interface ClaimState {
  readonly status: ClaimStatus;
  /** Time at which the quorum certificate was first known. */
  readonly approvedAt: number | null;
  /** End of the federation's default delay; a backup's may be longer. Null for heirs, certified per backup. */
  readonly delayEndsAt: number | null;
  readonly expiresAt: number;
  /** Whether the claimant has withdrawn, even if a backup was released first. */
  readonly isWithdrawn: boolean;
  /** Present if enough guardians of one config have rejected it, even if a backup was released first. */
  readonly isRejected?: true;
}

/**
 * Derives a claim's state. A claim has one deadline for its certificate, and another for the release after its longest
 * delay. Late approvals do not revive it.
 */
export function claimState(facts: ClaimFacts): ClaimState {
  const deadline = facts.decidedBy ?? decisionDeadline(facts);
  const approvedAt = findApprovedAt(facts, deadline);
  const delayEndsAt =
    claimRules(facts.kind).isForHeirs || approvedAt === null
      ? null
      : defaultDelayEnd(approvedAt, facts.defaultDelaySeconds, facts.memory?.restarts ?? []);
  const expiresAt = approvedAt === null ? deadline : approvedClaimExpiry(facts, deadline, delayEndsAt);
  const isRejected = isClosedByRejections(facts.ballots, facts.claimId);
  return {
    status: claimStatusOf(facts, approvedAt !== null, isRejected, expiresAt),
    approvedAt,
    delayEndsAt,
    expiresAt,
    isWithdrawn: facts.isWithdrawn,
    ...(isRejected && { isRejected }),
  };
}

/** A claim is approved once q guardians of one config approve it, unless its deadline has passed by then (promise 1). */
function findApprovedAt({ claimId, ballots, backups }: ClaimFacts, deadline: number): number | null {
  const [reachedAt] = ballots.flatMap(
    ({ config, votes }) => enoughApprovalsAt({ claimId, votes }, config.size.approvalThreshold) ?? [],
  );
  if (reachedAt === undefined) return null;
  // A node that was offline receives the votes late, but peers' `certified` statements may prove an earlier time.
  const approvedAt = earliest(reachedAt, ...backups.map(({ heirs }) => heirs?.certifiedAt));
  return approvedAt <= deadline ? approvedAt : null;
}

/**
 * An approved claim lasts until the claimant has had the time to open its slowest backup (promise 7). An inheritance claim
 * has no delay of its own. It lasts at least until its deadline, because another backup may still be certified.
 */
function approvedClaimExpiry(
  { kind, backups, lastsUntil, memory = WHOLE_MEMORY, now }: ClaimFacts,
  deadline: number,
  delayEndsAt: number | null,
): number {
  const { readySeconds } = claimRules(kind);
  return latest(
    delayEndsAt === null ? deadline : afterStandstills(delayEndsAt, addSeconds(delayEndsAt, readySeconds), memory, now),
    lastsUntil,
    ...backups.flatMap(({ releasableAt, heirs }) => [addSeconds(releasableAt, readySeconds), heirs?.expiresAt]),
    ...backups.map(({ extendedUntil }) => extendedUntil),
  );
}

/** A claim shows as vetoed only if every backup is, because another owner may have the same name (promise 7). */
function claimStatusOf(facts: ClaimFacts, isApproved: boolean, isRejected: boolean, expiresAt: number): ClaimStatus {
  const { backups, now } = facts;
  if (backups.some((backup) => backup.status === 'released')) return 'released';
  if (facts.isWithdrawn) return 'withdrawn';
  if (isRejected) return 'rejected';
  if (now > expiresAt) return 'expired';
  if (backups.length > 0 && backups.every((backup) => backup.status === 'vetoed')) return 'vetoed';
  return isApproved ? 'approved' : 'open';
}

/**
 * A claim expires for each backup separately (promise 1). The claim itself lasts as long as its slowest backup needs, so a
 * claimant could otherwise keep old approvals valid by enrolling a slow backup under the same name.
 */
export function hasExpiredFor(
  state: ClaimState,
  { heirs, releasableAt, extendedUntil }: BackupState,
  now: number,
): boolean {
  if (now > state.expiresAt) return true;
  if (heirs !== undefined) return heirs.refusal?.code === 'CLAIM_EXPIRED';
  return releasableAt !== null && now > latest(recoveryDeadline(state, releasableAt), extendedUntil);
}

/** The last moment at which a recovery can open or take over an item, in milliseconds since 1970. */
export const recoveryDeadline = ({ delayEndsAt }: Pick<ClaimState, 'delayEndsAt'>, releasableAt: number): number =>
  addSeconds(latest(releasableAt, delayEndsAt), claimRules('recovery').readySeconds);

/** Whether enough guardians of one config have rejected a claim to make a certificate impossible. */
export function isClosedByRejections(ballots: readonly Ballot<KnownVote>[], claimId: string): boolean {
  return ballots.some((ballot) => ballot.config.size.hasClosingRejections(tallyBallot(ballot, claimId).rejecters));
}

/** The deadline for a claim's certificate, in milliseconds since 1970. */
export function decisionDeadline({
  kind,
  openedAt,
  admittedAt,
}: Pick<ClaimFacts, 'kind' | 'openedAt' | 'admittedAt'>): number {
  const { unadmittedSeconds, undecidedSeconds } = claimRules(kind);
  if (unadmittedSeconds === null) return openedAt + undecidedSeconds * 1000;
  const unadmitted = openedAt + unadmittedSeconds * 1000;
  if (admittedAt === null || admittedAt > unadmitted) return unadmitted;
  // Clamped to the opening, so that a backdated admission costs at most the admission period.
  return Math.max(openedAt, admittedAt) + undecidedSeconds * 1000;
}

/** Statuses of a claim that ended without a release. All are final except `vetoed`, which guardians can override. */
export const CLOSED_STATUSES = ['rejected', 'vetoed', 'withdrawn', 'expired'] as const;

export type ClosedStatus = (typeof CLOSED_STATUSES)[number];

export const isClosedStatus = (status: string): status is ClosedStatus =>
  CLOSED_STATUSES.some((closed) => closed === status);
