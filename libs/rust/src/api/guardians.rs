// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Asks who the guardians of an invite are. Show them before a first backup. It makes the checks of `join`,
    /// but does not join or use up the invite, so the user can still decline.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    /// - [`ErrorCode::InviteAltered`]: An invite code has a wrong character.
    /// - [`ErrorCode::InvitePrefix`]: The text contains no code that starts with `wk1`.
    /// - [`ErrorCode::InviteTruncated`]: The end of an invite code is missing.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    pub async fn fetch_guardians(&self, invite: &Invite) -> Result<FederationGuardians, Error> {
        self.call("fetchGuardians", (invite,)).await
    }

    /// Names the guardians of a joined federation as the device last saw them, for example when a notice says to
    /// call them. Makes no request.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::FederationSplit`]: The federation has two conflicting current configs.
    /// - [`ErrorCode::NotJoined`]: The device has not joined that federation, or the federation is ambiguous.
    pub async fn joined_guardians(&self, federation_id: Option<&str>) -> Result<FederationGuardians, Error> {
        self.call("joinedGuardians", (federation_id,)).await
    }
}

/// A guardian as he presents himself.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct GuardianContact {
    /// How to reach him, such as a telephone number. It may be empty.
    pub contact: String,
    /// His number in the federation, from 1.
    pub index: i64,
    /// The name that he chose.
    pub name: String,
}

/// A Wardkeep federation and its guardians. Any federation can choose these names, so only `fingerprint`
/// identifies it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct FederationGuardians {
    /// The Wardkeep federation, not a Fedimint one.
    pub federation_id: String,
    /// Twelve public words that the user can compare with any guardian. They are no seed, and change with a
    /// reshare.
    pub fingerprint: Vec<String>,
    /// In the order of their indexes.
    pub guardians: Vec<GuardianContact>,
    /// The federation's name.
    pub name: String,
}
