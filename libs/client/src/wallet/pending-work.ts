/** Finishes the enrolments and restores that an earlier run of the wallet began. */
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { claimOverview } from '../device/views.js';
import { claimStatus } from '../claimant/claim-status.js';
import { getStoredClaim } from '../claimant/claim/claim-session.js';
import { isFinished, isRecovery, markSaved, takeOversOf } from '../claimant/claim/erased-secrets.js';
import { endIfSaved } from '../claimant/finish-recovery.js';
import {
  ClientError,
  isPassingCode,
  readState,
  type ClientContext,
  type StoredBackup,
  type StoredClaim,
} from '../core/index.js';
import { isDoubted } from '../owner/doubted.js';
import { findObstacle, isUnattendedVersion } from '../owner/enrolment/stored-enrolment.js';
import { finishesByItself, isRecent, requirePrompt } from '../owner/finish-enrolments.js';
import { isSamePerson } from '../owner/life-events/same-person.js';
import { resumeEnrolment } from '../owner/resume-enrolment.js';
import { hasNameLock } from '../owner/version-locks.js';
import { noteDeadlines } from './doubted-backups.js';
import { findHeld } from './held-wallet.js';
import type { WalletNotice } from './notices.js';
import { countRemaining } from './other-apps.js';

/** Runs work that must not overlap with an enrolment. */
export type Exclusively = <T>(work: () => Promise<T>) => Promise<T>;

/** The code of a failure that becomes a notice. Rethrows any other, such as an abort. */
export function codeOf(error: unknown): string {
  if (!(error instanceof ClientError)) throw error;
  return (error as ClientError).code;
}

/** As `finishEnrolments`, but also delivers a commit that was signed before the app died. */
export async function finishPending(context: ClientContext, exclusively: Exclusively): Promise<WalletNotice[]> {
  const state = await readState(context);
  const notices: WalletNotice[] = [];
  for (const pending of state.enrolments) {
    const { federationId, backupId, manifest } = pending;
    // An unattended update goes on only after this start's check-up, and asks nothing of the user.
    if (isUnattendedVersion(pending)) continue;
    // She has deleted the backup since, and finishing its renewal would undo that.
    if (findObstacle(state, pending) === 'deleted') continue;
    const now = context.clock.now();
    const isSigned = pending.commit !== null && isRecent(pending, now) && findObstacle(state, pending) === null;
    const isDue = isSigned || finishesByItself(pending, state, now);
    const isPending = async () => (await readState(context)).enrolments.some((each) => each.manifest === manifest);
    const code = await exclusively(async () => {
      if (!isDue || !(await isPending())) return null;
      await requirePrompt(context, pending);
      await resumeEnrolment(context, backupId, { isUnattended: true });
      return null;
    }).catch(codeOf);
    const isWaiting = isPassingCode(code) || code === 'STATE_BUSY' || code === 'UPDATE_PUT_OFF';
    if (await isPending())
      notices.push({
        type: 'pending',
        federationId,
        backupId,
        isWaiting,
        code,
        ...(hasNameLock(pending) && { isLockedByName: true }),
      });
  }
  return notices;
}

/** Erases what a restore keeps for the wallets that the app has saved, and reports the restores that are not over. */
export async function finishRestores(
  context: ClientContext,
  saved: readonly FedimintWallet[],
): Promise<WalletNotice[]> {
  const claims = (await readState(context)).claims.filter(isRecovery);
  const notices: WalletNotice[] = [];
  for (const [at, claim] of claims.entries()) {
    const { federationId, claimId, sent } = claim;
    const isRepeat = (later: StoredClaim): boolean =>
      later.federationId === federationId && isSamePerson(later.sent?.identity, sent?.identity, context.clock.now());
    if (isFinished(claim) || claims.slice(at + 1).some(isRepeat)) continue;
    if (!(await finishRestore(context, claim, saved)))
      notices.push({ type: 'restore-unfinished', federationId, claimId });
  }
  return notices;
}

/** @returns whether nothing is left for the user to do, as far as the device can tell */
async function finishRestore(context: ClientContext, claim: StoredClaim, saved: readonly FedimintWallet[]) {
  const { claimId } = claim;
  if (claim.takeOvers.length === 0) return false;
  // This also stores a take-over whose responses were lost. If it fails, the check-up reports why.
  const report = await claimStatus(context, claimId).catch(codeOf);
  if (typeof report !== 'string') await noteDeadlines(context, report).catch(codeOf);
  const isLeft = typeof report !== 'string' && (countRemaining(claim, report) ?? 0) > 0;
  const { backups } = await readState(context);
  const kept = takeOversOf(claim)
    .filter(({ backupId }) =>
      backups.some((each) => each.backupId === backupId && !isDoubted(each) && holdsOnly(each, saved)),
    )
    .map(({ manifestId }) => manifestId);
  if (kept.length > 0)
    await markSaved(context, kept)
      .then(() => endIfSaved(context, claimId))
      .catch(codeOf);
  return !isLeft && claimOverview(await getStoredClaim(context, claimId)).unsaved?.length === 0;
}

/** Whether the app has everything that the backup holds, each federation included. */
function holdsOnly(backup: StoredBackup, saved: readonly FedimintWallet[]): boolean {
  const whole = saved
    .flatMap((wallet) => findHeld([backup], wallet) ?? [])
    .filter(({ loses }) => loses !== 'federation');
  return backup.contents?.secrets?.every((secret) => whole.some((held) => held.secret === secret)) === true;
}
