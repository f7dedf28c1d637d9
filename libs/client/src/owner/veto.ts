/** Lets an owner stop a claim. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { backupIdField, signStatement, statementIdField, type FederationId } from '@wardkeep/protocol/internal';
import { federationTime } from '../core/clock-correction.js';
import { InputError, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { submitOwnerStatement, openOwnBackup, ownerStatementFields } from './owner-statement.js';

/** Input to {@link veto}, as `checkUp` reports it. */
export interface VetoInput {
  readonly claimId: string;
  readonly backupId: string;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId;
}

/** One guardian's outcome of a {@link veto}. */
export interface VetoOutcome extends GuardianOutcome {
  /** Set on every outcome if guardians have overridden this key. The veto is stored, but stops the claim only if they revoke that. */
  readonly isVoid?: true;
}

/**
 * Stops a claim on all of this owner's backups, also after it has opened one. Succeeds once q guardians accept; the rest
 * are then too few to issue tickets. Send one for each listed backup, because a device can hold unrelated keys.
 *
 * @example
 * ```ts
 * const { claims } = await checkUp(context);
 * for (const { claimId, backupId } of claims) {
 *   const outcomes = (await ownerDisowns(claimId)) ? await veto(context, { claimId, backupId }) : [];
 *   if (outcomes.some(({ isVoid }) => isVoid)) console.warn('not stopped: call your guardians');
 * }
 * ```
 * @returns each guardian's outcome; those that were offline get the veto by replication. With `isVoid`, the claim is not stopped
 * @throws InputError NOT_ENROLLED if this device is not the owner; INPUT_INVALID
 * @throws RefusedError such as OWNER_KEY_REPLACED; TooFewGuardiansError if fewer than q accept
 */
export async function veto(context: ClientContext, input: VetoInput): Promise<readonly VetoOutcome[]> {
  await cryptoReady();
  const claimId = statementIdField.safeParse(input.claimId);
  const backupId = backupIdField.safeParse(input.backupId);
  if (!claimId.success || !backupId.success)
    throw new InputError('INPUT_INVALID', 'claimId or backupId is malformed: use the ids from a check-up');
  const own = await openOwnBackup(context, backupId.data, input.federationId);
  // Guardians accept a veto of any date, so it never waits for their time.
  const fields = ownerStatementFields(own, federationTime(context, own.federation));
  const statement = { ...fields, type: 'veto' as const, claimId: claimId.data, backupId: backupId.data };
  return (await submitOwnerStatement(context, own, signStatement<'veto'>(statement, own.key))).outcomes;
}
