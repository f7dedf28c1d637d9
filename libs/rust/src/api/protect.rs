// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Backs up a Fedimint wallet. Call it whenever the wallet has joined a federation, and again after a failure.
    /// If it succeeds, guardians have confirmed that they hold this wallet for this device, and any `memorable`
    /// that was given opens it.
    ///
    /// The first call enrols, with `lock: 'name'` or with memorable information, which the user types twice. Later
    /// calls update that backup with the same lock, guardians, conditions and heirs. They rehearse any memorable
    /// information, which mails her. Without `consent`, an update by name is signed as unattended, and is no sign
    /// of life. Another mnemonic, app or wallet number gets a backup of its own.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::BackupDeleted`]: Guardians report that the backup is deleted, perhaps by another device. A
    ///   renewal undoes that.
    /// - [`ErrorCode::BackupNotFound`]: No matching backup exists under this identity.
    /// - [`ErrorCode::ChangeNotConfirmed`]: A change would replace, drop or loosen something, and the owner has not
    ///   agreed to these differences.
    /// - [`ErrorCode::ClaimOpen`]: A claim is open under the owner's name. Ask her, veto it or confirm that it is
    ///   hers, and repeat the call.
    /// - [`ErrorCode::ConditionsUnconfirmed`]: A thief may have set the conditions of a recovered backup or will.
    ///   Choose your own conditions, or your own version.
    /// - [`ErrorCode::FedimintWalletInvalid`]: A Fedimint wallet's mnemonic, invite, app or wallet number is
    ///   invalid, or its text is malformed.
    /// - [`ErrorCode::GroundMissing`]: A backup that is locked by a name needs a phone number with its country code,
    ///   a mail address, a slip or a saved kit.
    /// - [`ErrorCode::GuardiansUnconfirmed`]: The guardians could take money that the user has not agreed to trust
    ///   them with. Show `fetch_guardian_warning`.
    /// - [`ErrorCode::IdentityDateInvalid`]: The date of birth is not a real date from 1850-01-01 on.
    /// - [`ErrorCode::IdentityMalformed`]: A name is missing, too long or has invalid characters, or a lookup id has
    ///   the wrong length.
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::InvitesDropped`]: The backup may hold a Fedimint federation, API secret or guardians that the
    ///   wallet lacks.
    /// - [`ErrorCode::InviteAltered`]: An invite code has a wrong character.
    /// - [`ErrorCode::InviteExpired`]: The invite has expired.
    /// - [`ErrorCode::InviteHeld`]: Unfinished enrolments hold the invite's last uses. They lose them after five
    ///   minutes, while all guardians are online.
    /// - [`ErrorCode::InviteOtherName`]: The slip names another person, or the owner key needs a slip for this name.
    /// - [`ErrorCode::InvitePrefix`]: The text contains no code that starts with `wk1`.
    /// - [`ErrorCode::InviteRevoked`]: The invite was revoked.
    /// - [`ErrorCode::InviteTruncated`]: The end of an invite code is missing.
    /// - [`ErrorCode::InviteUsedUp`]: The invite has no uses left.
    /// - [`ErrorCode::MemorableMissing`]: The backup needs memorable information or the heirs' phrase.
    /// - [`ErrorCode::MemorableUnconfirmed`]: Rehearsals are used up or unsupported, so nothing was changed. Renew
    ///   the backup with `renew`.
    /// - [`ErrorCode::OwnerKeyOverridden`]: The guardians have revoked this owner key for the backup.
    /// - [`ErrorCode::OwnerKeyReplaced`]: Another owner key now controls the backup.
    /// - [`ErrorCode::PhraseUnconfirmed`]: The backup has a phrase for heirs, and the same phrase was not given.
    /// - [`ErrorCode::ScriptNotSupported`]: A name mixes scripts or has no transliteration. Enter the passport's
    ///   Latin line.
    /// - [`ErrorCode::SeedDoubted`]: Someone else may have chosen this backup's seeds. Open it only to move its
    ///   funds, and enrol the new seed as a new backup.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    /// - [`ErrorCode::UpdatePutOff`]: An unattended update was not made, because of a claim, a death notice or a
    ///   wallet's recent update. Try again later.
    /// - [`ErrorCode::WrongMemorable`]: The memorable information is wrong.
    pub async fn protect_wallet(&self, request: &ProtectWalletRequest) -> Result<ProtectedWallet, Error> {
        self.call("protectWallet", (request,)).await
    }

    /// Says whether the user must be asked before `protect_wallet` takes this request. That concerns only backups
    /// that are locked by her name. Call it before the first backup, and **before the wallet joins another
    /// federation**, with that federation's invites added: the guardians already hold the seed, so they can take
    /// any money that it receives there. It stores nothing, and makes no request for a wallet that has a backup.
    ///
    /// If she declines a first backup, offer one with a sentence. If she declines a federation, do not join it
    /// with this seed.
    ///
    /// Returns `None` if there is nothing to ask.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::FedimintWalletInvalid`]: A Fedimint wallet's mnemonic, invite, app or wallet number is
    ///   invalid, or its text is malformed.
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    pub async fn fetch_guardian_warning(&self, request: &ProtectWalletRequest) -> Result<Option<GuardianWarning>, Error> {
        self.call("fetchGuardianWarning", (request,)).await
    }

    /// Whether to offer `without_spare` when a new backup fails with `TOO_FEW_GUARDIANS`: as many guardians
    /// respond as a recovery needs. False if that many always include a spare. It is advice only.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::NotJoined`]: The device has not joined that federation, or the federation is ambiguous.
    pub async fn can_enrol_without_spare(&self, federation_id: Option<&str>) -> Result<bool, Error> {
        self.call("canEnrolWithoutSpare", (federation_id,)).await
    }
}

