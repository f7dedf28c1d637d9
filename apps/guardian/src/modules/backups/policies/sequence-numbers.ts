// Applies the protocol's rules for version and policy numbers to one backup's stored versions (at least one).
import { policyDecision, policyStepDecision, versionDecision } from '@wardkeep/protocol/internal';
import { requireAllowed } from '../../../platform/problem/index.js';
import type { VersionRow } from '../storage/backup.repository.js';
import { backupProblem } from '../storage/backup-problems.js';

const policiesOf = (versions: readonly VersionRow[]) =>
  versions.map(({ policy_id: id, policy_number: number }) => ({ id, number }));

/** @throws ProblemError VERSION_TAKEN, VERSION_STALE, VERSION_TOO_HIGH. */
export function requireNewer(versions: readonly Pick<VersionRow, 'backup_version'>[], backupVersion: number): void {
  const known = versions.map((version) => version.backup_version);
  requireAllowed(versionDecision(known, backupVersion), backupProblem);
}

/** @throws ProblemError POLICY_STALE, POLICY_TOO_HIGH. */
export function requireNewerPolicy(
  versions: readonly VersionRow[],
  policy: { readonly id: string; readonly body: { readonly number: number } },
): void {
  const coming = { id: policy.id, number: policy.body.number };
  requireAllowed(policyDecision(policiesOf(versions), coming), backupProblem);
}

/** @throws ProblemError POLICY_TOO_HIGH. */
export function requireSmallStep(versions: readonly VersionRow[], number: number): void {
  requireAllowed(policyStepDecision(policiesOf(versions), number), backupProblem);
}

export function latestPolicyOf(versions: readonly VersionRow[]): number {
  return Math.max(...versions.map((version) => version.policy_number));
}
