/** Result types of a check-up. */
import type { AwaitedGuardians, Body, CheckUpResponse, PostQuantumProtection } from '@wardkeep/protocol/internal';
import type { GuardianOutcome, SharedReason } from '../../core/index.js';

/** One guardian's status for one backup, as verified by the owner's device. */
export type HoldingStatus =
  /** The guardian proved that it holds the shard, kᵢ and sᵢ of the current version. */
  | 'healthy'
  /** The guardian holds the version but has not received the commit. */
  | 'staged'
  /** The guardian lacks the version, or has only its statements. */
  | 'missing'
  /** The guardian claims to hold the version, but its proof is invalid. */
  | 'damaged'
  /** The guardian is not in the epoch that its peers have proven. */
  | 'stale-epoch'
  /** The guardian works, but has asked to wait, for example because of a rate limit. */
  | 'busy'
  /** The guardian had not responded when enough others had. He may be up or down: `checkUpFully` waits for him. */
  | 'slow'
  | 'unreachable'
  | 'refused';

/** The health of one backup. */
export interface BackupHealth {
  readonly backupId: string;
  readonly backupVersion: number;
  readonly label: string;
  /** The labels of its secrets. Missing if this device has not seen them. */
  readonly holds?: readonly string[];
  /** Its post-quantum protection, and whether a renewal would add it. */
  readonly postQuantum?: PostQuantumProtection;
  readonly guardians: ReadonlyMap<number, HoldingStatus>;
  /** Number of healthy guardians. */
  readonly healthy: number;
  /** True if the backup is under-replicated. A renewal repairs it if the missing guardians do not return. */
  readonly isUnderHeld: boolean;
  /** Set until a check-up finds the spare of a backup that was made `withoutSpare`. The owner must keep her own copy. */
  readonly hasNoSpare?: true;
  /** True if at least q guardians are healthy, and this version is neither replaced nor deleted. */
  readonly isRecoverable: boolean;
  /** Set if more than n − t guardians report that they lack it or hold it damaged. Unreachable ones do not count. */
  readonly isLost?: true;
  /** Set with `isLost` if this earlier version opens instead, with the secrets, words and heirs of its time. */
  readonly olderVersion?: number;
  /**
   * Set with `isLost` if a restore made the guardians forget that this device recovered the backup. Unless it is newer than their
   * files, they hold it under the former key, and this device can neither see nor stop a claim. The owner must recover it again.
   */
  readonly isRecoveryForgotten?: true;
  /** Set if a restore made the guardians forget this device's deletion, or its last change of conditions. Repeat it. */
  readonly hasForgottenChange?: true;
  /** Set if it was recovered with conditions that a thief may have changed. Show `fetchConditions`, and let the user choose. */
  readonly hasConditionsToChoose?: true;
  /** Set if what the former owner key did can keep her heirs from it until she renews it. */
  readonly areHeirsBlocked?: true;
  /** When an override of this device's key takes effect, or did, in milliseconds since 1970. Only guardians can revoke it. */
  readonly overriddenFrom?: number;
  /** The newer version that another device has committed with this owner key. The other members describe this device's version. */
  readonly replacedBy?: number;
  /** Set if a holder reports another policy than this device has. `fetchPolicy` returns the one that counts. */
  readonly hasOtherPolicy?: true;
  /** When a deletion takes effect, in milliseconds since 1970, whichever device signed it. A renewal undoes it. */
  readonly deletedFrom?: number;
  /** The deleted or replaced versions that guardians keep until they have met the owner. See `requestErasure`. */
  readonly closed?: {
    readonly count: number;
    /** When this owner key asked to erase them, in milliseconds since 1970; null if it has not. */
    readonly requestedAt: number | null;
    /** The guardians who have met her and signed. With enough, only a claim, a dispute or missing copies delay the erasure. */
    readonly signatures: number;
    readonly signaturesNeeded: number;
  };
  /** Set if this device has deleted the backup, and fewer than t guardians can still have it. */
  readonly isErased?: true;
  /** Set if the backup has a new owner. Guardians do not report its health to a former owner. */
  readonly takenOver: TakeOver | null;
  /**
   * Indexes of the guardians that say they can warn the owner by e-mail, and of those that lack a mail server or the address. A guardian
   * that did not respond or holds a different policy from this device is in neither list. Absent if only a `slow` guardian could be a sender.
   */
  readonly mail?: { readonly senders: readonly number[]; readonly nonSenders: readonly number[] };
}

