// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Records the owner's answer about a backup that `recover` returned with a `doubt`. Enrol her new seed with
    /// `enrol` first: it needs no invite. The call can be repeated, and stands for `finish_recovery`.
    ///
    /// Returns whether this device has enrolled a new backup for her. If not, tell her that her new wallet is not
    /// protected here.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::NotEnrolled`]: The device has no such backup, owner key or pending enrolment.
    pub async fn answer_doubt(&self, backup_id: &str, answer: &DoubtAnswer) -> Result<bool, Error> {
        self.call("answerDoubt", (backup_id, answer,)).await
    }

    /// Takes over a `ready` will whose deletion an override has voided. That cancels the deletion, so its heirs
    /// can inherit it again: ask the user first.
    ///
    /// Returns all wills under the claim, with their status afterwards.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::BackupNotFound`]: No matching backup exists under this identity.
    /// - [`ErrorCode::NotClaimed`]: The device has no such claim.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    /// - [`ErrorCode::WillNotReady`]: The claim cannot take over this will now. A claim query gives the reason.
    pub async fn restore_deleted_will(&self, input: &RestoreDeletedWillInput) -> Result<Vec<ClaimedWill>, Error> {
        self.call("restoreDeletedWill", (input,)).await
    }

    /// Call this once the user has saved the recovered secrets. It erases the blinds of all guesses, with which a
    /// thief of the device could test memorable information offline.
    ///
    /// It also erases the claim's session keys, if q guardians confirm that the claim has no other backup to open,
    /// and all that it opened are saved and rotated. If a will still waits or a guardian is off, a later
    /// `check_up` erases them. They stay for as long as the claim can bring back an item that was deleted before
    /// it. An inheritance claim is left as it is.
    ///
    /// Returns whether the session keys are erased; `drop_claim` erases them in any case.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::NotClaimed`]: The device has no such claim.
    pub async fn finish_recovery(&self, input: &FinishRecoveryInput) -> Result<bool, Error> {
        self.call("finishRecovery", (input,)).await
    }

    /// Withdraws a claim permanently, without spending a guess. Once q guardians accept, the device deletes the
    /// claim and its keys. Until then it keeps the claim, and a retry resends the same statement.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::NotClaimed`]: The device has no such claim.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn withdraw_claim(&self, claim_id: Option<&str>) -> Result<ClaimWithdrawn, Error> {
        self.call("withdrawClaim", (claim_id,)).await
    }

    /// Deletes an opened or joined claim and its keys from this device. Guardians are not notified and let the
    /// claim expire; `withdraw_claim` closes it. A new owner key that guardians may have accepted stays on the
    /// device, and so does a pending withdrawal.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::NotClaimed`]: The device has no such claim.
    pub async fn drop_claim(&self, claim_id: &str) -> Result<(), Error> {
        self.call("dropClaim", (claim_id,)).await
    }
}

/// The owner's answer about a doubted backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum DoubtAnswer {
    /// Its funds are in a new wallet, so the backup is closed.
    Moved,
    /// It is someone else's, and stays open to them.
    NotMine,
}

/// Input to `restore_deleted_will`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct RestoreDeletedWillInput {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Defaults to the newest claim of this device.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim_id: Option<String>,
}

/// How far a recovery is from taking over a will.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum ClaimedWillStatus {
    /// The former key has deleted it.
    Deleted,
    /// It needs a new claim.
    Expired,
    /// It asks for more approvals.
    NeedsApprovals,
    /// The claim must first take over a backup of the same owner key.
    NeedsBackup,
    /// Guardians must meet her again and match it.
    NeedsMeeting,
    /// It can be taken over.
    Ready,
    /// This device owns it.
    TakenOver,
    /// Not every guardian has upgraded.
    Unsupported,
    /// The former key has vetoed the claim.
    Vetoed,
    /// Its wait ends at `ready_at`.
    Waiting,
}

/// An item that only heirs can open. A recovery takes it over unopened. Times are milliseconds since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct ClaimedWill {
    /// How many approvals it takes.
    pub approvals_needed: u64,
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// When its newest version was saved.
    pub committed_at: u64,
    /// Set if it is `vetoed` only by a key that is reported stolen.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dispute: Option<Dispute>,
    /// Its newest version.
    pub manifest_id: String,
    /// When its wait ends; `None` if that is not known.
    pub ready_at: Option<u64>,
    /// `needs-backup`: its wait starts once this claim has taken over a backup of the same owner key.
    ///
    /// `needs-meeting`: no backup proves it hers, so guardians must meet her again and match it. It may be a
    /// stranger's.
    ///
    /// `needs-approvals`: it asks for `approvals_needed` approvals.
    ///
    /// `waiting`, until `ready_at`; then `ready`, and `taken-over`.
    ///
    /// `vetoed`, `deleted`: by the former key. Either stands unless guardians override that key.
    ///
    /// `expired`: it needs a new claim.
    ///
    /// `unsupported`: guardians cannot move it until someone upgrades, or report a stage that this client does not
    /// know.
    pub status: ClaimedWillStatus,
    /// When the former key deleted it, if an override has voided that. The deletion may still be her own, so the
    /// will stays `ready` until she asks for `restore_deleted_will`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub void_deleted_at: Option<u64>,
}

/// Input to `finish_recovery`. The backup's ids are those that `recover` returned.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FinishRecoveryInput {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Defaults to the newest claim of this device.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub claim_id: Option<String>,
    /// Identifies one version of the backup.
    pub manifest_id: String,
}

/// Result of `withdraw_claim`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct ClaimWithdrawn {
    /// Identifies the claim.
    pub claim_id: String,
    /// Guardians that were offline get the withdrawal by replication.
    pub guardians: Vec<GuardianOutcome>,
}
