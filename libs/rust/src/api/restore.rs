// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Opens or continues the user's claim, and returns what to show. Call it again while the status is `waiting`,
    /// also after a restart. Every other status needs the user, and `stopped` does not pass by waiting. Once the
    /// claim is ready, it opens her backups as `restore_backups` does: those that are locked by her name at once,
    /// the others with `memorable`. It takes over this app's, and another app's only with `takes_over`. A backup
    /// that may be a planter's or a thief's is returned apart, as `doubted`.
    ///
    /// It returns a wallet again until `check_wallets` is given that wallet or `finish_recovery` is called, so
    /// nothing is lost if the app dies before it has saved the mnemonic. That lasts until the claim expires, 30
    /// days after its wait.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::BackupNotFound`]: No matching backup exists under this identity.
    /// - [`ErrorCode::ClaimsFull`]: Too many claims are open. Ask a guardian for an admission code.
    /// - [`ErrorCode::IdentityDateInvalid`]: The date of birth is not a real date from 1850-01-01 on.
    /// - [`ErrorCode::IdentityMalformed`]: A name is missing, too long or has invalid characters, or a lookup id has
    ///   the wrong length.
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::InviteAltered`]: An invite code has a wrong character.
    /// - [`ErrorCode::InvitePrefix`]: The text contains no code that starts with `wk1`.
    /// - [`ErrorCode::InviteTruncated`]: The end of an invite code is missing.
    /// - [`ErrorCode::NotClaimed`]: The device has no such claim.
    /// - [`ErrorCode::PathLocked`]: The guess limit is reached.
    /// - [`ErrorCode::ScriptNotSupported`]: A name mixes scripts or has no transliteration. Enter the passport's
    ///   Latin line.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    /// - [`ErrorCode::WrongMemorable`]: The memorable information is wrong.
    pub async fn restore_wallet(&self, request: &RestoreWalletRequest) -> Result<WalletRestore, Error> {
        self.call("restoreWallet", (request,)).await
    }

    /// Resolves once it is worth calling `claim_status`, `join_status` or `restore_wallet` again: a guardian
    /// reports a change, a wait is over, or the last status is half an hour old. It asks one guardian at a time,
    /// every 5 seconds at first and once a minute later on, which costs less than 0.5 MB an hour. Abort it while
    /// the app is hidden, and fetch the status when the user returns.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::NotClaimed`]: The device has no such claim.
    pub async fn wait_for_claim_news(&self, claim_id: &str) -> Result<(), Error> {
        self.call("waitForClaimNews", (claim_id,)).await
    }

    /// Lists other ways in which the owner may have typed her name: on another Arabic-script keyboard, or with
    /// other spaces around a full stop. Each needs its own recovery claim, or a place among an heir's
    /// `other_names`.
    ///
    /// Returns identities with distinct lookup ids, the likeliest first; none for most names, and for an invalid
    /// identity.
    ///
    /// # Errors
    ///
    /// Only [those of every call](Client#errors).
    pub async fn other_spellings(&self, identity: &IdentityInput) -> Result<Vec<IdentityInput>, Error> {
        self.call_plain("otherSpellings", (identity, crate::client::now_ms(),)).await
    }
}

/// Input to `restore_wallet`. Only the first call needs `invite` and `identity`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RestoreWalletRequest {
    /// A guardian's one-time code, needed when too many claims are open.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub admission_code: Option<Secret>,
    /// This app's name, as it gives it to `protect_wallet`.
    pub app: String,
    /// A manifest id or backup id. Defaults to the newest backup of the identity that is not vetoed and needs
    /// words just if they are given, and once the claim has opened one, of the same owner key. Anyone can enrol
    /// under a name, so let the user choose if the `items` of `claim_status` were made by several keys. She must
    /// also choose among the versions that an override brings back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub backup: Option<String>,
    /// Defaults to the newest claim of this device.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim_id: Option<String>,
    /// The `id` that the user has picked from `ownership.conditions`. Conditions that a thief may have changed
    /// need it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conditions: Option<String>,
    /// Contact details, visible only to guardians.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// The person's name and date of birth, as in their identity document.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub identity: Option<IdentityInput>,
    /// A Wardkeep invite, or Fedimint consensus meta that contains one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invite: Option<Invite>,
    /// The user confirms that she made this version. Without it, a void one that replaced another is only opened.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_own_version: bool,
    /// As typed. It is used only once the restore is `ready`, and a backup that is locked by her name needs none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub memorable: Option<Secret>,
    /// Opens a new claim if the restore has `stopped`. If `backup` is the id in a `sweep-unfinished` notice, that
    /// claim is under the backup's stored name, and is also opened after `drop_claim`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub starts_again: bool,
    /// The user agrees that this app takes over `backup`, which an earlier call returned with `is_of_other_app`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub takes_over: bool,
}

