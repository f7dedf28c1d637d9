/** The request and results of `restoreWallet`. */
import type {
  AwaitedGuardians,
  BackupId,
  BackupSecret,
  ClosedStatus,
  FedimintWallet,
  IdentityInput,
  MergedFedimintInvite,
  SeedDoubt,
} from '@wardkeep/protocol/internal';
import type { ClaimedBackupStatus } from '../claimant/claim-status.js';
import type { OpenClaimInput } from '../claimant/open-claim.js';
import type { RecoverInput } from '../claimant/recover.js';
import type { FedimintMeta } from '../federation/fedimint-invite.js';
import type { OfferedConditions } from '../owner/choose-conditions.js';

/** Input to `restoreWallet`. Only the first call needs `invite` and `identity`. */
export interface RestoreWalletRequest
  extends
    Pick<OpenClaimInput, 'contact' | 'admissionCode'>,
    Pick<RecoverInput, 'claimId' | 'backup' | 'isOwnVersion' | 'conditions'> {
  /** This app's name, as it gives it to `protectWallet`. */
  readonly app: string;
  /** A Wardkeep invite, or Fedimint consensus meta that contains one. */
  readonly invite?: string | FedimintMeta | undefined;
  readonly identity?: IdentityInput | undefined;
  /** As typed. It is used only once the restore is `ready`, and a backup that is locked by her name needs none. */
  readonly memorable?: string | undefined;
  /** The user agrees that this app takes over `backup`, which an earlier call returned with `isOfOtherApp`. */
  readonly takesOver?: boolean | undefined;
  /**
   * Opens a new claim if the restore has `stopped`. If `backup` is the id in a `sweep-unfinished` notice, that claim is under the
   * backup's stored name, and is also opened after `dropClaim`.
   */
  readonly startsAgain?: boolean | undefined;
}

/** An opened backup. `finishRecovery` accepts it. */
export interface OpenedItem {
  readonly claimId: string;
  readonly backupId: string;
  readonly manifestId: string;
  readonly label: string;
  /** Set if the take-over or renewal failed, so that the lost device may still have its rights. Restoring again retries it. */
  readonly takeOverError?: unknown;
  /**
   * Conditions that may be a thief's, none of which was signed again. Show them, and restore this `backup` again with the `id`
   * of hers as `conditions`. If it has several versions, restore hers with `isOwnVersion` first.
   */
  readonly conditions?: readonly OfferedConditions[];
  /**
   * Set if it was not taken over, because another app may manage it. Ask the user, and then call `restoreWallet` with
   * `takesOver`, or `finishRecovery` to leave it. If she leaves it, a lost device keeps its rights until that app restores it.
   */
  readonly isOfOtherApp?: true;
}

/** A wallet that `restoreWallet` has opened. `app` and `walletNumber` are null if its backup is only a seed with notes. */
export interface RestoredWallet extends OpenedItem, Pick<FedimintWallet, 'mnemonic' | 'invites'> {
  /** One merged invite for each federation, to recover with. Save `invites`, which are as the backup has them. */
  readonly federations: readonly MergedFedimintInvite[];
  readonly app: string | null;
  readonly walletNumber: number | null;
  /** If false, this app may show a balance of zero. Tell the user which app to use. */
  readonly isSameApp: boolean;
}

/**
 * An opened backup whose seeds someone else may have chosen, and may know. Never save them as her wallet, and never receive money
 * with them. Keep them durably, apart from her wallets. Back up a new seed, move the funds there, and call `answerDoubt`. Until
 * then each restore returns it again, but only until the claim expires.
 */
export interface DoubtedBackup extends OpenedItem {
  readonly backupId: BackupId;
  /** Why it may not be hers. */
  readonly doubt: SeedDoubt;
  /** Their invites are as doubtful as their words. The new seed joins only federations that the user names or confirms. */
  readonly walletsToSweep: readonly WalletToSweep[];
  /** The secrets that are not wallets. The caller wipes them. */
  readonly secrets: readonly BackupSecret[];
}

/** A wallet to empty. It is recovered as any other, but apart from the user's own. */
export type WalletToSweep = Omit<RestoredWallet, keyof OpenedItem>;

/** A will that the lost device has deleted, in the hands of a thief or of its owner. */
export interface DeletedWill {
  readonly backupId: string;
  /** In milliseconds since 1970. */
  readonly deletedAt: number;
}

export type RestoreStep =
  | {
      readonly status: 'waiting';
      readonly approvals: number;
      readonly approvalsNeeded: number;
      /** In milliseconds since 1970; null while approvals or matches are missing. */
      readonly releasableAt: number | null;
      /** Present if no date is known, because restored guardians have yet to restart all waits. Show them instead of `releasableAt`. */
      readonly awaitedGuardians?: AwaitedGuardians;
      /** Set if it waits for the guardians' override of a stolen key to take effect. */
      readonly isDisputed?: true;
    }
  | {
      /** Call again, with `memorable` unless the backup's `unlock` is `name`. With `choose`, also give the `manifestId` that the user picks by its date as `backup`. */
      readonly status: 'ready' | 'choose';
      /** Without `backup`, the first is tried first. */
      readonly backups: readonly ClaimedBackupStatus[];
    }
  | {
      readonly status: 'stopped';
      /** `finished`: everything is restored and saved. `locked`: no guesses are left. Others are as in `claimStatus`. */
      readonly reason:
        | ClosedStatus
        | 'finished'
        | 'not-found'
        | 'locked'
        | 'damaged'
        | 'renamed'
        | 'after-release'
        | 'left-behind'
        | 'deleted';
      /**
       * Set if only a key that is reported stolen stops it. Say "disputed", and do not start again: she must ask the guardians to
       * override that key for this claim, which then takes 7 days.
       */
      readonly isDisputed?: true;
      /** With `deleted`: wills whose deletion an override has voided. Ask her about each, and call `restoreDeletedWill` if she wants it. */
      readonly deletedWills?: readonly DeletedWill[];
    };

export interface RestoredStep {
  readonly status: 'restored';
  readonly wallets: readonly RestoredWallet[];
  /** The backups whose funds must move to a new seed. Nothing of them is among `wallets` or `others`. */
  readonly doubted: readonly DoubtedBackup[];
  /** The secrets that are not wallets, or that this release cannot parse. The caller wipes them. */
  readonly others: readonly (OpenedItem & { readonly secrets: readonly BackupSecret[] })[];
  /** How many of her items still wait or need other words; null if guardians could not be asked. */
  readonly remaining: number | null;
  /** How many further backups under her name are from another device, hers or a stranger's; null like `remaining`. */
  readonly fromOtherDevices: number | null;
  /** Why the next backup did not open, such as a `WrongMemorableError`. */
  readonly error?: unknown;
}

/** Result of `restoreWallet`. The user reads the six `words` aloud to each guardian. */
export type WalletRestore = {
  readonly claimId: string;
  readonly words: readonly string[];
  /**
   * Set if her name has a backup without a sentence that too few guardians have matched to this claim. Tell her to state the
   * number or address that she enrolled to each of them. It may also be a namesake's.
   */
  readonly hasUnmatched?: true;
} & (RestoreStep | RestoredStep);
