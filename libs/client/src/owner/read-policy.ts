/** Reads the policy and plan of a backup from the device state. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import {
  openOwnPlan,
  parseEnvelopeOf,
  planKeyOf,
  readPlan as decryptPlan,
  type BackupId,
  type Body,
  type FederationId,
  type Plan,
  identityInputOf,
  type IdentityInput,
} from '@wardkeep/protocol/internal';
import type { ClientContext, DeviceState, StoredBackup, StoredEnrolment } from '../core/index.js';
import { getOwnerKey, type DeviceOwnerKey } from './owner-key.js';
import { openOwnBackup } from './owner-statement.js';
import { latestPolicyOf } from './enrolment/staged-policies.js';

/** The policy and plan of a backup. */
export interface OwnPolicy {
  readonly number: number;
  /** Time of signing, in milliseconds since 1970. */
  readonly issuedAt: number;
  readonly paths: Body<'policy'>['paths'];
  /** Null if there is no plan or this device cannot decrypt it. */
  readonly plan: Plan | null;
}

/** @returns the plan of a backup; null if it has none, or this device cannot decrypt it */
export async function readPlan(
  stored: Pick<StoredBackup, 'policy' | 'backupId' | 'bundlePlanKey' | 'formerContentKey'>,
  owner: DeviceOwnerKey,
): Promise<Plan | null> {
  const { body } = parseEnvelopeOf(stored.policy, 'policy');
  // Another device may have renewed the backup, so the stored version does not tell the policy's suite or lock.
  for (const lock of [undefined, 'name'] as const)
    for (const suite of ['wardkeep-2', 'wardkeep-1'] as const) {
      const planKey = planKeyOf(owner.key, stored.backupId, suite, lock);
      const plan = await openOwnPlan(body, planKey).finally(() => planKey.wipe());
      if (plan !== null) return plan;
    }
  if (stored.formerContentKey !== undefined) return decryptPlan(body, stored.formerContentKey);
  return stored.bundlePlanKey === undefined ? null : openOwnPlan(body, stored.bundlePlanKey);
}

/** The people whom a pending version names; undefined if it has no plan. */
export async function readPendingBeneficiaries(
  state: DeviceState,
  pending: StoredEnrolment,
): Promise<IdentityInput[] | undefined> {
  const plan = await readPlan({ ...pending, policy: latestPolicyOf(state, pending) }, getOwnerKey(state, pending));
  return plan?.executors.map(({ identity }) => identityInputOf(identity));
}

export async function openPolicy(stored: Parameters<typeof readPlan>[0], owner: DeviceOwnerKey): Promise<OwnPolicy> {
  const { number, issuedAt, paths } = parseEnvelopeOf(stored.policy, 'policy').body;
  return { number, issuedAt, paths, plan: await readPlan(stored, owner) };
}

/**
 * Reads the policy that this device last set for a backup. Makes no request.
 *
 * @example
 * ```ts
 * const { paths, plan } = await readPolicy(context, backupId);
 * console.log(paths.recovery?.delaySeconds, plan?.owner.contact);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export async function readPolicy(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<OwnPolicy> {
  await cryptoReady();
  const { stored, owner } = await openOwnBackup(context, backupId, federationId);
  return openPolicy(stored, owner);
}
