/** The request and result of `protectWallet`. */
import type { BackupId, FederationId, FedimintWallet, IdentityInput } from '@wardkeep/protocol/internal';
import type { FedimintMeta } from '../federation/fedimint-invite.js';
import type { EnrolRequest } from '../owner/enrol.js';

type Settings = Pick<
  EnrolRequest,
  'label' | 'mail' | 'language' | 'policy' | 'plan' | 'inheritance' | 'minReceipts' | 'withoutSpare'
>;

/** Input to `protectWallet`. Only a first backup uses `invite`, `label`, `mail`, `language`, `policy`, `plan` and `inheritance`. */
export interface ProtectWalletRequest extends Settings {
  /** With invites for every federation that it has joined, and for every guardian that it can name. */
  readonly wallet: FedimintWallet;
  /** The sentence that locks the backup, as typed. A first backup needs it or `lock`. */
  readonly memorable?: string | undefined;
  /**
   * Locks a first backup by her name, so that she has nothing to remember and `checkWallets` keeps it current. Enough dishonest
   * or deceived guardians can open it. It needs `contact` or `mail`, and `consent` unless `fetchGuardianWarning` has none.
   */
  readonly lock?: 'name' | undefined;
  /**
   * Her phone number as she types it, or her mail address. Guardians warn her there, and she states it when she claims a
   * backup that is locked by her name. A later call that gives another needs `changesContact`.
   */
  readonly contact?: string | undefined;
  /**
   * The user has just asked to replace her number or address with `contact`, in all her backups on this device. That is a sign
   * of life, so never set it in a call that she has not asked for.
   */
  readonly changesContact?: boolean | undefined;
  /** Two letters such as `KE`, for a number without its country code. Defaults to the country of the guardians' numbers, if they share one. */
  readonly country?: string | undefined;
  /**
   * Says that this app generated the mnemonic on this device, and that it has served no federation but the one in `wallet`,
   * whose consensus meta is `invite`. Never set it for words that were restored, imported or backed up with a sentence.
   */
  readonly isNewSeed?: boolean | undefined;
  /** From the `fetchGuardianWarning` to which the user has just agreed. */
  readonly consent?: string | undefined;
  /** A Wardkeep invite, or Fedimint consensus meta that contains one. */
  readonly invite?: string | FedimintMeta | undefined;
  /** As written in the owner's identity document. The device remembers it for updates. */
  readonly identity?: IdentityInput | undefined;
  /** The phrase for heirs, if the backup has one. The device does not store it, so an update needs it again. */
  readonly phrase?: string | undefined;
  /** The backup's secrets besides the wallet. The device does not store them, so an update needs them again. */
  readonly otherSecrets?: EnrolRequest['secrets'] | undefined;
  /**
   * Enrols anew if this backup of the wallet is taken over, deleted or lost. First tell the user that the old backup keeps its
   * heirs, and to move her funds unless she did that herself. The new one gets the same guardians, name, recovery conditions and
   * warning address unless the request has others, but no heirs or other secrets unless it gives them again.
   */
  readonly insteadOf?: string | undefined;
  /**
   * The user agrees to a new backup under a new owner key if guardians refuse this device's key with `OWNER_KEY_OVERRIDDEN`. First
   * tell her that the key is a separate owner. An earlier backup of the wallet is treated as with `insteadOf`.
   */
  readonly mayMakeNewKey?: boolean | undefined;
  /** The user agrees that the backup loses the federations, API secrets and guardians that `wallet` lacks. */
  readonly mayDropInvites?: boolean | undefined;
}

/** Result of `protectWallet`. */
export interface ProtectedWallet {
  readonly status: 'enrolled' | 'updated' | 'unchanged';
  /** The Wardkeep federation, not a Fedimint one. */
  readonly federationId: FederationId;
  readonly backupId: BackupId;
  readonly backupVersion: number;
  /** Set until a check-up finds the spare of a backup that was made `withoutSpare`. The owner must keep her own copy. */
  readonly hasNoSpare?: true;
}
