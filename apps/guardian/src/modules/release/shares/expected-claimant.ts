import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { findClaimedPath } from '../../backups/storage/stored-backup.js';
import { claimProblem } from '../../claims/claim-problems.js';
import type { ClaimRow } from '../../claims/claim.repository.js';

/**
 * Returns the path that a release request must name, and the two keys that must sign it.
 *
 * @param backup - null if this node has no such committed version
 * @throws ProblemError BACKUP_NOT_FOUND, also if the version has no path for this kind of claim
 */
export function getExpectedClaimant(claim: ClaimRow, backup: BackupRow | null) {
  const claimed = backup === null ? null : findClaimedPath(backup.manifest, claim.kind);
  if (claimed === null) throw claimProblem('BACKUP_NOT_FOUND', 'the release request refers to an unknown backup');
  return { path: claimed.on, sessionKey: claim.session_key, claimKey: claimed.path.claimKey };
}