/// What stops a claim if it is not the owner's veto: a key that is reported stolen, or a change after her
/// certified death. Say "disputed", and keep the claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct Dispute {
    /// When the claim goes on, in milliseconds since 1970. If `None`, the claimant must ask the guardians to
    /// override the stolen key for this claim, which then takes 7 days, or 90 for heirs.
    pub ends_at: Option<u64>,
}

/// `releasable`: enough guardians would release it now. `released`: the same, and this claim has opened it
/// before. `expired`: the claim has ended for it. `unknown`: it depends on guardians who did not respond, or
/// cannot act at present.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum ReleaseStatus {
    /// The claim has ended for it.
    Expired,
    /// It can be opened now.
    Releasable,
    /// Guardians have released it to this claim.
    Released,
    /// It depends on guardians who did not respond, or cannot act at present.
    Unknown,
    /// The owner has vetoed the claim, or it is disputed.
    Vetoed,
    /// A delay or another condition remains.
    Waiting,
}

/// What a claimant needs besides the guardians' approval.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum Unlock {
    /// The owner's memorable information.
    Memorable,
    /// Nothing, but guardians must match the backup to the claim.
    Name,
    /// The phrase for heirs.
    Phrase,
    /// Nothing.
    Quorum,
}

/// A backup under the claimed identity. Its date helps the claimant tell their own backup from a planted one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct ClaimedBackupStatus {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Counts from 1, and rises with each update or renewal.
    pub backup_version: u64,
    /// Set if the owner has since dropped this version's sentence. A claim opened from then on needs none.
    /// Milliseconds since 1970.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim_again_at: Option<u64>,
    /// Milliseconds since 1970.
    pub committed_at: u64,
    /// When the owner key deleted it. A take-over cancels the deletion, so ask the user before opening it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub deleted_at: Option<u64>,
    /// Ordinal of the device that made this version, starting at 1 for the oldest version's device.
    pub device: u64,
    /// Set if it is `vetoed` although the owner is not known to have vetoed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dispute: Option<Dispute>,
    /// Set if someone else may have chosen its seeds. Adopt none of them: lead the user to move their funds to a
    /// new seed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub doubt: Option<SeedDoubt>,
    /// How often the memorable information may still be tried.
    pub guesses_left: u64,
    /// Set if it replaced a version from before the phone was lost. Tell the user that guardians can bring that
    /// one back.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_earlier: bool,
    /// Set if an override covers that deletion. A thief may have signed it, or the owner herself.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_deletion_void: bool,
    /// True if `recover` picks this backup by default, given words only if it needs them. False for all versions
    /// if only the owner can choose.
    pub is_meant: bool,
    /// Set if the guardians lost a newer version. This one opens with the words of its own time, and may lack
    /// later secrets.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_older: bool,
    /// Set if an override covers it, so that a thief may have made it. Tell the user, and let her choose.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_void: bool,
    /// Identifies one version of the backup.
    pub manifest_id: String,
    /// Time from which enough guardians may release it, in milliseconds since 1970.
    pub releasable_at: Option<u64>,
    /// Whether the claim can open it.
    pub status: ReleaseStatus,
    /// The unlock method of the claimed path; `name` and `quorum` need no input. `None` if the backup lacks that
    /// path.
    pub unlock: Option<Unlock>,
}

/// A will that the lost device has deleted, in the hands of a thief or of its owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct DeletedWill {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// In milliseconds since 1970.
    pub deleted_at: u64,
}

/// Why a restore cannot go on.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum StopReason {
    /// The backup was saved after a release to this claim, and needs a new claim.
    AfterRelease,
    /// The guardians' record of the backup is damaged.
    Damaged,
    /// The owner key has deleted the backup or will.
    Deleted,
    /// The time to open the backup is over. It needs a new claim.
    Expired,
    /// Everything is restored and saved.
    Finished,
    /// A reshare did not transfer the backup.
    LeftBehind,
    /// No guesses are left.
    Locked,
    /// Guardians have no backup under this name and date of birth. Try `other_spellings`.
    NotFound,
    /// The guardians rejected the claim.
    Rejected,
    /// The owner key has moved the backup to another name.
    Renamed,
    /// The owner's device has vetoed the claim.
    Vetoed,
    /// The claimant withdrew the claim.
    Withdrawn,
}

/// One secret of the owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct BackupSecret {
    /// The secret itself.
    pub bytes: SecretBytes,
    /// A machine-readable type, such as "bip39", "vault-share", "nsec", "file" or "will".
    pub kind: String,
    /// A display name, such as "hardware wallet".
    pub label: String,
}

