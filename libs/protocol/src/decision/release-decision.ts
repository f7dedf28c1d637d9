/** The conditions that a node checks before every ticket, evaluation and release (docs/protocol/release.md). */
import { rejection, type RuleRejection, type Verdict } from '../verdict.js';
import type { BackupState } from './status/backup-state.js';
import { hasExpiredFor, type ClaimState, type ClaimStatus } from './status/claim-state.js';
import type { HeirsRejectionCode } from './status/heirs-progress.js';
import type { QuorumCertificate } from './votes/certificate.js';
import type { ClaimKind } from './votes/claim-rules.js';
import { tallyBallot, type Ballot, type KnownVote } from './votes/vote.js';

type ReleaseRejectionCode =
  | 'CLAIM_IS_PRACTICE'
  | 'CLAIM_REJECTED'
  | 'CLAIM_WITHDRAWN'
  | 'CLAIM_EXPIRED'
  | 'BACKUP_NOT_FOUND'
  | 'BACKUP_SUPERSEDED'
  | 'CLAIM_VETOED'
  | 'NOT_APPROVED'
  | 'DELAY_NOT_OVER'
  | HeirsRejectionCode;

/** Input to {@link releaseDecision}: a claim and the backup that it requests. */
export interface ReleaseFacts {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly isPractice: boolean;
  /** The stored status. A final status applies even if the facts have changed since. */
  readonly status: ClaimStatus;
  /** The state derived from the current facts. */
  readonly state: ClaimState;
  /** From `ballotsOf`. */
  readonly ballots: readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];
  /** The requested backup's state; null if the claimed identity has no such backup here. */
  readonly backup: BackupState | null;
  /** Whether the requested version is among `claimableVersions`. */
  readonly isClaimable: boolean;
  /** Whether a veto holds, which the status of a released backup does not show. */
  readonly isVetoed?: boolean;
  /** From `isUnmatched`. It only explains a refusal: such a version has no certificate. */
  readonly isUnmatched?: boolean;
}

type ReleaseVerdict = Verdict<ReleaseRejectionCode, { readonly certificate: QuorumCertificate }>;

/**
 * Decides whether a node may issue tickets, evaluations and shares of one backup to one claim. The claim must be live,
 * the version must be claimable and belong to the claimed identity, enough distinct guardians must approve, the delay
 * must be over by this node's clock, and no veto may hold (promises 1 to 4).
 *
 * @param now - milliseconds since 1970
 * @returns the quorum certificate, or a rejection. `NOT_APPROVED` has the details `approvals` and `approvalsNeeded`,
 *   and `DELAY_NOT_OVER` has `releasableAt`
 */
export function releaseDecision(facts: ReleaseFacts, now: number): ReleaseVerdict {
  const { state, backup } = facts;
  const closed = refusalOfClaim(facts, now);
  if (closed !== null) return closed;
  const { approvals, needed } = currentApprovals(facts);
  // Check this first, so that an unapproved claimant cannot learn whether a backup exists (promise 10).
  if (state.approvedAt === null) return notApproved(approvals, needed);
  if (backup === null) return rejection('BACKUP_NOT_FOUND', 'the claimed identity has no such backup here');
  if (!facts.isClaimable)
    return rejection(
      'BACKUP_SUPERSEDED',
      'the owner has replaced or deleted this version of the backup, or made it after a release to this claim',
    );
  const { certificate, releasableAt } = backup;
  if (backup.status === 'vetoed' || facts.isVetoed === true)
    return rejection('CLAIM_VETOED', 'the owner of the backup has vetoed this claim');
  if (backup.heirs?.refusal) return backup.heirs.refusal;
  if (facts.isUnmatched === true)
    return rejection('NOT_MATCHED', 'too few guardians have matched this backup to the claimant');
  if (certificate === null || releasableAt === null) return notApproved(approvals, backup.approvalsNeeded);
  if (backup.heirs !== undefined) return { allowed: true, certificate };
  if (hasExpiredFor(state, backup, now)) return rejection('CLAIM_EXPIRED', 'claim has expired for this backup');
  if (now < releasableAt)
    return rejection('DELAY_NOT_OVER', 'the waiting period of the backup is not over', { releasableAt });
  return { allowed: true, certificate };
}

/** Nothing goes to a practice claim, or to one that has ended by either its stored or its derived status (promise 1). */
function refusalOfClaim(
  { isPractice, state, status }: ReleaseFacts,
  now: number,
): RuleRejection<ReleaseRejectionCode> | null {
  if (isPractice) return rejection('CLAIM_IS_PRACTICE', 'nothing is released to a practice claim');
  if (state.isWithdrawn || status === 'withdrawn')
    return rejection('CLAIM_WITHDRAWN', 'claim was withdrawn by its claimant');
  if (state.isRejected === true || state.status === 'rejected' || status === 'rejected')
    return rejection('CLAIM_REJECTED', 'claim was rejected');
  if (now > state.expiresAt || status === 'expired') return rejection('CLAIM_EXPIRED', 'claim has expired');
  return null;
}

/** The current config's effective approvals and its threshold q. */
function currentApprovals({ ballots, claimId }: ReleaseFacts): { approvals: number; needed: number } {
  const ballot = ballots.at(-1) ?? ballots[0];
  const { approvals } = tallyBallot(ballot, claimId);
  return { approvals: approvals.size, needed: ballot.config.size.approvalThreshold };
}

const notApproved = (approvals: number, approvalsNeeded: number) =>
  rejection('NOT_APPROVED', 'claim is not approved', { approvals, approvalsNeeded });
