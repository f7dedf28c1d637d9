/** The quorum certificate: enough distinct approvals of one claim. */
import type { FederationSize } from '../../membership/federation-size.js';
import { tallyVotes, type Approval, type Vote } from './vote.js';

declare const certified: unique symbol;

/** Proof that enough distinct guardians approve a claim. Only {@link findQuorumCertificate} creates one. */
export interface QuorumCertificate {
  readonly [certified]: true;
  readonly claimId: string;
  /** One per guardian, sorted by index. */
  readonly approvals: readonly Approval[];
}

/**
 * A release needs the approvals of q distinct guardians, or of more if the owner asked for more (promise 1).
 *
 * @param votes - verified, in any order; duplicates are ignored
 * @param approvalsNeeded - the number that the backup's policy requires; at least q are always needed
 * @returns null if too few distinct guardians approve
 */
export function findQuorumCertificate(
  votes: readonly Vote[],
  claimId: string,
  size: FederationSize,
  approvalsNeeded = 0,
): QuorumCertificate | null {
  const { approvals } = tallyVotes(votes, claimId);
  if (approvals.size < size.effectiveApprovals(approvalsNeeded)) return null;
  const sorted = [...approvals.values()].sort((a, b) => a.guardian - b.guardian);
  return { claimId, approvals: sorted } as unknown as QuorumCertificate;
}
