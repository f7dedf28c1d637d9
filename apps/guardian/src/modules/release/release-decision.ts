// Where a node decides a release. The rule is the protocol's `releaseDecision`, and its inputs come from
// `ClaimStatusService`. Tickets, evaluations and releases all call `requireReleasable` inside the transaction that
// records them. A claimant's status reports the same verdict.
import { releaseDecision, type QuorumCertificate } from '@wardkeep/protocol/internal';
import { requireAllowed } from '../../platform/problem/index.js';
import { claimProblem } from '../claims/claim-problems.js';
import type { BackupSnapshot, ClaimSnapshot } from '../claims/status/claim-snapshot.js';

/** A backup that may be released, and the quorum certificate that authorises it. */
export interface Releasable extends BackupSnapshot {
  readonly certificate: QuorumCertificate;
}

/** The protocol's verdict on one version. It does not cover this node's own state. */
export function decideRelease(
  { claim, state, ballots, backups }: ClaimSnapshot,
  manifestId: string,
  now: number,
): ReturnType<typeof releaseDecision> {
  const backup = backups.find(({ row }) => row.manifest_id === manifestId) ?? null;
  const { claim_id: claimId, kind, status } = claim;
  const facts = {
    claimId,
    kind,
    isPractice: claim.practice === 1,
    status,
    state,
    ballots,
    backup: backup?.state ?? null,
    isClaimable: backup?.isClaimable === true,
    isVetoed: backup !== null && backup.vetoedBy.length > 0,
  };
  return releaseDecision(facts, now);
}

/**
 * Requires that this node may give a claim tickets, evaluations and parts for a backup version.
 *
 * @param now - Unix time in milliseconds.
 * @throws ProblemError with a code from `releaseDecision`, or NOT_ACTING while this node's record is incomplete.
 */
export function requireReleasable(snapshot: ClaimSnapshot, manifestId: string, now: number): Releasable {
  const { certificate } = requireAllowed(decideRelease(snapshot, manifestId, now), claimProblem);
  const backup = snapshot.backups.find(({ row }) => row.manifest_id === manifestId);
  if (backup === undefined) throw new Error('release was allowed for a backup that is not stored');
  if (backup.isIncomplete)
    throw claimProblem('NOT_ACTING', 'this guardian is still synchronising the record of this backup or claim');
  return { certificate, ...backup };
}
