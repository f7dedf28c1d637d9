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
  /** As typed. Without it, the call only finishes an interrupted one. */
  readonly memorable?: string | undefined;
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
