import {
  areAllDeclined,
  backupsNeedingNewClaim,
  type ClaimantFacts,
  type ClaimantItem,
  type ClaimedWill,
  type ClaimState,
  earliest,
  effectiveHolds,
  goneAfterMatch,
  latest,
  voidingsOf,
  isFinalClaimStatus,
  LIMITS,
  recoveryDeadline,
  shownDelayEnd,
  visibleWills,
  willStatusOf,
  hasRecordGap,
  hasRestartedWait,
  hasUnmatched,
  isWordless,
  withoutUnmatched,
  memoryOf,
} from '@wardkeep/protocol/internal';
import { isPauseShown } from '../../claims/pause/objections.js';
import { lossViewerOf } from '../../claims/status/changes-after-loss.js';
import { type BackupSnapshot, type ClaimSnapshot, visibleBackups } from '../../claims/status/claim-snapshot.js';
import { findRefusal } from '../../claims/status/release-verdict.js';
import { heirsProgressOf } from '../../inheritance/claim-progress.js';
import { inheritanceFactsOf } from '../../inheritance/inheritance-facts.js';
import { shownDispute, shownVoidingCause } from '../../release/shown-items.js';

/** The facts of a claim that its claimant may learn. Backups are chosen by the same rules as in a claim query. */
export function claimantFactsOf(snapshot: ClaimSnapshot, now: number): ClaimantFacts {
  const { claim, facts, state, tally, ballot } = snapshot;
  const isApproved = state.approvedAt !== null;
  const reached = isFinalClaimStatus(claim.status) ? claim.status : state.status;
  const status = reached === 'released' && state.isRejected === true ? 'rejected' : reached;
  // A claim's details count only once they match its digests, and an erased claim has lost its record of sent mail.
  const isReal = claim.practice === 0 && claim.identity_status === 'matches' && claim.erased_at === null;
  const shown = isApproved ? shownBackups(snapshot, now) : [];
  // An override can leave a backup with several claimable versions.
  const items = new Map(shown.map((backup) => [backup.row.backup_id, itemOf(backup, snapshot, now)]));
  return {
    kind: claim.kind,
    // A veto before the approval would reveal that a backup exists.
    status: status === 'vetoed' && !isApproved ? 'open' : status,
    isAdmitted: isReal && facts.admittedAt !== null,
    approvals: tally.approvals.size,
    approvalsNeeded: ballot.config.size.approvalThreshold,
    isApproved,
    delayEndsAt: shownDelayEnd(state, isPauseShown(snapshot, now), now),
    wasPaused: facts.pauses.length > 0,
    expiresAt: state.expiresAt,
    holds: effectiveHolds(inheritanceFactsOf(facts).holds).length,
    wills: visibleWills(state, snapshot.wills, now).map((will) => ({
      status: willStatusOf(state, will, now),
      readyAt: will.readyAt,
      isLinked: will.link !== null || will.takenBy !== null,
      expiresAt: deadlineOf(state, will),
    })),
    afterRestore: findRestore(snapshot),
    isDateUnknown: hasRecordGap(memoryOf(snapshot.membership)),
    voidings: voidingsOf(facts.votes, snapshot.membership),
    voidedBy: shownVoidingCause(snapshot, now),
    hasUnmatched: hasUnmatched(state, snapshot.backups),
    isGone: isGone(snapshot),
    claimAgainAt: isApproved ? earliest(...withoutUnmatched(snapshot.backups).map((each) => each.claimAgainAt)) : null,
    needsNewClaim:
      !snapshot.backups.some(isWithLaterClaim) && backupsNeedingNewClaim(state, snapshot.backups).length > 0,
    isDeclined: isApproved && claim.kind === 'inheritance' && areAllDeclined(heirsProgressOf(snapshot, now).backups),
    hasOverride: facts.overrides.length > 0,
    ...shownDispute(snapshot, now),
    items: [...items.values()].slice(0, LIMITS.backupsPerClaim),
  };
}

const isWithLaterClaim = ({ unclaimable }: BackupSnapshot): boolean => unclaimable === 'later-claim';

function isGone(snapshot: ClaimSnapshot): boolean {
  const { claim, state, backups } = snapshot;
  if (claim.kind !== 'recovery' || backups.some(({ isClaimable }) => isClaimable)) return false;
  return backups.some(isWithLaterClaim) || goneAfterMatch(state, backups, lossViewerOf(snapshot)).length > 0;
}

function findRestore({ membership, state: { approvedAt } }: ClaimSnapshot): ClaimantFacts['afterRestore'] {
  const memory = memoryOf(membership);
  if (hasRecordGap(memory)) return 'paused';
  return memory.restarts.findLast((at) => approvedAt !== null && at > approvedAt);
}

function deadlineOf(claim: ClaimState, { state, vetoedBy }: ClaimedWill): number | undefined {
  const isStopped = claim.isWithdrawn || vetoedBy.length > 0;
  if (isStopped || state.releasableAt === null) return undefined;
  return latest(recoveryDeadline(claim, state.releasableAt), state.extendedUntil);
}

function shownBackups(snapshot: ClaimSnapshot, now: number): readonly BackupSnapshot[] {
  if (snapshot.claim.kind === 'recovery') return visibleBackups(snapshot, now);
  const shown = new Set<string>(heirsProgressOf(snapshot, now).backups.map(({ backupId }) => backupId));
  return snapshot.backups.filter(({ row, isClaimable }) => isClaimable && shown.has(row.backup_id));
}

/** A recovery expires for each backup separately, so a slower one does not extend this one's time. */
function expiryOf(claim: ClaimState, { heirs, releasableAt, extendedUntil }: BackupSnapshot['state']): number {
  if (heirs !== undefined || releasableAt === null) return heirs?.expiresAt ?? claim.expiresAt;
  return earliest(claim.expiresAt, latest(recoveryDeadline(claim, releasableAt), extendedUntil));
}

function itemOf(backup: BackupSnapshot, snapshot: ClaimSnapshot, now: number): ClaimantItem {
  const { row, state } = backup;
  const { state: claim, backups } = snapshot;
  return {
    backupId: row.backup_id,
    missing: findRefusal(snapshot, backup, now),
    opensAt: state.releasableAt,
    opensAtBeforeBounce: state.heirs?.waiting?.untilBeforeBounce,
    expiresAt: expiryOf(claim, state),
    isOpened: state.status === 'released',
    isWordless: isWordless(backup.path.unlock),
    isMatched: backup.byName !== null,
    renewals: backups.filter((each) => each.backupId === row.backup_id && hasRestartedWait(claim, each)).length,
  };
}
