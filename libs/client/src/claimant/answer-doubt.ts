/** Ends the task of moving the funds out of a doubted backup. */
import { parseEnvelopeOf, type BackupId } from '@wardkeep/protocol/internal';
import { InputError, readState, type ClientContext, type DeviceState, type StoredBackup } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { deleteBackup } from '../owner/delete-backup.js';
import { isDoubted, isInUse } from '../owner/doubted.js';
import { mayHaveSameOwner } from '../owner/life-events/same-person.js';
import { changeBackup } from '../owner/owner-statement.js';
import { markSaved, takeOversOf } from './claim/erased-secrets.js';

/** Whether this device has enrolled a later backup that she can recover. One that it has only restored holds no new seed. */
export function hasNewBackup({ backups, owners }: DeviceState, doubted: StoredBackup, now: number): boolean {
  return backups.some((each) => {
    const { origin, paths } = parseEnvelopeOf(each.manifest, 'manifest').body.header;
    const isEnrolledHere = owners.some(({ key }) => key === origin.ownerKey) && each.committedAt > doubted.committedAt;
    return isEnrolledHere && isInUse(each) && paths.recovery !== undefined && mayHaveSameOwner(each, doubted, now);
  });
}

/**
 * Records the owner's answer about a backup that `recover` returned with a `doubt`. Enrol her new seed with `enrol` first: it
 * needs no invite. The call can be repeated, and stands for `finishRecovery`.
 *
 * @example
 * ```ts
 * await enrol(context, { identity, lock: 'name', contact, secrets });
 * if (await askOwner('Have you moved your funds?')) await answerDoubt(context, backupId, 'moved');
 * ```
 * @param answer - `moved` closes the backup, as `deleteBackup` does. `not-mine` signs nothing, so that a namesake can still recover it
 * @returns whether this device has enrolled a new backup for her. If not, tell her that her new wallet is not protected here
 * @throws InputError INPUT_INVALID; NOT_ENROLLED unless this device has taken the backup over with a doubt. If that take-over
 *   failed, recover again
 * @throws as `deleteBackup`; the task then stays
 */
export async function answerDoubt(
  context: ClientContext,
  backupId: BackupId,
  answer: 'moved' | 'not-mine',
): Promise<boolean> {
  context = await beginOperation(context);
  if (!['moved', 'not-mine'].includes(answer))
    throw new InputError('INPUT_INVALID', 'answer must be moved or not-mine');
  const { backups, claims } = await readState(context);
  const stored = backups.find((each) => each.backupId === backupId && isDoubted(each));
  if (stored === undefined) throw new InputError('NOT_ENROLLED', 'this device has taken over no such doubted backup');
  // First, so that no interruption leaves a recovery that waits for her to save a seed which she has given up.
  const taken = claims.flatMap(takeOversOf).filter((each) => each.backupId === backupId);
  await markSaved(
    context,
    taken.map(({ manifestId }) => manifestId),
  );
  if (answer === 'not-mine') await changeBackup(context, stored, { isDisowned: true });
  else if (stored.endsAt === undefined) await deleteBackup(context, backupId, stored.federationId);
  return hasNewBackup(await readState(context), stored, context.clock.now());
}
