/** Changes how guardians reach the owner of a backup. */
import {
  EMPTY_PLAN,
  withOwnerContact,
  type BackupId,
  type FederationId,
  type OwnerContactChange,
} from '@wardkeep/protocol/internal';
import { InputError, type ClientContext, type GuardianOutcome } from '../core/index.js';
import { amendPolicy } from './change-policy.js';

/** Input to {@link changeOwnerContact}. */
export interface ChangeOwnerContactInput extends OwnerContactChange {
  readonly backupId: BackupId;
  /** Optional if the device has joined only one federation. */
  readonly federationId?: FederationId | undefined;
}

/**
 * Sets the address at which guardians warn the owner of a claim, and keeps the rest of the policy and plan. The new address is used at
 * once. The previous one is warned for 30 more days, so that a thief with this device cannot silence it. It ends a pending renewal.
 * It changes one item: `changeContactForOwner` changes all of hers.
 *
 * @example
 * ```ts
 * await changeOwnerContact(context, { backupId, mail: 'anna@example.org' });
 * await sendMailCode(context, backupId);
 * ```
 *
 * @throws as `changePolicy`; ProtocolError POLICY_INVALID for a malformed address
 * @throws InputError INPUT_INVALID if the policy names executors and this device cannot decrypt their details
 */
export function changeOwnerContact(
  context: ClientContext,
  { backupId, federationId, ...change }: ChangeOwnerContactInput,
): Promise<readonly GuardianOutcome[]> {
  return amendPolicy(context, { backupId, federationId }, ({ paths, plan: sealed }, plan) => {
    // Guardians cannot recognise an executor without the details in the plan.
    if (plan === null && sealed !== null && (paths.inheritance?.executors.length ?? 0) > 0) {
      const todo = 'name the heirs again, or recover the backup again';
      throw new InputError('INPUT_INVALID', `this device cannot read the details of the heirs: ${todo}`);
    }
    return { paths, plan: withOwnerContact(plan ?? EMPTY_PLAN, change) };
  });
}
