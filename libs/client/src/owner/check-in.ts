/** Records an owner's sign of life. */
import { cryptoReady, encodeBase64url } from '@wardkeep/crypto/internal';
import { signStatement, type BackupId, type FederationId } from '@wardkeep/protocol/internal';
import { askTime } from '../core/ask-time.js';
import type { ClientContext, GuardianOutcome } from '../core/index.js';
import { submitOwnerStatement, openOwnBackup, ownerStatementFields } from './owner-statement.js';

const NONCE_BYTES = 32;

/** Result of {@link checkIn}. */
export interface CheckInResult {
  /** Time of the check-in as guardians recorded it, in milliseconds since 1970. */
  readonly at: number;
  readonly outcomes: readonly GuardianOutcome[];
}

/**
 * Tells the guardians that the owner is alive. Succeeds once q guardians accept. It does not stop a claim; use `veto`
 * for that.
 *
 * @example
 * ```ts
 * const { deaths } = await checkUp(context);
 * if (deaths.some((report) => report.backupId === backupId && !report.isAnswered)) await checkIn(context, backupId);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 * @throws RefusedError such as OWNER_KEY_REPLACED; TooFewGuardiansError if fewer than q accept
 */
export async function checkIn(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<CheckInResult> {
  await cryptoReady();
  const own = await openOwnBackup(context, backupId, federationId);
  const nonce = encodeBase64url(context.rng.bytes(NONCE_BYTES));
  const fields = {
    ...ownerStatementFields(own, await askTime(context, own.federation)),
    type: 'check-in' as const,
    backupId,
    nonce,
  };
  return submitOwnerStatement(context, own, signStatement<'check-in'>(fields, own.key));
}
