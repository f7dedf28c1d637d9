import {
  type BackupMatch,
  type KnownVote,
  type KnownVouch,
  type Admission,
  type GuardianStatement,
  Membership,
  type Approval,
  tallyBallot,
  isFinalClaimStatus,
  admittersOf,
  type ClaimBallots,
  type ClaimedVersion,
  type DerivedClaim,
  type OverrideStatements,
  visibleVersions,
  type ClaimedWill,
  type ClaimState,
  isWillAtStake,
  itemsAtStake,
  countsIn,
  lacksCertificate,
  type VoidingCause,
  voidingsOf,
} from '@wardkeep/protocol/internal';
import type { BackupRow } from '../../backups/storage/backup-rows.js';
import type { StatementRow } from '../../statements/statement.repository.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimRow } from '../claim.repository.js';

/** The verified statements about one claim, each list in order of arrival. */
export interface KnownFacts extends OverrideStatements {
  readonly votes: readonly KnownVote[];
  readonly vouches: readonly KnownVouch[];
  readonly admissions: readonly Admission[];
  /** The earliest admission or approval, in Unix ms; its signed time if earlier, as a node may receive it late. */
  readonly admittedAt: number | null;
  readonly backupMatches: readonly BackupMatch[];
  /** Includes vetoes that an override has voided. */
  readonly vetoes: readonly StatementRow[];
  readonly pauses: readonly { readonly pause: GuardianStatement<'pause'>; readonly knownAt: number }[];
  /** Every guardian's releases, and the requests for them. */
  readonly releases: readonly StatementRow[];
  readonly isWithdrawn: boolean;
  /** Statements of the types that only one kind of claim uses. */
  readonly kindStatements: readonly StatementRow[];
}

/** The status of one backup version under one claim. */
export interface BackupSnapshot extends ClaimedVersion {
  readonly row: BackupRow;
  /** Whether the version's policy is missing, or the backup's or claim's record is locked. Blocks any release. */
  readonly isIncomplete: boolean;
}

/** The status of one will under a recovery. */
export interface WillSnapshot extends ClaimedWill, Pick<BackupSnapshot, 'row' | 'isIncomplete'> {}

export type ItemSnapshot = BackupSnapshot | WillSnapshot;

/** The inputs from which a claim's status is derived. */
export interface ClaimContext {
  readonly membership: Membership;
  readonly claim: ClaimRow;
  readonly facts: KnownFacts;
  readonly ballots: ClaimBallots;
  /** A manifest id, if only that version's owner matters. The items of other owners may then be left out. */
  readonly focus?: string | undefined;
  /** Without a focus: the rank of the first owner key, if one page of owners is enough. */
  readonly from?: number | undefined;
}

/** A claim's status at one moment, derived from the statements that this node knows. */
export interface ClaimSnapshot extends ClaimContext, Omit<DerivedClaim, 'versions'> {
  readonly backups: readonly BackupSnapshot[];
  readonly wills: readonly WillSnapshot[];
  /** Manifest ids of the versions omitted from `backups` because their manifest or a policy is damaged here. */
  readonly damaged: readonly string[];
  /** The `from` of the next page of owners; null if there is none. */
  readonly nextFrom: number | null;
}

/**
 * The state of a claim of which only a page of owners was derived. Their vetoes and their waits do not end it for the owners
 * on other pages, so its end is the stored one, which was derived from all of them.
 */
export function withEndOfAllPages(state: ClaimState, claim: ClaimRow): ClaimState {
  const isApproved = state.approvedAt !== null;
  const endsByItems = state.status === 'vetoed' || (state.status === 'expired' && isApproved);
  return {
    ...state,
    status: endsByItems ? claim.status : state.status,
    expiresAt: isApproved ? Math.max(state.expiresAt, claim.expires_at) : state.expiresAt,
  };
}

/** Whether q guardians of one config approve the claim, in time or not. */
export const hasApprovals = ({ ballots, claim }: ClaimContext): boolean =>
  ballots.some((each) => each.config.size.hasApprovalQuorum(tallyBallot(each, claim.claim_id).approvals.keys()));

/** Finds a guardian's unrevoked approval in the decisive ballot or, as it may have joined since, the current one. */
export function findApproval({ tally, ballots, ballot, claim }: ClaimSnapshot, index: number): Approval | undefined {
  const current = tallyBallot(ballots.at(-1) ?? ballot, claim.claim_id);
  return [...current.approvals.values(), ...tally.approvals.values()].find(({ guardian }) => guardian === index);
}

/** Whether a guardian's approval is from before a quorum was lowered, and counts only towards the former one. */
export function isApprovalOutdated(snapshot: ClaimSnapshot, index: number): boolean {
  const approval = findApproval(snapshot, index);
  return approval !== undefined && !countsIn(snapshot.ballots.at(-1) ?? snapshot.ballot, approval.statement);
}

/**
 * Why guardians have to sign again; undefined if they need not, or enough have.
 *
 * @param items - those that the reader may know of
 */
export function findVoidingCause(snapshot: ClaimSnapshot, items: readonly ItemSnapshot[]): VoidingCause | undefined {
  const { claim, facts, membership, state, ballots, ballot } = snapshot;
  const current = ballots.at(-1) ?? ballot;
  const isShort = state.approvedAt === null || items.some((item) => lacksCertificate(item.state));
  const { approvals } = tallyBallot(current, claim.claim_id);
  const isOver = state.status !== 'released' && isFinalClaimStatus(state.status);
  if (!isShort || isOver || current.config.size.hasApprovalQuorum(approvals.keys())) return undefined;
  const cause = voidingsOf(facts.votes, membership).at(-1)?.cause;
  return state.approvedAt === null || cause === 'lower-quorum' ? cause : undefined;
}

/** @throws ProblemError CLAIM_CLOSED */
export function requireLive(claim: ClaimRow): ClaimRow {
  if (isFinalClaimStatus(claim.status)) {
    throw claimProblem('CLAIM_CLOSED', `claim is ${claim.status}`, { claimStatus: claim.status });
  }
  return claim;
}

/**
 * Like {@link requireLive}, but accepts a released claim until it expires, because other backups may be waiting.
 *
 * @throws ProblemError CLAIM_CLOSED
 */
export const requireDecidable = (claim: ClaimRow, now: number): ClaimRow =>
  claim.status === 'released' && now <= claim.expires_at ? claim : requireLive(claim);

/** Returns the guardians that have admitted the claim, explicitly or by approving it. */
export const admittingGuardians = ({ admissions, votes }: KnownFacts) =>
  admittersOf({ admissions, votes: votes.map(({ vote }) => vote) });

/** One entry for each backup and will that the claim threatens. */
export function itemsOf({ backups, wills }: Pick<ClaimSnapshot, 'backups' | 'wills'>): ItemSnapshot[] {
  const items = [...itemsAtStake(backups), ...wills.filter(isWillAtStake)];
  return [...new Map(items.map((item) => [item.backupId, item])).values()];
}

/** The versions that a claimant may see. */
export const visibleBackups = ({ state, backups }: ClaimSnapshot, now: number): readonly BackupSnapshot[] =>
  visibleVersions(state, backups, now);

/** Whether a dispute stops a claim that nobody has vetoed. The owner may not know of the claim, and must still be warned. */
export const isOnlyDisputed = ({ facts }: ClaimSnapshot, { state, isDisputed }: ItemSnapshot): boolean =>
  isDisputed && state.status === 'vetoed' && facts.vetoes.length === 0;
