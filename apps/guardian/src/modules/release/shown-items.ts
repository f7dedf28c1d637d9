import {
  claimRules,
  disputeOf,
  isFinalClaimStatus,
  visibleWills,
  type VoidingCause,
  voidingsOf,
  withoutUnmatched,
} from '@wardkeep/protocol/internal';
import {
  type BackupSnapshot,
  type ClaimSnapshot,
  type ItemSnapshot,
  findVoidingCause,
  itemsOf,
  visibleBackups,
  type WillSnapshot,
} from '../claims/status/claim-snapshot.js';

interface ShownItems {
  readonly backups: readonly BackupSnapshot[];
  readonly wills: readonly WillSnapshot[];
}

/** Whether a recovery has opened a backup, and has since lost its approvals. */
export const isInterrupted = ({ claim, state }: ClaimSnapshot): boolean =>
  claim.kind === 'recovery' && claim.status === 'released' && state.approvedAt === null;

/**
 * The items in a claim query's response. A recovery that is halfway done can lose its approvals. Its claimant
 * still sees the items that she could see before, because she would otherwise take the recovery for complete (promise 7).
 */
export function shownItems(snapshot: ClaimSnapshot, now: number): ShownItems {
  const { state, facts, membership, backups, wills } = snapshot;
  const voidedAt = isInterrupted(snapshot) ? voidingsOf(facts.votes, membership).at(-1)?.at : undefined;
  if (voidedAt === undefined) return { backups: visibleBackups(snapshot, now), wills: visibleWills(state, wills, now) };
  const wasShown = ({ enrolledAt }: ItemSnapshot): boolean => enrolledAt < voidedAt;
  return {
    backups: withoutUnmatched(backups).filter((backup) => backup.isClaimable && wasShown(backup)),
    wills: wills.filter((will) => will.takenBy !== null || (will.renamedAt === null && wasShown(will))),
  };
}

/** Why guardians have to sign again, judged by the items that a claimant may know of. */
export function shownVoidingCause(snapshot: ClaimSnapshot, now: number): VoidingCause | undefined {
  const { backups, wills } = shownItems(snapshot, now);
  const forHeirs = claimRules(snapshot.claim.kind).isForHeirs
    ? snapshot.backups.filter(({ isClaimable }) => isClaimable)
    : [];
  return findVoidingCause(snapshot, [...backups, ...forHeirs, ...wills.filter(({ link }) => link !== null)]);
}

/** The dispute that a claimant may learn of: that of an item which she is shown, or which makes her whole claim `vetoed`. */
export function shownDispute(snapshot: ClaimSnapshot, now: number): ReturnType<typeof disputeOf> {
  const { claim, state } = snapshot;
  if (state.status === 'vetoed') return disputeOf(itemsOf(snapshot), now);
  const hasEnded =
    state.status === 'released' ? state.isWithdrawn || state.isRejected === true : isFinalClaimStatus(state.status);
  if (hasEnded || now > state.expiresAt) return {};
  const { backups, wills } = shownItems(snapshot, now);
  const forHeirs =
    claimRules(claim.kind).isForHeirs && state.approvedAt !== null ? withoutUnmatched(snapshot.backups) : [];
  return disputeOf([...backups, ...wills, ...forHeirs.filter(({ isClaimable }) => isClaimable)], now);
}
