import {
  type Override,
  type KnownVote,
  type KnownVouch,
  type Admission,
  type Path,
  type PathHeader,
  type BackupState,
  type Ballot,
  Membership,
  type Tally,
  type ClaimState,
  type ClaimKind,
  type Approval,
  tallyBallot,
  isFinalClaimStatus,
  admittersOf,
} from '@wardkeep/protocol/internal';
import type { BackupRow } from '../../backups/storage/backup-rows.js';
import type { StatementRow } from '../../statements/statement.repository.js';
import { claimProblem } from '../claim-problems.js';
import type { ClaimRow } from '../claim.repository.js';
import type { StoredPolicy } from './owner-actions.js';

/** An override and the time when this node received it, in Unix milliseconds. */
export interface KnownOverride extends Override {
  readonly knownAt: number;
}

/** The verified statements about one claim, each list in order of arrival. */
export interface KnownFacts {
  readonly votes: readonly KnownVote[];
  readonly vouches: readonly KnownVouch[];
  readonly admissions: readonly Admission[];
  /** The earliest admission or approval, in Unix ms; its signed time if earlier, as a node may receive it late. */
  readonly admittedAt: number | null;
  readonly overrides: readonly KnownOverride[];
  /** Includes vetoes by owner keys that are no longer in force. */
  readonly vetoes: readonly StatementRow[];
  readonly isWithdrawn: boolean;
  /** Statements of the types that only one kind of claim uses. */
  readonly kindStatements: readonly StatementRow[];
}

/** The status of one backup version under one claim. */
export interface BackupSnapshot {
  readonly row: BackupRow;
  /** The path that the claim opens. */
  readonly on: Path;
  readonly path: PathHeader;
  readonly state: BackupState;
  /** When an override of the owner key takes effect, in Unix milliseconds, or null. */
  readonly overriddenAt: number | null;
  /** Policies signed by owner keys that still have rights. */
  readonly policies: readonly StoredPolicy[];
  /** Whether the version's policy is missing, or the backup's or claim's record is locked. Blocks any release. */
  readonly isIncomplete: boolean;
  /** Whether this is the newest version, or one that an override has restored. */
  readonly isClaimable: boolean;
  /** Manifest ids of the backup's other claimable versions, which share its guess limit. */
  readonly alongside: readonly string[];
  /** A guess limit for this claim that applies if it is below the manifest's, or null. Unlocks can raise it. */
  readonly guessCap: number | null;
}

/** A claim's votes, grouped by the config in which they count, oldest first. */
export type Ballots = readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];

/** The inputs from which a claim's status is derived. */
export interface ClaimContext {
  readonly membership: Membership;
  readonly claim: ClaimRow;
  readonly facts: KnownFacts;
  readonly ballots: Ballots;
}

/** A claim's status at one moment, derived from the statements that this node knows. */
export interface ClaimSnapshot extends ClaimContext {
  /** The ballot that decided the claim, or else the current config's. */
  readonly ballot: Ballot<KnownVote>;
  readonly tally: Tally;
  readonly state: ClaimState;
  readonly backups: readonly BackupSnapshot[];
  /** Manifest ids of the versions omitted from `backups` because their manifest or a policy is damaged here. */
  readonly damaged: readonly string[];
}

/** The owner key that an override targets, for one claim and backup. */
export interface OverrideSubject {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly backupId: string;
  readonly ownerKey: string;
}

/** Finds a guardian's unrevoked approval in the decisive ballot or, as it may have joined since, the current one. */
export function findApproval({ tally, ballots, ballot, claim }: ClaimSnapshot, index: number): Approval | undefined {
  const current = tallyBallot(ballots.at(-1) ?? ballot, claim.claim_id);
  return [...current.approvals.values(), ...tally.approvals.values()].find(({ guardian }) => guardian === index);
}

/** @throws ProblemError CLAIM_CLOSED */
export function requireLive(claim: ClaimRow): ClaimRow {
  if (isFinalClaimStatus(claim.status)) {
    throw claimProblem('CLAIM_CLOSED', `claim is ${claim.status}`, { claimStatus: claim.status });
  }
  return claim;
}

/** Returns the guardians that have admitted the claim, explicitly or by approving it. */
export const admittingGuardians = ({ admissions, votes }: KnownFacts) =>
  admittersOf({ admissions, votes: votes.map(({ vote }) => vote) });

/** The backups that a claimant may see: claimable versions, after approval and the earlier of the backup's and the federation's delay. */
export function visibleBackups({ state, backups }: ClaimSnapshot, now: number): readonly BackupSnapshot[] {
  const isOver = (at: number | null): boolean => at !== null && at <= now;
  if (['rejected', 'withdrawn', 'expired'].includes(state.status) || state.approvedAt === null) return [];
  return backups.filter(
    (backup) => backup.isClaimable && (isOver(state.delayEndsAt) || isOver(backup.state.releasableAt)),
  );
}