/** A claim on one of the owner's backups. */
export interface ReportedClaim {
  readonly claimId: string;
  readonly backupId: string;
  /** The claimant acts as the owner (`recovery`) or as an heir (`inheritance`). */
  readonly kind: Body<'claim'>['kind'];
  /** Each reporting guardian's view of the claim, by index. */
  readonly reports: ReadonlyMap<number, CheckUpResponse['claims'][number]>;
  /** Present while no release date is known, as in `claimStatus`. The reported dates are then the earliest possible. */
  readonly awaitedGuardians?: AwaitedGuardians;
}

/** A report to guardians that the owner has died. Any later signature of the owner, such as a check-in, refutes it. */
export interface DeathReport {
  readonly backupId: string;
  /** Time at which the first guardian received it, in milliseconds since 1970. */
  readonly heardAt: number;
  /** Time at which executors and informed people are notified unless it is refuted, in milliseconds since 1970. */
  readonly answerBy: number;
  /** True if every reporting guardian has since heard from the owner. */
  readonly isAnswered: boolean;
}

/** The guardians have changed since the last enrolment or check-up. The owner need not act. */
export interface EpochTransition {
  /** The previous epoch; `to` is the current one. */
  readonly from: number;
  readonly to: number;
  /** Indexes of the departed guardians; `joined` lists the new ones. */
  readonly left: readonly number[];
  readonly joined: readonly number[];
}

/** Result of `checkUp`. */
export interface CheckUpResult {
  readonly backups: readonly BackupHealth[];
  /** The owner should veto any claim that they did not open. */
  readonly claims: readonly ReportedClaim[];
  /** Ids of her key's items that this device lacks. `fetchOwnItems` says which of them it can add. Absent if there are none. */
  readonly otherBackups?: readonly string[];
  /** A living owner should refute these with a check-in. */
  readonly deaths: readonly DeathReport[];
  /** Set if some guardians say that a claim has opened a backup, and too few responded to confirm it. She should call them now. */
  readonly mayBeOpened?: true;
  /** True if the responders intersect every approving quorum. If false, an empty `claims` proves nothing. */
  readonly isHeard: boolean;
  /** Why too few were heard, if guardians say why. Show it instead of advice about the connection. */
  readonly unheardReason?: SharedReason;
  /** Milliseconds by which the device's clock is ahead, if guardians rejected the request for it; otherwise null. */
  readonly clockAheadMs: number | null;
  /** Milliseconds by which the device's clock is ahead, if the client has corrected for it. Reported times are the guardians'. */
  readonly clockCorrectedMs?: number;
  readonly outcomes: readonly GuardianOutcome[];
  /** Null if the guardians have not changed. */
  readonly moved: EpochTransition | null;
  /** Null if there was no attended restore since the last reshare. */
  readonly attended: AttendedRestores | null;
}

/** A released claim has transferred the backup to another owner key. */
export interface TakeOver {
  /** Time at which the guardians learned of it, in milliseconds since 1970. */
  readonly at: number;
  /** Number of guardians that approved the claim. */
  readonly approvals: number;
}

/** Guardians that may have a second running instance, and the possible effect on the guess limit. */
export interface AttendedRestores {
  readonly guardians: readonly number[];
  /** Number of extra guesses that an attacker may have had; 0 if these guardians are too few to allow any. */
  readonly moreGuesses: number;
}

/** Whether guardians have said that they cannot warn the owner by mail, and none that it can. One that is offline warns nobody. */
export const lacksMailSender = (mail: BackupHealth['mail']): boolean =>
  mail?.senders.length === 0 && mail.nonSenders.length > 0;
