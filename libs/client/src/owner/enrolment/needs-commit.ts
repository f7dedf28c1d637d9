/** Keeps the conditions of an abandoned renewal from taking effect (promise 1). */
import { canonicalize } from '@wardkeep/crypto/internal';
import type { PolicyToSign } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../../core/index.js';
import type { DeviceOwnerKey } from '../owner-key.js';
import { openPolicy } from '../read-policy.js';

/** A caller's objects may have undefined members, which canonical JSON rejects. */
const textOf = (...values: unknown[]): string => canonicalize(JSON.parse(JSON.stringify(values)));

/**
 * Marks a renewal's policy as counting only with its commit. Otherwise a guardian who received it could submit it as a change:
 * she starts to name Ben, thinks again and drops the renewal, and Ben inherits.
 *
 * A policy that repeats the standing one under the next number needs no mark, since it changes nothing and outranks no later
 * change. Guardians below the version floor reject the mark, so such a renewal works while they upgrade.
 *
 * @param standing - the backup with the policy that the renewal replaces
 */
export async function boundToCommit(
  policy: PolicyToSign,
  standing: StoredBackup,
  owner: DeviceOwnerKey,
): Promise<PolicyToSign> {
  const { number, paths, plan } = await openPolicy(standing, owner);
  const isRepeated = textOf(number + 1, paths, plan) === textOf(policy.number, policy.paths, policy.plan);
  return isRepeated ? policy : { ...policy, needsCommit: true };
}
