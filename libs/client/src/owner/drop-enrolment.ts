/** Discards an interrupted enrolment. */
import type { BackupId } from '@wardkeep/protocol/internal';
import { type ClientContext, InputError, openFederation, changeState } from '../internal/index.js';
import { isSameBackup } from './enrolment/seal-version.js';
import { isSealedFor } from './enrolment/stage-and-commit.js';
import { getPending } from './enrolment/stored-enrolment.js';

/**
 * Discards an interrupted enrolment. Guardians expire their staged parts themselves.
 *
 * @example
 * ```ts
 * await dropEnrolment(context, backupId);
 * ```
 * @param backupId - optional if only one enrolment is pending
 * @throws InputError NOT_ENROLLED; INPUT_INVALID if the commit is signed for the current guardians, who may already
 *   have it
 */
export async function dropEnrolment(context: ClientContext, backupId?: BackupId): Promise<void> {
  const stored = await getPending(context, backupId);
  const { config } = await openFederation(context, stored.federationId);
  if (stored.commit !== null && isSealedFor(stored, config)) {
    throw new InputError('INPUT_INVALID', 'enrolment is already committed and can only be resumed');
  }
  await changeState(context, (state) => ({
    ...state,
    enrolments: state.enrolments.filter((entry) => !isSameBackup(entry, stored)),
  }));
}
