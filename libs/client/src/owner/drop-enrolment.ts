/** Discards an interrupted enrolment. */
import type { BackupId } from '@wardkeep/protocol/internal';
import { type ClientContext, InputError, openFederation } from '../core/index.js';
import { oneSavingAtATime } from '../core/one-at-a-time.js';
import { beginOperation } from '../core/spare-time.js';
import { isSealedFor } from './enrolment/stage-and-commit.js';
import { discardPending, getPending } from './enrolment/stored-enrolment.js';
import { reaffirmPolicy } from './reaffirm-policy.js';

/**
 * Discards an interrupted enrolment. Guardians expire their staged parts themselves.
 *
 * Dropping a renewal also signs the standing policy again with a higher number, because a guardian could submit the
 * renewal's policy as a change. If too few guardians accept that now, the drop succeeds and the next `checkUp` does it.
 *
 * @example
 * ```ts
 * await dropEnrolment(context, backupId);
 * ```
 * @param backupId - optional if only one enrolment is pending
 * @throws InputError NOT_ENROLLED; INPUT_INVALID if the commit is signed for the current guardians, who may already
 *   have it
 */
export function dropEnrolment(context: ClientContext, backupId?: BackupId): Promise<void> {
  return oneSavingAtATime(context, ['dropEnrolment', backupId], async () => {
    context = await beginOperation(context);
    const stored = await getPending(context, backupId);
    const { config } = await openFederation(context, stored.federationId);
    if (stored.commit !== null && isSealedFor(stored, config)) {
      throw new InputError('INPUT_INVALID', 'enrolment is already committed and can only be resumed');
    }
    await discardPending(context, stored);
    await reaffirmPolicy(context, stored);
  });
}