/// A wallet to empty. It is recovered as any other, but apart from the user's own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct WalletToSweep {
    /// The app that made the backup.
    pub app: Option<String>,
    /// One merged invite for each federation, to recover with. Save `invites`, which are as the backup has them.
    pub federations: Vec<MergedFedimintInvite>,
    /// The `fed1…` or `fedimint…` invite of every federation that the wallet has joined.
    pub invites: Vec<Secret>,
    /// If false, this app may show a balance of zero. Tell the user which app to use.
    pub is_same_app: bool,
    /// English BIP-39 words, separated by spaces.
    pub mnemonic: Secret,
    /// The `wallet-number` of Fedimint's derivation path.
    pub wallet_number: Option<u64>,
}

/// An opened backup whose seeds someone else may have chosen, and may know. Never save them as her wallet, and
/// never receive money with them. Keep them durably, apart from her wallets. Back up a new seed, move the
/// funds there, and call `answer_doubt`. Until then each restore returns it again, but only until the claim
/// expires.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct DoubtedBackup {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Identifies the claim.
    pub claim_id: String,
    /// Conditions that may be a thief's, none of which was signed again. Show them, and restore this `backup`
    /// again with the `id` of hers as `conditions`. If it has several versions, restore hers with `is_own_version`
    /// first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conditions: Option<Vec<OfferedConditions>>,
    /// Why it may not be hers.
    pub doubt: SeedDoubt,
    /// Set if it was not taken over, because another app may manage it. Ask the user, and then call
    /// `restore_wallet` with `takes_over`, or `finish_recovery` to leave it. If she leaves it, a lost device keeps
    /// its rights until that app restores it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_of_other_app: bool,
    /// The user's name for the backup.
    pub label: String,
    /// Identifies one version of the backup.
    pub manifest_id: String,
    /// The secrets that are not wallets. The caller wipes them.
    pub secrets: Vec<BackupSecret>,
    /// Set if the take-over or renewal failed, so that the lost device may still have its rights. Restoring again
    /// retries it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub take_over_error: Option<Error>,
    /// Their invites are as doubtful as their words. The new seed joins only federations that the user names or
    /// confirms.
    pub wallets_to_sweep: Vec<WalletToSweep>,
}

/// What an opened backup holds besides Fedimint wallets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct OtherItem {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Identifies the claim.
    pub claim_id: String,
    /// Conditions that may be a thief's, none of which was signed again. Show them, and restore this `backup`
    /// again with the `id` of hers as `conditions`. If it has several versions, restore hers with `is_own_version`
    /// first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conditions: Option<Vec<OfferedConditions>>,
    /// Set if it was not taken over, because another app may manage it. Ask the user, and then call
    /// `restore_wallet` with `takes_over`, or `finish_recovery` to leave it. If she leaves it, a lost device keeps
    /// its rights until that app restores it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_of_other_app: bool,
    /// The user's name for the backup.
    pub label: String,
    /// Identifies one version of the backup.
    pub manifest_id: String,
    /// Show them, or let the user save them.
    pub secrets: Vec<BackupSecret>,
    /// Set if the take-over or renewal failed, so that the lost device may still have its rights. Restoring again
    /// retries it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub take_over_error: Option<Error>,
}

/// A wallet that `restore_wallet` has opened. `app` and `wallet_number` are `None` if its backup is only a
/// seed with notes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct RestoredWallet {
    /// The app that made the backup.
    pub app: Option<String>,
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Identifies the claim.
    pub claim_id: String,
    /// Conditions that may be a thief's, none of which was signed again. Show them, and restore this `backup`
    /// again with the `id` of hers as `conditions`. If it has several versions, restore hers with `is_own_version`
    /// first.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub conditions: Option<Vec<OfferedConditions>>,
    /// One merged invite for each federation, to recover with. Save `invites`, which are as the backup has them.
    pub federations: Vec<MergedFedimintInvite>,
    /// The `fed1…` or `fedimint…` invite of every federation that the wallet has joined.
    pub invites: Vec<Secret>,
    /// Set if it was not taken over, because another app may manage it. Ask the user, and then call
    /// `restore_wallet` with `takes_over`, or `finish_recovery` to leave it. If she leaves it, a lost device keeps
    /// its rights until that app restores it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_of_other_app: bool,
    /// If false, this app may show a balance of zero. Tell the user which app to use.
    pub is_same_app: bool,
    /// The user's name for the backup.
    pub label: String,
    /// Identifies one version of the backup.
    pub manifest_id: String,
    /// English BIP-39 words, separated by spaces.
    pub mnemonic: Secret,
    /// Set if the take-over or renewal failed, so that the lost device may still have its rights. Restoring again
    /// retries it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub take_over_error: Option<Error>,
    /// The `wallet-number` of Fedimint's derivation path. Another one opens another wallet.
    pub wallet_number: Option<u64>,
}

