/** Ends the task of moving the funds out of a doubted backup. */
import type { BackupId } from '@wardkeep/protocol/internal';
import { InputError, readState, type ClientContext } from '../core/index.js';
import { deleteBackup } from './delete-backup.js';
import { isDoubted } from './doubted.js';
import { changeBackup } from './owner-statement.js';

/**
 * Records the owner's answer about a backup that `recover` returned with a `doubt`. Enrol her new seed with `enrol` first: it
 * needs no invite. The call can be repeated.
 *
 * @example
 * ```ts
 * await enrol(context, { identity, lock: 'name', contact, secrets });
 * if (await askOwner('Have you moved your funds?')) await answerDoubt(context, backupId, 'moved');
 * ```
 * @param answer - `moved` closes the backup, as `deleteBackup` does. `not-mine` signs nothing, so that a namesake can still recover it
 * @throws InputError INPUT_INVALID; NOT_ENROLLED unless this device has taken the backup over with a doubt. If that take-over
 *   failed, recover again
 * @throws as `deleteBackup`; the task then stays
 */
export async function answerDoubt(
  context: ClientContext,
  backupId: BackupId,
  answer: 'moved' | 'not-mine',
): Promise<void> {
  if (!['moved', 'not-mine'].includes(answer))
    throw new InputError('INPUT_INVALID', 'answer must be moved or not-mine');
  const stored = (await readState(context)).backups.find((each) => each.backupId === backupId && isDoubted(each));
  if (stored === undefined) throw new InputError('NOT_ENROLLED', 'this device has taken over no such doubted backup');
  if (answer === 'not-mine') await changeBackup(context, stored, { isDisowned: true });
  else if (stored.endsAt === undefined) await deleteBackup(context, backupId, stored.federationId);
}