/// A document that heirs must show, besides proof of the death and of their identity.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum Paper {
    /// Proof that they inherit or manage the estate.
    Appointment,
    /// An order of a court.
    CourtOrder,
    /// Another document.
    Other,
}

/// The owner's conditions for a release to her heirs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct InheritancePolicy {
    /// Number of approvals required. Defaults to the federation's threshold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub approvals: Option<u64>,
    /// The people who may claim. If the list is empty, anyone with the phrase may, unless the policy
    /// `names_nobody`.
    pub executors: Vec<PolicyExecutor>,
    /// The owner has removed every heir, so only a stand-in may claim. `executors` is then empty.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub names_nobody: bool,
    /// Nothing is released before this time.
    pub not_before: Option<u64>,
    /// Documents required in addition to proof of death and identity.
    pub papers: Vec<Paper>,
    /// Required time without any signature by the owner; 0 for none.
    pub silence_seconds: u64,
    /// Whether a person appointed by a court or register may replace a named executor.
    pub stand_in: bool,
    /// Number of executors who must take part in the claim.
    pub together: u64,
    /// Time between certificate and release. Defaults to the federation's waiting period.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub waiting_seconds: Option<u64>,
}

impl Default for InheritancePolicy {
    fn default() -> Self {
        Self {
            approvals: None,
            executors: vec![],
            names_nobody: false,
            not_before: None,
            papers: vec![],
            silence_seconds: 0,
            stand_in: true,
            together: 1,
            waiting_seconds: None,
        }
    }
}

/// The unlock method and release conditions for heirs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct InheritanceToEnrol {
    /// The executor phrase; `None` if the guardians' approval alone opens the backup.
    pub phrase: Option<Secret>,
    /// Release conditions. Its executors come from `name_executors`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub policy: Option<InheritancePolicy>,
}

/// What locks a backup in place of memorable information.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum Lock {
    /// The owner's name and date of birth.
    Name,
}

/// A secret to include in a backup.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SecretToEnrol {
    /// The secret itself.
    pub bytes: SecretBytes,
    /// Name of the file that the secret was read from, which identifies an encrypted vault share.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file_name: Option<String>,
    /// A machine-readable type, such as "bip39", "vault-share", "nsec", "file" or "will".
    pub kind: String,
    /// A display name, such as "hardware wallet".
    pub label: String,
    /// Password of an encrypted vault share, used only to identify it. It is not stored; the file stays encrypted.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub password: Option<Secret>,
}

/// The owner's conditions for her own recovery. A missing one is the federation's.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RecoveryPolicy {
    /// Number of approvals required.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub approvals: Option<u64>,
    /// Time between certificate and release.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub delay_seconds: Option<u64>,
    /// If present, heirs may not use the recovery path. By default they may when the backup has no inheritance
    /// path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub heirs: Option<bool>,
}

