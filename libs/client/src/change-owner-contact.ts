/** Changes how guardians reach the owner of a backup. */
import {
  EMPTY_PLAN,
  withOwnerContact,
  type BackupId,
  type FederationId,
  type OwnerContactChange,
} from '@wardkeep/protocol';
import type { ClientContext, GuardianOutcome } from './core/index.js';
import { changePolicy, readPolicy } from './plan.js';

/** Input to {@link changeOwnerContact}. */
export interface ChangeOwnerContactInput extends OwnerContactChange {
  readonly backupId: BackupId;
  /** May be left out on a device that has joined only one. */
  readonly federationId?: FederationId | undefined;
}

/**
 * Sets the address at which guardians warn the owner of a claim, and keeps the rest of the policy and plan. The new address is used at
 * once. The previous one is warned for 30 more days, so that a thief with this device cannot silence it.
 *
 * @example
 * ```ts
 * await changeOwnerContact(context, { backupId, mail: 'anna@example.org' });
 * await sendMailCode(context, backupId);
 * ```
 *
 * @throws as {@link changePolicy}; ProtocolError POLICY_INVALID for a malformed address
 */
export async function changeOwnerContact(
  context: ClientContext,
  { backupId, federationId, ...change }: ChangeOwnerContactInput,
): Promise<readonly GuardianOutcome[]> {
  const { paths, plan } = await readPolicy(context, backupId, federationId);
  return changePolicy(context, { backupId, federationId, paths, plan: withOwnerContact(plan ?? EMPTY_PLAN, change) });
}
