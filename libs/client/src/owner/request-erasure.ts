/** Asks the guardians to erase what the owner has deleted or replaced. */
import { parseEnvelopeOf, signStatement, type BackupId, type FederationId } from '@wardkeep/protocol/internal';
import { askTime } from '../core/ask-time.js';
import { InputError, readState, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs } from './acts/pending-acts.js';
import { sendAct } from './acts/send-act.js';
import { openOwnBackup, ownerStatementFields } from './owner-statement.js';

/**
 * Asks the guardians to erase a backup that this device has deleted, or else its earlier versions. The request only gives
 * them a task, because a thief could make it too: nothing is erased until q of them have met the owner and signed.
 * `checkUp` shows the progress as `closed`, and the end of a deleted backup as `isErased`.
 *
 * @example
 * ```ts
 * await deleteBackup(context, backupId);
 * await requestErasure(context, backupId);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED; INPUT_INVALID if the backup was neither deleted nor renewed
 * @throws RefusedError such as NOT_ERASABLE or OWNER_KEY_REPLACED; TooFewGuardiansError if fewer than q accept. See
 *   `ClientError.isPending`
 */
export async function requestErasure(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<{ readonly outcomes: readonly GuardianOutcome[] }> {
  context = await beginOperation(context);
  const own = await openOwnBackup(context, backupId, federationId);
  const { backupVersion, endsAt } = own.stored;
  // Not what guardians call closed: if a thief has replaced her version, that would include it.
  const upToVersion = endsAt === undefined ? backupVersion - 1 : backupVersion;
  if (upToVersion === 0) throw new InputError('INPUT_INVALID', 'this backup has no earlier version: delete it first');
  const pending = findActs(await readState(context), { type: 'erasure-request', backupId }).find(
    ({ statement }) => parseEnvelopeOf(statement, 'erasure-request').body.upToVersion === upToVersion,
  );
  if (pending !== undefined) return { outcomes: await sendAct(context, pending, own.federation) };
  const fields = {
    ...ownerStatementFields(own, await askTime(context, own.federation)),
    type: 'erasure-request' as const,
    backupId,
    upToVersion,
  };
  const { text } = signStatement<'erasure-request'>(fields, own.key);
  return { outcomes: await sendAct(context, { statement: text }, own.federation) };
}
