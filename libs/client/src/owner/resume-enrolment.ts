/** Resumes an interrupted enrolment. */
import type { BackupId } from '@wardkeep/protocol/internal';
import { acrossEpochs } from '../core/across-epochs.js';
import { ClaimOpenError, type ClientContext, readState } from '../core/index.js';
import { oneSavingAtATime } from '../core/one-at-a-time.js';
import { refreshFederation } from '../core/refresh-federation.js';
import { beginOperation } from '../core/spare-time.js';
import { itemsUnderNameOf } from './enrolment/claimed-name.js';
import { findCommitted } from './enrolment/find-committed.js';
import { requireResumable } from './enrolment/require-resumable.js';
import {
  type ReceiptOptions,
  type EnrolmentResult,
  failWaiting,
  isSealedFor,
  stageAndCommit,
} from './enrolment/stage-and-commit.js';
import {
  getPending,
  isUnattendedVersion,
  requireNewestPolicy,
  stopWaiting,
  withoutForgottenReceipts,
} from './enrolment/stored-enrolment.js';
import { requireStillWanted } from './enrolment/require-still-wanted.js';
import { requireClaimsAnswered } from './open-claims.js';
import { hasNameLock } from './version-locks.js';

/** Options of {@link resumeEnrolment}. */
export interface ResumeOptions extends ReceiptOptions {
  /** The owner has been told of `BACKUP_DELETED`, and wants to keep the backup. */
  readonly undoesDeletion?: boolean | undefined;
  /**
   * The owner did not ask for this call. It throws `CHANGE_NOT_CONFIRMED` after a death notice, a take-over or a change for heirs.
   * A backup that is locked by a name is then committed as unattended, and a claim or a death notice throws `UPDATE_PUT_OFF`.
   */
  readonly isUnattended?: boolean | undefined;
}

/**
 * Continues an interrupted enrolment. Like any renewal, it undoes this device's deletion of the backup.
 *
 * @example
 * ```ts
 * const { enrolments } = await readState(context);
 * for (const { backupId } of enrolments) await resumeEnrolment(context, backupId, { minReceipts: 'fewest' });
 * ```
 * @param backupId - optional if only one enrolment is pending
 * @throws InputError NOT_ENROLLED if none is pending; ENROLMENT_OUTDATED if the guardians have changed and do not have
 *   the backup, its policy has changed since, it has waited for 30 days, or another owner has needed its invite: drop it
 *   and enrol again
 * @throws InputError BACKUP_DELETED if another device has deleted the backup, or a deletion covers this version too
 * @throws RefusedError OWNER_KEY_REPLACED if another device has taken the backup over, which ends the enrolment
 * @throws RefusedError OWNER_KEY_OVERRIDDEN if the key is reported stolen, which ends it unless the call `isUnattended`
 * @throws RefusedError INVITE_USED_UP, which ends it in the same way
 * @throws TooFewGuardiansError, ClaimOpenError as `enrol`
 */
export function resumeEnrolment(
  context: ClientContext,
  backupId?: BackupId,
  options: ResumeOptions = {},
): Promise<EnrolmentResult> {
  return oneSavingAtATime(context, ['resumeEnrolment', backupId, options], () =>
    continueEnrolment(context, backupId, options, false),
  );
}

/**
 * As {@link resumeEnrolment}.
 *
 * @param areClaimsAnswered - the same operation has just asked about claims, or is a recovery
 */
export async function continueEnrolment(
  context: ClientContext,
  backupId: BackupId | undefined,
  options: ResumeOptions,
  areClaimsAnswered: boolean,
): Promise<EnrolmentResult> {
  context = await beginOperation(context);
  const stored = await getPending(context, backupId);
  requireNewestPolicy(await readState(context), stored);
  // Guardians may have lost their parts since their receipts. Unless q of them are there to take the parts again, the
  // commit could replace the previous version with one that too few hold (promise 6).
  const federation = await refreshFederation(context, stored.federationId).catch((error: unknown) =>
    failWaiting(context, stored, error),
  );
  await requireResumable(context, federation, stored, options.undoesDeletion === true);
  const isUnattended = isUnattendedVersion(stored) || (options.isUnattended === true && hasNameLock(stored));
  const requireWanted = () => options.isUnattended === true && requireStillWanted(context, federation, stored);
  // A death notice only puts off a commit that is no sign of life.
  if (!isUnattended) await requireWanted();
  // After a reshare it can only find out whether guardians already have the commit.
  if (!areClaimsAnswered && isSealedFor(stored, federation.config)) {
    const items = itemsUnderNameOf(await readState(context), stored, null, context.clock.now());
    const act = isUnattended ? 'unattended' : 'saving';
    await requireClaimsAnswered(context, federation, { act, items }).catch(async (error: unknown) => {
      // The claim may be true, and the version must not commit by itself once that is over.
      if (error instanceof ClaimOpenError) await stopWaiting(context, stored);
      return failWaiting(context, stored, error);
    });
  }
  if (isUnattended) await requireWanted();
  return acrossEpochs(context, federation, async (current) =>
    isSealedFor(stored, current.config)
      ? stageAndCommit(context, current, withoutForgottenReceipts(stored, current.membership), options)
      : findCommitted(context, current, stored),
  );
}
