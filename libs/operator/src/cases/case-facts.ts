/** The inputs from which a case's stage and tasks are derived. Times are milliseconds since 1970, by this node's clock. */
import type {
  BackupState,
  Ballot,
  ByName,
  ClaimKind,
  ClaimState,
  HeirsTerms,
  KnownVote,
  LaterCheck,
  Match,
  NameState,
} from '@wardkeep/protocol/internal';
import type { CaseTask, ObjectionKind } from './case-task.js';

/** A claimable version of a backup, or a will under a recovery. */
export interface CaseBackupFacts {
  readonly backupId: string;
  readonly state: BackupState;
  /** The error code with which this node would refuse it now; null if it would not. */
  readonly refusal: string | null;
  /** When this node first held a version of the backup. */
  readonly heldSince: number;
  /** Present for a will that a recovery can take over only by guardians' matches: the guardians whose matches count. */
  readonly matchedBy?: readonly number[];
  /** Whether a guardian has matched such a will, even if that no longer counts towards a quorum. */
  readonly wasMatched?: boolean;
  /** Present for a version that guardians must match to the claim, because it has no sentence. */
  readonly byName?: Pick<ByName, 'matchedBy' | 'isMatched'> | null;
  /** Null for a recovery. */
  readonly terms: HeirsTerms | null;
  /** Guardians whose override of the present owner key counts in the current config. */
  readonly overriders: readonly number[];
  /** Whether a quorum has overridden the owner key, even if that has not taken effect yet. */
  readonly isOverridden: boolean;
  /** Null unless the claim is approved and the backup neither vetoed nor released. `unlocks` count in the current config. */
  readonly guesses: {
    readonly limit: number;
    readonly left: number;
    readonly unlocks: readonly { readonly guardian: number; readonly limit: number }[];
  } | null;
}

export interface CaseFacts extends Pick<
  ClaimState,
  'status' | 'approvedAt' | 'delayEndsAt' | 'expiresAt' | 'isRejected'
> {
  readonly claimId: string;
  readonly kind: ClaimKind;
  readonly isPractice: boolean;
  readonly isAdmitted: boolean;
  /** This guardian's index; null if it has left the federation. */
  readonly self: number | null;
  readonly ownDecision: 'approve' | 'reject' | null;
  /** From `ballotsOf`. */
  readonly ballots: readonly [Ballot<KnownVote>, ...Ballot<KnownVote>[]];
  /** The pauses and rejections that this guardian has not dismissed, oldest first. */
  readonly objections?: readonly { readonly id: string; readonly kind: ObjectionKind }[];
  /** The claimed names of the deceased. */
  readonly names?: readonly NameState[];
  readonly matches: readonly Match[];
  /** From `effectiveLaterChecks`. */
  readonly laterChecks?: readonly LaterCheck[] | undefined;
  readonly joins: readonly { readonly id: string; readonly knownAt: number }[];
  readonly backups: readonly CaseBackupFacts[];
  /** The unreleased backups that a lost key has changed, by `findChangeAfterLoss`, and on which this guardian has not overridden it. */
  readonly changedAfterLoss?: readonly string[];
  /** How many backups owners have vetoed before the votes that let heirs' backups be evaluated. */
  readonly earlyVetoes: 'none' | 'some' | 'all';
  /** From `findDateTask` and `findRevocationTask`. An override outlives its claim, and so can these. */
  readonly keyTasks?: readonly CaseTask[];
  readonly now: number;
}
