/** Leaves one item out of a change that its owner has made to another. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import type { BackupId } from '@wardkeep/protocol/internal';
import { InputError, readState, type ClientContext } from '../../core/index.js';
import { mailOf } from '../confirm-mail.js';
import { changeBackup } from '../owner-statement.js';
import { firstPhraseOf, numberOf, setNumbers } from './change-numbers.js';
import { unfinishedChangesIn, type UnfinishedChange } from './unfinished-changes.js';

/**
 * Ends an unfinished change, because the owner wants the item as it is. A later change makes a new entry. Makes no request.
 *
 * @example
 * ```ts
 * await keepUnchanged(context, backupId, 'memorable');
 * ```
 * @throws InputError NOT_ENROLLED
 */
export async function keepUnchanged(
  context: ClientContext,
  backupId: BackupId,
  subject: UnfinishedChange['subject'],
): Promise<void> {
  await cryptoReady();
  const state = await readState(context);
  const find = (id: string | undefined) => state.backups.find((each) => each.backupId === id);
  const stored = find(backupId);
  if (stored === undefined) throw new InputError('NOT_ENROLLED', 'this device has no such backup');
  if (subject === 'heir') return changeBackup(context, stored, { removedElsewhere: undefined });
  if (subject === 'mail') return changeBackup(context, stored, { keptMail: (await mailOf(state, stored))?.address });
  if (subject !== 'memorable') await changeBackup(context, stored, { formerHeirs: undefined });
  const changes = await unfinishedChangesIn(state, context.clock.now());
  const changed = find(changes.find((each) => each.backupId === backupId && each.subject === subject)?.changedId);
  if (changed === undefined || subject === 'known-phrase') return;
  const first = subject === 'phrase' && { firstPhrase: firstPhraseOf(stored) };
  await setNumbers(context, [stored], { [subject]: numberOf(changed, subject), ...first });
}
