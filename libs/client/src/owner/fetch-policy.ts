/** Fetches the newest policy of a backup from the guardians. */
import type { BackupId, FederationId, PendingForHeirs } from '@wardkeep/protocol/internal';
import type { ClientContext } from '../core/index.js';
import { beginOperation } from '../core/spare-time.js';
import { withNewest, fetchBackupReport } from './enrolment/latest-version.js';
import { policyNumberOf } from './enrolment/staged-policies.js';
import { openOwnBackup } from './owner-statement.js';
import { type OwnPolicy, openPolicy } from './read-policy.js';

/** The newest policy of a backup, with the version that it belongs to. */
export interface FetchedPolicy extends OwnPolicy {
  /** The signed manifest of that version. */
  readonly manifest: string;
  /** Set if t guardians report so. After a take-over, the policy is only the last that this device knew. */
  readonly gone?: 'deleted' | 'taken-over';
  /** Set if a thief may have made these conditions. Copy nothing from them to another item. */
  readonly hasConditionsToChoose?: true;
  /** The earlier policy that t guardians apply, if a restore has made them forget this one. */
  readonly applied?: OwnPolicy;
  /** Set while a new heir or a looser condition for heirs is not in force. It counts for claims opened from its date. */
  readonly pending?: PendingForHeirs;
}

/**
 * Like {@link readPolicy}, but returns a newer policy from another device of the owner if t guardians agree on one.
 * Base every change on this result, or the change will undo the other device's.
 *
 * @example
 * ```ts
 * const { number, paths } = await fetchPolicy(context, backupId);
 * ```
 * @param federationId - optional if the device has joined only one
 * @throws InputError NOT_JOINED, NOT_ENROLLED
 */
export function fetchPolicy(
  context: ClientContext,
  backupId: BackupId,
  federationId?: FederationId,
): Promise<FetchedPolicy> {
  return fetchPolicyWith(context, { backupId, federationId }, { withPending: true });
}

/** As {@link fetchPolicy}. For `pending`, each guardian reads all her items, so ask for it only if it is shown. */
export async function fetchPolicyWith(
  context: ClientContext,
  { backupId, federationId }: { readonly backupId: BackupId; readonly federationId?: FederationId | undefined },
  asked: { readonly withPending: boolean },
): Promise<FetchedPolicy> {
  context = await beginOperation(context);
  const { federation, stored, owner } = await openOwnBackup(context, backupId, federationId);
  const {
    latest,
    standing: { status },
  } = await fetchBackupReport(context, federation, owner, stored, asked);
  const newest = withNewest(stored, latest);
  const isGone = status === 'deleted' || status === 'taken-over';
  const committed = latest?.committed ?? null;
  const isForgotten = committed !== null && policyNumberOf(committed) < policyNumberOf(newest);
  return {
    ...(await openPolicy(newest, owner)),
    ...(isForgotten && { applied: await openPolicy({ ...newest, policy: committed.policy }, owner) }),
    manifest: newest.manifest,
    ...(latest?.pending && { pending: latest.pending }),
    ...(isGone && { gone: status }),
    ...(latest !== null && latest.choice !== null && !isGone && { hasConditionsToChoose: true }),
  };
}
