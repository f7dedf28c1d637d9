/** Deletes a backup. */
import { cryptoReady, encodeBase64url } from '@wardkeep/crypto/internal';
import {
  parseEnvelopeOf,
  signStatement,
  type BackupId,
  type FederationId,
  deletionTakesEffectAt,
} from '@wardkeep/protocol/internal';
import { askTime } from '../core/ask-time.js';
import type { ClientContext, GuardianOutcome } from '../core/index.js';
import { submitOwnerStatement, openOwnBackup, ownerStatementFields, changeBackup } from './owner-statement.js';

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
 * Succeeds once q guardians accept. The device stores the date until a new version replaces the backup. If an earlier
 * attempt reached guardians unnoticed, its date applies, and the next check-up reports it.
 *
 * @example
 * ```ts
 * const { effectiveAt } = await deleteBackup(context, backupId);
 * console.log(`recoverable until ${new Date(effectiveAt).toISOString()}`);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 * @throws RefusedError such as OWNER_KEY_REPLACED; TooFewGuardiansError if fewer than q accept
 */
export async function deleteBackup(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<DeletionResult> {
  await cryptoReady();
  const own = await openOwnBackup(context, backupId, federationId);
  const nonce = encodeBase64url(context.rng.bytes(NONCE_BYTES));
  const fields = {
    ...ownerStatementFields(own, await askTime(context, own.federation)),
    type: 'deletion' as const,
    backupId,
    nonce,
  };
  const { at, outcomes } = await submitOwnerStatement(context, own, signStatement<'deletion'>(fields, own.key));
  const effectiveAt = deletionTakesEffectAt(at, parseEnvelopeOf(own.stored.manifest, 'manifest').body.header);
  await changeBackup(context, own.stored, { endsAt: effectiveAt, identity: undefined, newIdentity: undefined });
  return { effectiveAt, outcomes };
}
