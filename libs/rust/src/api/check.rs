// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Finishes pending work, runs a check-up, and returns what the user must be shown, most urgent first. Call it
    /// whenever the app starts or returns to the foreground: a claim may wait only days, so a check-up is always
    /// due. Do not block the app on it, because it takes a while to time out if too few guardians respond.
    ///
    /// It also updates a backup that is locked by a name, at most once a week, and never during a claim or a death
    /// notice. That is signed as unattended, and is no sign of life.
    ///
    /// Offline, it returns what the device knows and an `unchecked` notice. It signs no veto or check-in.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::StateMalformed`]: The stored or exported device state cannot be parsed.
    /// - [`ErrorCode::StateUnsupported`]: The device state was written by a newer version.
    pub async fn check_wallets(&self, wallets: &[FedimintWallet]) -> Result<Vec<WalletNotice>, Error> {
        self.call("checkWallets", (wallets,)).await
    }

    /// As `check_wallets`, but waits for every guardian until he responds or times out, which takes up to 45
    /// seconds for each request. Call it in the background after a notice `unhealthy` with `slow`, and show its
    /// notices instead.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::StateMalformed`]: The stored or exported device state cannot be parsed.
    /// - [`ErrorCode::StateUnsupported`]: The device state was written by a newer version.
    pub async fn check_wallets_fully(&self, wallets: &[FedimintWallet]) -> Result<Vec<WalletNotice>, Error> {
        self.call("checkWalletsFully", (wallets,)).await
    }
}

/// A guardian whom a claimant should call.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct AwaitedGuardian {
    /// How to reach him. It may be empty.
    pub contact: String,
    /// The guardian's number in the federation.
    pub index: i64,
    /// The name that he chose.
    pub name: String,
}

/// The guardians who must restart all waits before anyone knows a release date.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct AwaitedGuardians {
    /// In the order of their indexes.
    pub guardians: Vec<AwaitedGuardian>,
    /// How many of them are enough.
    pub needed: u64,
}

/// Who a claimant says they are.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum ClaimKind {
    /// An heir or executor, after the death of the owner.
    Inheritance,
    /// The owner, on a new device.
    Recovery,
}

/// Why a backup that is locked by a name may hold a seed that someone else chose.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum SeedDoubt {
    /// It was saved after she lost her phone. Guardians can bring back a version from before that.
    AfterLoss,
    /// Guardians matched it only on a number or an address, which a planter can enrol too.
    ContactOnly,
    /// Backups of several owner keys fit the claimant.
    SeveralKeys,
    /// An earlier recovery took it over and did not renew it, as apps do when they doubt a seed.
    Unrenewed,
}

/// What an item lacks after a change to another item of its owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum ChangeSubject {
    /// The removal of an heir.
    Heir,
    /// A new secret phrase, because a removed heir may know the present one.
    KnownPhrase,
    /// The new address for warnings.
    Mail,
    /// The new memorable information.
    Memorable,
    /// The new secret phrase for heirs.
    Phrase,
}

/// Why no mail would warn the owner of a claim.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum NoWarningReason {
    /// The backup has no mail address.
    NoAddress,
    /// No guardian that responded sends mail.
    NoSender,
}

/// Why an update that the owner has not asked for must wait.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum PutOffReason {
    /// Guardians have yet to confirm a request of the owner.
    ActPending,
    /// Someone claims the backup, or has opened it.
    Claim,
    /// The owner's death has been reported.
    DeathNotice,
    /// The wallet has updated the backup within the last 7 days.
    TooSoon,
    /// A guardian could not be reached.
    Unreachable,
}

/// What a signed act does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum ActType {
    /// Tells the guardians that the owner is alive.
    CheckIn,
    /// Opens a claim.
    Claim,
    /// Deletes a backup.
    Deletion,
    /// Asks the guardians to erase what is deleted or replaced.
    ErasureRequest,
    /// Joins another heir's claim.
    Join,
    /// Changes the conditions, the heirs or the address for warnings.
    Policy,
    /// Withdraws a claim.
    Withdraw,
}

