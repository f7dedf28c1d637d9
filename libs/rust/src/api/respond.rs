// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Tells the guardians that the owner is alive. Succeeds once q guardians accept. It never stops a claim,
    /// since an heir may be holding the device. While a claim of her death is open it sends nothing, and throws
    /// ClaimOpenError.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::ClaimOpen`]: A claim is open under the owner's name. Ask her, veto it or confirm that it is
    ///   hers, and repeat the call.
    /// - [`ErrorCode::NotEnrolled`]: The device has no such backup, owner key or pending enrolment.
    /// - [`ErrorCode::NotJoined`]: The device has not joined that federation, or the federation is ambiguous.
    /// - [`ErrorCode::OwnerKeyReplaced`]: Another owner key now controls the backup.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn check_in(&self, backup_id: &str, federation_id: Option<&str>) -> Result<CheckInResult, Error> {
        self.call("checkIn", (backup_id, federation_id,)).await
    }

    /// Stops a claim on all of this owner's backups, also after it has opened one. Succeeds once q guardians
    /// accept; the rest are then too few to issue tickets. Send one for each listed backup, because a device can
    /// hold unrelated keys.
    ///
    /// The veto is always sent, even to nodes that this device does not believe. Unless guardians confirm or
    /// refuse it, it stays pending, and every check-up sends it again.
    ///
    /// Returns each guardian's outcome; those that were offline get the veto by replication. With `is_void`, the
    /// claim is not stopped.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::FederationSplit`]: The federation has two conflicting current configs.
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::NotEnrolled`]: The device has no such backup, owner key or pending enrolment.
    /// - [`ErrorCode::OwnerKeyReplaced`]: Another owner key now controls the backup.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn veto(&self, input: &VetoInput) -> Result<Vec<VetoOutcome>, Error> {
        self.call("veto", (input,)).await
    }

    /// Stops a claim that a check-up cannot show, as when guardians were restored from files older than their last
    /// reshare. It vetoes for every backup of the device, and guardians refuse those that the claim does not
    /// cover.
    ///
    /// Returns each guardian's outcome for each backup that the claim covers.
    ///
    /// # Errors
    ///
    /// Only [those of every call](Client#errors).
    pub async fn veto_from_warning(&self, warning: &Secret) -> Result<Vec<VetoOutcome>, Error> {
        self.call("vetoFromWarning", (warning,)).await
    }

    /// Sends the same bytes of a pending act again, and returns once it is done. Call it only when the user asks:
    /// someone else may hold the device by now, or she may have changed her mind. Only vetoes are resent by
    /// themselves, with every check-up.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn resend_act(&self, act_id: &str) -> Result<Vec<GuardianOutcome>, Error> {
        self.call("resendAct", (act_id,)).await
    }

    /// Signs the conditions, heirs and address from before a pending change again, so that they outrank it. This
    /// is a change like any other: it can end pending too, and if guardians had the first one, what it loosens
    /// applies after the usual delay.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    pub async fn undo_change(&self, act_id: &str) -> Result<Vec<GuardianOutcome>, Error> {
        self.call("undoChange", (act_id,)).await
    }

    /// Records the owner's word that a recovery from another device is hers. She can then save while it is open,
    /// and what it opens raises no alarm. It has no effect on a claim of her death.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    pub async fn confirm_own_claim(&self, claim_id: &str) -> Result<(), Error> {
        self.call("confirmOwnClaim", (claim_id,)).await
    }

    /// Ends the warning that someone else has opened a backup. Nothing else ends it, and a release to another
    /// claim raises it again.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    pub async fn answer_release(&self, backup_id: &str, answer: &AnswerReleaseAnswer) -> Result<(), Error> {
        self.call("answerRelease", (backup_id, answer,)).await
    }

    /// Ends an unfinished change, because the owner wants the item as it is. A later change makes a new entry.
    /// Makes no request.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::NotEnrolled`]: The device has no such backup, owner key or pending enrolment.
    pub async fn keep_unchanged(&self, backup_id: &str, subject: &ChangeSubject) -> Result<(), Error> {
        self.call("keepUnchanged", (backup_id, subject,)).await
    }

    /// Lists the conditions among which the owner of a recovered backup or will must choose: those that an
    /// override covers, those that changed since her loss or since 30 days before her claim, and the ones before
    /// them. Each is reported by t guardians.
    ///
    /// Returns oldest first; empty if there is nothing to choose.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::NotEnrolled`]: The device has no such backup, owner key or pending enrolment.
    /// - [`ErrorCode::NotJoined`]: The device has not joined that federation, or the federation is ambiguous.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn fetch_conditions(&self, backup_id: &str, federation_id: Option<&str>) -> Result<Vec<OfferedConditions>, Error> {
        self.call("fetchConditions", (backup_id, federation_id,)).await
    }

    /// Signs the conditions that the owner has picked from `fetch_conditions`. She should then renew the item:
    /// until she does, a will also keeps the conditions that she did not pick. Until she has chosen, every other
    /// change and renewal throws `CONDITIONS_UNCONFIRMED`.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::NotEnrolled`]: The device has no such backup, owner key or pending enrolment.
    /// - [`ErrorCode::NotJoined`]: The device has not joined that federation, or the federation is ambiguous.
    /// - [`ErrorCode::OwnerKeyReplaced`]: Another owner key now controls the backup.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn choose_conditions(&self, choice: &ConditionsChoice) -> Result<Vec<GuardianOutcome>, Error> {
        self.call("chooseConditions", (choice,)).await
    }
}

