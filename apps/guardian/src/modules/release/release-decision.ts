// Where a node decides a release. The rule is the protocol's `releaseDecision`, and its inputs come from
// `ClaimStatusService`. Tickets, evaluations and releases all call `requireReleasable` inside the transaction that
// records them.
import type { QuorumCertificate } from '@wardkeep/protocol/internal';
import { requireAllowed } from '../../platform/problem/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';
import { releaseVerdictOf } from '../claims/status/release-verdict.js';

/** A backup that may be released, and the quorum certificate that authorises it. */
export interface Releasable extends BackupSnapshot {
  readonly certificate: QuorumCertificate;
}

/**
 * Requires that this node may give a claim tickets, evaluations and parts for a backup version.
 *
 * @param now - Unix time in milliseconds.
 * @throws ProblemError with a code from `releaseDecision`, or NOT_ACTING while this node's record is incomplete.
 */
export function requireReleasable(snapshot: ClaimSnapshot, manifestId: string, now: number): Releasable {
  const backup = snapshot.backups.find(({ row }) => row.manifest_id === manifestId) ?? null;
  const { certificate } = requireAllowed(releaseVerdictOf(snapshot, backup, now), claimProblem);
  if (backup === null) throw new Error('release was allowed for a backup that is not stored');
  if (backup.isIncomplete)
    throw claimProblem('NOT_ACTING', 'this guardian is still synchronising the record of this backup or claim');
  return { certificate, ...backup };
}