/// Something that the user must be shown. Times are in milliseconds since 1970. Later releases may add types.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(tag = "type", rename_all = "kebab-case", rename_all_fields = "camelCase")]
pub enum WalletNotice {
    /// She has sent another signed act, which too few guardians have confirmed. It may take effect. When she asks,
    /// call `resend_act`.
    #[non_exhaustive]
    ActPending {
        /// What it does.
        act: ActType,
        /// Identifies the act.
        act_id: String,
        /// `None` if a claimant or an heir has signed it.
        backup_id: Option<String>,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// When it was signed.
        signed_at: u64,
    },
    /// It lacks her new memorable information, phrase or address, or it names a removed heir, or he may know its
    /// phrase. If she wants it so, call `keep_unchanged`.
    #[non_exhaustive]
    ChangeUnfinished {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// What the backup lacks.
        subject: ChangeSubject,
    },
    /// A thief may have changed the conditions of a restored item. Show `fetch_conditions`, then call
    /// `choose_conditions`.
    #[non_exhaustive]
    ChooseConditions {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// Another device claims the backup. Unless the user made the claim, pass this notice to `veto`.
    #[non_exhaustive]
    Claim {
        /// How many guardians have approved the claim.
        approvals: u64,
        /// Present if no date is known. Show none, and urge a veto now: the release may follow at any time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        awaited_guardians: Option<AwaitedGuardians>,
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// Identifies the claim.
        claim_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// Set if `releasable_at` moves on until a warning reaches the user. Show the least time that is left, and no
        /// date.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_date_moving: bool,
        /// Who the claimant says they are.
        kind: ClaimKind,
        /// When guardians may release the backup; `None` while that is not known.
        releasable_at: Option<u64>,
        /// The six words that the claimant reads to each guardian.
        words: Vec<String>,
    },
    /// The client corrects for it while t guardians agree on the time. Times in notices are the guardians'.
    #[non_exhaustive]
    ClockWrong {
        /// How far the device's clock is ahead; negative if it is behind.
        ahead_ms: i64,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// Someone has reported her death. `check_in` refutes it.
    #[non_exhaustive]
    DeathNotice {
        /// She must check in before this time.
        answer_by: u64,
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// Another device with the same owner key has deleted or renewed the backup.
    #[non_exhaustive]
    Deleted {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// The position of the wallet among those given to `check_wallets`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        wallet: Option<usize>,
    },
    /// A restore made the guardians forget her deletion, or her last change of conditions. She must repeat it.
    #[non_exhaustive]
    Forgotten {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// What the lost device did can keep her heirs from a restored item until she renews it.
    #[non_exhaustive]
    HeirsBlocked {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// `wallets[wallet]` is malformed, so its backup cannot be found or updated. The `message` names the field.
    #[non_exhaustive]
    Invalid {
        /// Names the malformed field.
        message: String,
        /// The position of the wallet among those given to `check_wallets`.
        wallet: usize,
    },
    /// Some guardians say that a claim has opened a backup, and too few responded to confirm it. She should call
    /// them now.
    #[non_exhaustive]
    MayBeOpened {
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// The backup was made `without_spare`, and still has none. She must keep her own copy.
    #[non_exhaustive]
    NoSpare {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// Neither a mail nor a guardian's message would warn her of a claim.
    #[non_exhaustive]
    NoWarning {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// What is missing.
        reason: NoWarningReason,
    },
    /// The backup of `wallets[wallet]` needs `protect_wallet`. It lacks `invites`; `None` if the device cannot
    /// tell which.
    #[non_exhaustive]
    Outdated {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// The invites that the backup lacks.
        invites: Option<Vec<Secret>>,
        /// Set if it needs no memorable information. Show any `fetch_guardian_warning`, and pass its `consent`.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_locked_by_name: bool,
        /// Whether the update needs the `phrase` for heirs.
        needs_phrase: bool,
        /// The position of the wallet among those given to `check_wallets`.
        wallet: usize,
    },
    /// Guardians believe that this device is stolen, and refuse its changes. If it never was, she must ask them to
    /// revoke that, and can pause a claim from its warning mail. Otherwise she imports her new device's state, or
    /// backs up with `may_make_new_key`.
    #[non_exhaustive]
    Overridden {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// Since when guardians believe that the key is in the wrong hands.
        from: u64,
    },
    /// An interrupted backup or update. Unless it `is_waiting` for guardians, it needs `protect_wallet`.
    #[non_exhaustive]
    Pending {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The error that was in the way.
        code: Option<ErrorCode>,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// Set if it needs no memorable information.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_locked_by_name: bool,
        /// Whether it only waits for guardians, so that a later `check_wallets` finishes it.
        is_waiting: bool,
    },
    /// The backup of `wallets[wallet]` is out of date, and a later `check_wallets` updates it. The earlier version
    /// still opens.
    #[non_exhaustive]
    PutOff {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// What it waits for.
        cause: PutOffReason,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// The position of the wallet among those given to `check_wallets`.
        wallet: usize,
    },
    /// Another device now owns the backup, or has opened it. Unless that was the user, she should move her funds.
    /// `released` stands until `answer_release`.
    #[non_exhaustive]
    Released {
        /// When it happened, if that is known.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<u64>,
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// The position of the wallet among those given to `check_wallets`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        wallet: Option<usize>,
    },
    /// Another device with the same owner key has deleted or renewed the backup.
    #[non_exhaustive]
    Replaced {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// The position of the wallet among those given to `check_wallets`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        wallet: Option<usize>,
    },
    /// Continue with `restore_wallet`, or end it with `withdraw_claim` or `drop_claim`.
    #[non_exhaustive]
    RestoreUnfinished {
        /// Identifies the claim.
        claim_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// Someone else may know the seeds of this restored backup. Move their funds, and call `answer_doubt`. If the
    /// app has not kept them, call `restore_wallet` with this id as `backup`, and `starts_again`. If it has a
    /// `wallet`, the app uses such a seed as its own, and must stop.
    #[non_exhaustive]
    SweepUnfinished {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// Why it may not be hers.
        doubt: SeedDoubt,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// Until when her claim returns the seeds again. Later she needs a new claim, with its meetings and its wait.
        /// Absent after `drop_claim`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        opens_until: Option<u64>,
        /// The position of the wallet among those given to `check_wallets`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        wallet: Option<usize>,
    },
    /// Another device now owns the backup, or has opened it. Unless that was the user, she should move her funds.
    /// `released` stands until `answer_release`.
    #[non_exhaustive]
    TakenOver {
        /// When it happened, if that is known.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        at: Option<u64>,
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// The position of the wallet among those given to `check_wallets`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        wallet: Option<usize>,
    },
    /// Claims and health are unknown, usually because the device is offline. Earlier notices may still hold.
    #[non_exhaustive]
    Unchecked {
        /// The error that was in the way.
        code: ErrorCode,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// Only `healthy` of the `guardians` proved that they hold their parts.
    #[non_exhaustive]
    Unhealthy {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
        /// How many guardians should hold a part.
        guardians: u64,
        /// How many proved that they do.
        healthy: u64,
        /// Set if so many guardians report its loss that the rest cannot restore it.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_lost: bool,
        /// Whether enough guardians proved it for a recovery.
        is_recoverable: bool,
        /// A restore made the guardians forget that this device recovered it. Do not call it lost: she must restore it
        /// again.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        is_recovery_forgotten: bool,
        /// With `is_lost`: this earlier version opens instead, with the secrets, words and heirs of its time.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        older_version: Option<u64>,
        /// How many of the others were only slow, and may well hold theirs. `check_wallets_fully` waits for them.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        slow: Option<u64>,
        /// The position of the wallet among those given to `check_wallets`.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        wallet: Option<usize>,
    },
    /// `wallets[wallet]` has no backup.
    #[non_exhaustive]
    Unprotected {
        /// The position of the wallet among those given to `check_wallets`.
        wallet: usize,
    },
    /// Her veto was sent, but too few guardians have confirmed it. The claim may go on, so she should call them.
    #[non_exhaustive]
    VetoPending {
        /// Identifies the backup or will, in all its versions.
        backup_id: String,
        /// Identifies the claim.
        claim_id: String,
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
    /// The guardians are closing their federation, so she needs a backup elsewhere.
    #[non_exhaustive]
    WindingDown {
        /// The Wardkeep federation, not a Fedimint one.
        federation_id: String,
    },
}