/// Result of `restore_wallet`. The user reads the six `words` aloud to each guardian.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(tag = "status", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum WalletRestore {
    /// Call again, with `memorable` unless the backup's `unlock` is `name`. With `choose`, also give the
    /// `manifest_id` that the user picks by its date as `backup`.
    #[non_exhaustive]
    Choose {
        /// Without `backup`, the first is tried first.
        backups: Vec<ClaimedBackupStatus>,
        /// Identifies the claim.
        claim_id: String,
        /// Set if her name has a backup without a sentence that too few guardians have matched to this claim. Tell her
        /// to state the number or address that she enrolled to each of them. It may also be a namesake's.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        has_unmatched: bool,
        /// The six words that the claimant reads to each guardian.
        words: Vec<String>,
    },
    /// Call again, with `memorable` unless the backup's `unlock` is `name`. With `choose`, also give the
    /// `manifest_id` that the user picks by its date as `backup`.
    #[non_exhaustive]
    Ready {
        /// Without `backup`, the first is tried first.
        backups: Vec<ClaimedBackupStatus>,
        /// Identifies the claim.
        claim_id: String,
        /// Set if her name has a backup without a sentence that too few guardians have matched to this claim. Tell her
        /// to state the number or address that she enrolled to each of them. It may also be a namesake's.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        has_unmatched: bool,
        /// The six words that the claimant reads to each guardian.
        words: Vec<String>,
    },
    /// A backup is open. Save the `wallets`.
    #[non_exhaustive]
    Restored {
        /// Identifies the claim.
        claim_id: String,
        /// The backups whose funds must move to a new seed. Nothing of them is among `wallets` or `others`.
        doubted: Vec<DoubtedBackup>,
        /// Why the next backup did not open, such as a `WrongMemorableError`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        error: Option<Error>,
        /// How many further backups under her name are from another device, hers or a stranger's; `None` like
        /// `remaining`.
        from_other_devices: Option<u64>,
        /// Set if her name has a backup without a sentence that too few guardians have matched to this claim. Tell her
        /// to state the number or address that she enrolled to each of them. It may also be a namesake's.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        has_unmatched: bool,
        /// The secrets that are not wallets, or that this release cannot parse. The caller wipes them.
        others: Vec<OtherItem>,
        /// How many of her items still wait or need other words; `None` if guardians could not be asked.
        remaining: Option<u64>,
        /// Save each, then recover its federations.
        wallets: Vec<RestoredWallet>,
        /// The six words that the claimant reads to each guardian.
        words: Vec<String>,
    },
    /// Waiting will not help. Show the `reason`; only the user may ask for `starts_again`.
    #[non_exhaustive]
    Stopped {
        /// Identifies the claim.
        claim_id: String,
        /// With `deleted`: wills whose deletion an override has voided. Ask her about each, and call
        /// `restore_deleted_will` if she wants it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        deleted_wills: Option<Vec<DeletedWill>>,
        /// Set if her name has a backup without a sentence that too few guardians have matched to this claim. Tell her
        /// to state the number or address that she enrolled to each of them. It may also be a namesake's.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        has_unmatched: bool,
        /// Set if only a key that is reported stolen stops it. Say "disputed", and do not start again: she must ask
        /// the guardians to override that key for this claim, which then takes 7 days.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_disputed: bool,
        /// `finished`: everything is restored and saved. `locked`: no guesses are left. Others are as in
        /// `claim_status`.
        reason: StopReason,
        /// The six words that the claimant reads to each guardian.
        words: Vec<String>,
    },
    /// Guardians have yet to approve, or a delay runs. Show the `words`, and call again later.
    #[non_exhaustive]
    Waiting {
        /// How many guardians have approved the claim.
        approvals: u64,
        /// How many approvals it takes.
        approvals_needed: u64,
        /// Present if no date is known, because restored guardians have yet to restart all waits. Show them instead of
        /// `releasable_at`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        awaited_guardians: Option<AwaitedGuardians>,
        /// Identifies the claim.
        claim_id: String,
        /// Set if her name has a backup without a sentence that too few guardians have matched to this claim. Tell her
        /// to state the number or address that she enrolled to each of them. It may also be a namesake's.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        has_unmatched: bool,
        /// Set if it waits for the guardians' override of a stolen key to take effect.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_disputed: bool,
        /// In milliseconds since 1970; `None` while approvals or matches are missing.
        releasable_at: Option<u64>,
        /// The six words that the claimant reads to each guardian.
        words: Vec<String>,
    },
}
