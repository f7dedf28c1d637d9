/** Keeps a recovery from signing conditions that a thief may have set, or that his theft has brought back (promise 1). */
import type { SecretBytes } from '@wardkeep/crypto/internal';
import { openOwnPlan } from '@wardkeep/protocol/internal';
import type { ClientContext } from '../../core/index.js';
import { fetchConditions, offerOf, signChoice, type OfferedConditions } from '../../owner/choose-conditions.js';
import { policyNumberOf } from '../../owner/enrolment/staged-policies.js';
import { changeBackup, openOwnBackup } from '../../owner/owner-statement.js';
import type { AgreedBackup } from '../claim/query-claim.js';
import { isVoid } from '../claim/select-backup.js';

/** What the user has said about the opened version. */
export interface OwnChoice {
  readonly afterwards: 'rotate' | 'install' | 'nothing';
  readonly isOwnVersion: boolean;
  readonly conditions: string | undefined;
}

/**
 * Guardians list an older version only if they have overridden the key that replaced it. Renewing a thief's version would
 * replace her secret for good. Other conditions count as a sign too, so that it does not rest on the guardians' mark alone.
 *
 * @returns null if the opened version needs no confirmation; otherwise the versions' conditions if they differ, oldest first
 */
export async function listVersionConditions(
  opened: AgreedBackup,
  listed: readonly AgreedBackup[],
  planKey: SecretBytes,
): Promise<OfferedConditions[] | null> {
  const { backupId, backupVersion } = opened.manifest.body.header;
  const older = listed.filter(
    ({ manifest: { body } }) => body.header.backupId === backupId && body.header.backupVersion < backupVersion,
  );
  if (older.length === 0) return null;
  const distinct = new Map<string, OfferedConditions>();
  for (const version of [...older.reverse(), opened]) {
    const { policy } = version;
    if (policy === null) continue;
    const plan = await openOwnPlan(policy.body, planKey);
    // A plan that cannot be read equals no other.
    const content = JSON.stringify([policy.body.paths, policy.body.plan && (plan ?? policy.id)]);
    distinct.set(content, offerOf(policy, plan, version === opened || isVoid(version)));
  }
  if (distinct.size > 1) return [...distinct.values()];
  return isVoid(opened) || older.some(({ policy }) => policy === null) ? [] : null;
}

/**
 * Signs the conditions that the user has chosen for a backup that this device has just taken over.
 *
 * @returns the conditions among which she has yet to choose; empty if the stored ones may be signed again
 */
export async function settleConditions(
  context: ClientContext,
  { manifest, policy, views }: AgreedBackup,
  { afterwards, isOwnVersion, conditions }: OwnChoice,
): Promise<readonly OfferedConditions[]> {
  if ([...views.values()].every(({ hasOtherPolicies }) => hasOtherPolicies !== true)) return [];
  const { federationId, header } = manifest.body;
  const { backupId } = header;
  const { stored } = await openOwnBackup(context, backupId, federationId);
  // A check-up shows a choice whose responses were lost only if it also fits a thief's newer version.
  if (policy?.body.signer.key === stored.ownerKey && policy.body.number > policyNumberOf(stored))
    await changeBackup(context, stored, { policy: policy.text });
  const offered = await fetchConditions(context, backupId, federationId);
  // Renewing a version as her own confirms the conditions that were enrolled with it, if they were listed with it and none followed.
  const last = offered.at(-1);
  const isConfirmed = isOwnVersion && afterwards === 'rotate' && stored.manifest === manifest.text;
  const chosen =
    conditions ?? (isConfirmed && last?.isOfVersion === true && last.id === policy?.id ? last.id : undefined);
  if (chosen === undefined || offered.every(({ id }) => id !== chosen)) return offered;
  await signChoice(context, { backupId, federationId, conditions: chosen }, offered);
  return [];
}