/// Input to `protect_wallet`. Only a first backup uses `invite`, `label`, `mail`, `language`, `policy`, `plan`
/// and `inheritance`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ProtectWalletRequest {
    /// The user has just asked to replace her number or address with `contact`, in all her backups on this device.
    /// That is a sign of life, so never set it in a call that she has not asked for.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub changes_contact: bool,
    /// From the `fetch_guardian_warning` to which the user has just agreed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consent: Option<Secret>,
    /// Her phone number as she types it, or her mail address. Guardians warn her there, and she states it when she
    /// claims a backup that is locked by her name. A later call that gives another needs `changes_contact`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// Two letters such as `KE`, for a number without its country code. Defaults to the country of the guardians'
    /// numbers, if they share one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub country: Option<String>,
    /// As written in the owner's identity document. The device remembers it for updates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identity: Option<IdentityInput>,
    /// The inheritance path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inheritance: Option<InheritanceToEnrol>,
    /// Enrols anew if this backup of the wallet is taken over, deleted or lost. First tell the user that the old
    /// backup keeps its heirs, and to move her funds unless she did that herself. The new one gets the same
    /// guardians, name, recovery conditions and warning address unless the request has others, but no heirs or
    /// other secrets unless it gives them again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub instead_of: Option<String>,
    /// A Wardkeep invite, or Fedimint consensus meta that contains one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invite: Option<Invite>,
    /// Says that this app generated the mnemonic on this device, and that it has served no federation but the one
    /// in `wallet`, whose consensus meta is `invite`. Never set it for words that were restored, imported or
    /// backed up with a sentence.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_new_seed: bool,
    /// The user's name for the backup. Defaults to the label of the first secret.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// The language of warnings, ISO 639-1. Defaults to the previous one, or English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Locks a first backup by her name, so that she has nothing to remember and `check_wallets` keeps it current.
    /// Enough dishonest or deceived guardians can open it. It needs `contact` or `mail`, and `consent` unless
    /// `fetch_guardian_warning` has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub lock: Option<Lock>,
    /// The address at which guardians warn the owner of a claim. It overrides the one in `contact`, `plan` or the
    /// previous version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<String>,
    /// The user agrees that the backup loses the federations, API secrets and guardians that `wallet` lacks.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub may_drop_invites: bool,
    /// The user agrees to a new backup under a new owner key if guardians refuse this device's key with
    /// `OWNER_KEY_OVERRIDDEN`. First tell her that the key is a separate owner. An earlier backup of the wallet is
    /// treated as with `instead_of`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub may_make_new_key: bool,
    /// The sentence that locks the backup, as typed. A first backup needs it or `lock`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memorable: Option<Secret>,
    /// Receipts required to commit. Defaults to all guardians. The minimum, `fewest`, is
    /// `FederationSize.minReceipts`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub min_receipts: Option<MinReceipts>,
    /// The backup's secrets besides the wallet. The device does not store them, so an update needs them again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub other_secrets: Option<Vec<SecretToEnrol>>,
    /// The phrase for heirs, if the backup has one. The device does not store it, so an update needs it again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub phrase: Option<Secret>,
    /// Information that guardians need to handle a claim, sealed to each of them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub plan: Option<Plan>,
    /// Release conditions of the recovery path. Missing fields default to the federation's policies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub policy: Option<RecoveryPolicy>,
    /// With invites for every federation that it has joined, and for every guardian that it can name.
    pub wallet: FedimintWallet,
    /// The owner agrees to finish a new backup with only q guardians, and to keep her own copy while it
    /// `has_no_spare`. It has no effect on a renewal, or if `min_receipts` is a number.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub without_spare: bool,
}

/// What `protect_wallet` did.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum ProtectedWalletStatus {
    /// It made a new backup.
    Enrolled,
    /// The backup already held this wallet.
    Unchanged,
    /// It stored a new version of the backup.
    Updated,
}

/// Result of `protect_wallet`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct ProtectedWallet {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Counts from 1, and rises with each update or renewal.
    pub backup_version: u64,
    /// The Wardkeep federation, not a Fedimint one.
    pub federation_id: String,
    /// Set until a check-up finds the spare of a backup that was made `without_spare`. The owner must keep her own
    /// copy.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_no_spare: bool,
    /// What the call did.
    pub status: ProtectedWalletStatus,
}

/// Why guardians may hold a seed without a sentence only if the user agrees.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum WarningReason {
    /// The seed has a backup with a sentence, which would no longer protect it.
    HasSentence,
    /// The wallet has a federation whose meta is not known to name these guardians.
    OtherFederation,
    /// The seed may hold money that this wallet does not know of.
    UnknownSeed,
}

/// Name these guardians to the user, and ask whether she trusts them: “They could take all the money in this
/// wallet.”
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct GuardianWarning {
    /// Pass it to `protect_wallet` if she agrees. It covers these guardians, this wallet and its federations, in
    /// this process.
    pub consent: Secret,
    /// The Wardkeep federation, not a Fedimint one.
    pub federation_id: String,
    /// Twelve public words that the user can compare with any guardian. They are no seed, and change with a
    /// reshare.
    pub fingerprint: Vec<String>,
    /// In the order of their indexes.
    pub guardians: Vec<GuardianContact>,
    /// The federation's name.
    pub name: String,
    /// Why she must be asked.
    pub reason: WarningReason,
}
