/** Deletes a backup. */
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { signStatement, type BackupId, type FederationId } from '@wardkeep/protocol/internal';
import { askTime } from '../core/ask-time.js';
import { InputError, readState, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { findActs } from './acts/pending-acts.js';
import { sendAct } from './acts/send-act.js';
import { openOwnBackup, ownerStatementFields } from './owner-statement.js';

/** Result of {@link deleteBackup}. */
export interface DeletionResult {
  /** Time at which the deletion takes effect unless a claim is open, in milliseconds since 1970. */
  readonly effectiveAt: number;
  readonly outcomes: readonly GuardianOutcome[];
}

const NONCE_BYTES = 32;

/**
 * Closes all versions of a backup to new claims after 7 days, or 30 days if it has an inheritance path. It erases nothing,
 * because a thief could call it too: guardians keep the versions until they have met the owner. See `requestErasure`.
 * Succeeds once q guardians accept. The device stores the date until a new version replaces the backup. A repeated call
 * resends a pending deletion. If that had reached guardians unnoticed, its date applies, and the next check-up reports it.
 *
 * @example
 * ```ts
 * const { effectiveAt } = await deleteBackup(context, backupId);
 * console.log(`recoverable until ${new Date(effectiveAt).toISOString()}`);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 * @throws RefusedError such as OWNER_KEY_REPLACED; TooFewGuardiansError if fewer than q accept. With `isPending`, the backup
 *   may yet be deleted, and only a renewal prevents that
 */
export async function deleteBackup(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<DeletionResult> {
  context = await beginOperation(context);
  const own = await openOwnBackup(context, backupId, federationId);
  const [pending] = findActs(await readState(context), { type: 'deletion', backupId });
  const outcomes = await sendAct(context, pending ?? { statement: await signDeletion(context, own) }, own.federation);
  const { endsAt } = (await openOwnBackup(context, backupId, federationId)).stored;
  if (endsAt === undefined) throw new InputError('STATE_BUSY', 'the backup was renewed while it was being deleted');
  return { effectiveAt: endsAt, outcomes };
}

async function signDeletion(context: ClientContext, own: Awaited<ReturnType<typeof openOwnBackup>>): Promise<string> {
  const fields = {
    ...ownerStatementFields(own, await askTime(context, own.federation)),
    type: 'deletion' as const,
    backupId: own.stored.backupId,
    nonce: encodeBase64url(context.rng.bytes(NONCE_BYTES)),
  };
  return signStatement<'deletion'>(fields, own.key).text;
}