/// How a request to one guardian ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum OutcomeKind {
    /// Its response failed verification.
    Invalid,
    /// It is in another epoch than this device.
    Moved,
    /// It accepted the request.
    Ok,
    /// It refused the request.
    Refused,
    /// Its response was no longer needed.
    Skipped,
    /// It did not respond.
    Unreachable,
}

/// One guardian's outcome, without its response.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct GuardianOutcome {
    /// The guardian's error code, or the code of the failed check.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<ErrorCode>,
    /// The guardian's number in the federation.
    pub index: i64,
    /// How the request to this guardian ended.
    pub outcome: OutcomeKind,
}

/// Result of `check_in`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct CheckInResult {
    /// Time of the check-in as guardians recorded it, in milliseconds since 1970.
    pub at: u64,
    /// One for each guardian.
    pub outcomes: Vec<GuardianOutcome>,
}

/// Input to `veto`, as `check_up` reports it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct VetoInput {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// Identifies the claim.
    pub claim_id: String,
    /// Optional if the device has joined only one federation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub federation_id: Option<String>,
}

/// One guardian's outcome of a `veto`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct VetoOutcome {
    /// The guardian's error code, or the code of the failed check.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub code: Option<ErrorCode>,
    /// The guardian's number in the federation.
    pub index: i64,
    /// Set on every outcome if guardians have overridden this key. The veto is stored, but stops the claim only if
    /// they revoke that.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_void: bool,
    /// How the request to this guardian ended.
    pub outcome: OutcomeKind,
}

/// The owner's answer to the warning that someone has opened a backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum AnswerReleaseAnswer {
    /// She opened it herself, on another device.
    Mine,
    /// She has moved her funds.
    Moved,
}

/// The conditions of each way in which an item can be claimed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct OfferedConditionsPaths {
    /// For her heirs, if the item has that path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inheritance: Option<InheritancePolicy>,
    /// For the owner, if the item has that path.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recovery: Option<RecoveryPolicy>,
}

/// Conditions that an item had before its recovery. Only the owner knows whether she set them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct OfferedConditions {
    /// Pass it as `conditions` to `recover` or `choose_conditions`.
    pub id: String,
    /// Set if they were saved together with the version that this device has taken over.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_of_version: bool,
    /// Whether they date from after a reported theft or loss. That date can be too early, so they may still be
    /// hers.
    pub is_void: bool,
    /// Time of signing, in milliseconds since 1970.
    pub issued_at: u64,
    /// Rises with every change of the conditions.
    pub number: u64,
    /// The conditions themselves.
    pub paths: OfferedConditionsPaths,
    /// `None` if there is no plan or this device cannot decrypt it.
    pub plan: Option<Plan>,
}

/// Input to `choose_conditions`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ConditionsChoice {
    /// Identifies the backup or will, in all its versions.
    pub backup_id: String,
    /// The `id` of the conditions that the user has picked.
    pub conditions: String,
    /// Optional if the device has joined only one federation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub federation_id: Option<String>,
}
