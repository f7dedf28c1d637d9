/** Detects conditions that a thief may have enrolled with a version of his own. */
import type { SecretBytes } from '@wardkeep/crypto/internal';
import { openOwnPlan } from '@wardkeep/protocol/internal';
import type { AgreedBackup } from '../claim/query-claim.js';

/**
 * Whether an older version with other conditions is claimable too. Guardians list one only if they have overridden the
 * key that replaced it, and only the owner knows whether she held that key then.
 */
export async function hasSuspectConditions(
  opened: AgreedBackup,
  listed: readonly AgreedBackup[],
  planKey: SecretBytes,
): Promise<boolean> {
  const { backupId, backupVersion } = opened.manifest.body.header;
  for (const other of listed) {
    const { header } = other.manifest.body;
    if (header.backupId !== backupId || header.backupVersion >= backupVersion) continue;
    if ((await conditionsOf(other, planKey)) !== (await conditionsOf(opened, planKey))) return true;
  }
  return false;
}

/** A plan that cannot be read equals no other. */
async function conditionsOf({ policy }: AgreedBackup, planKey: SecretBytes): Promise<string | null> {
  if (policy === null) return null;
  const { body, id } = policy;
  return JSON.stringify([body.paths, body.plan === null ? null : ((await openOwnPlan(body, planKey)) ?? id)]);
}
