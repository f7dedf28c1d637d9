import { isUnmatched, releaseDecision } from '@wardkeep/protocol/internal';
import type { BackupSnapshot, ClaimSnapshot } from './claim-snapshot.js';

/**
 * This node's answer to a request for one version now. Releases, mail and the pause page all derive from it.
 *
 * @param backup - Null if the claimed identity has no such version here.
 */
export function releaseVerdictOf({ claim, state, ballots }: ClaimSnapshot, backup: BackupSnapshot | null, now: number) {
  const facts = {
    claimId: claim.claim_id,
    kind: claim.kind,
    isPractice: claim.practice === 1,
    status: claim.status,
    state,
    ballots,
    backup: backup?.state ?? null,
    isClaimable: backup?.isClaimable === true,
    isUnmatched: backup !== null && isUnmatched(backup),
    isVetoed: backup !== null && backup.vetoedBy.length > 0,
  };
  return releaseDecision(facts, now);
}

/** The code with which this node would refuse a version now; null if it would release it. */
export function findRefusal(snapshot: ClaimSnapshot, backup: BackupSnapshot, now: number) {
  const verdict = releaseVerdictOf(snapshot, backup, now);
  return verdict.allowed ? null : verdict.code;
}
