// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Joins the federation of an invite: fetches its membership, verifies the chain from the federation id, and
    /// collects freshness proofs from q guardians. Offline, faulty and foreign nodes are skipped. Joining again
    /// updates the stored federation. An expired or used-up invite can still join, but cannot enrol. If the
    /// invite's addresses are dead, those that the device has stored for that federation are tried.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::EpochStale`]: The federation's config is older than one that is already known.
    /// - [`ErrorCode::FederationSplit`]: The federation has two conflicting current configs.
    /// - [`ErrorCode::InviteAltered`]: An invite code has a wrong character.
    /// - [`ErrorCode::InvitePrefix`]: The text contains no code that starts with `wk1`.
    /// - [`ErrorCode::InviteTruncated`]: The end of an invite code is missing.
    /// - [`ErrorCode::NodeEarlyFormat`]: The node or card uses the early format, which this version cannot work
    ///   with.
    /// - [`ErrorCode::TooFewGuardians`]: Too few guardians responded successfully.
    /// - [`ErrorCode::WrongConfig`]: A statement refers to an unknown or unexpected config.
    /// - [`ErrorCode::WrongFederation`]: A statement or config belongs to another federation.
    pub async fn join(&self, invite_text: &Secret) -> Result<JoinedFederation, Error> {
        self.call("join", (invite_text,)).await
    }

    /// Computes the policy and plan entries for a list of executors, with one Argon2id call per new executor.
    /// Makes no request, unless a new name is in a script that needs the guardians' support.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::IdentityDateInvalid`]: The date of birth is not a real date from 1850-01-01 on.
    /// - [`ErrorCode::IdentityMalformed`]: A name is missing, too long or has invalid characters, or a lookup id has
    ///   the wrong length.
    /// - [`ErrorCode::NotJoined`]: The device has not joined that federation, or the federation is ambiguous.
    /// - [`ErrorCode::ScriptNotSupported`]: A name mixes scripts or has no transliteration. Enter the passport's
    ///   Latin line.
    pub async fn name_executors(&self, executors: &[ExecutorInput], options: Option<&NameExecutorsOptions>) -> Result<NamedExecutors, Error> {
        self.call("nameExecutors", (executors, options,)).await
    }

    /// Generates a secret phrase for an inheritance path: seven random English BIP-39 words (77 bits) and a check
    /// word.
    ///
    /// # Errors
    ///
    /// Only [those of every call](Client#errors).
    pub async fn generate_secret_phrase(&self) -> Result<Secret, Error> {
        self.call_plain("generateSecretPhrase", ()).await
    }
}

/// A federation with a verified membership, and an API client for each guardian.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct JoinedFederation {
    /// The Wardkeep federation, not a Fedimint one.
    pub federation_id: String,
}

/// A language whose Cyrillic names are transliterated in a way of their own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "kebab-case")]
pub enum CyrillicLanguage {
    /// Belarusian.
    Be,
    /// Bulgarian.
    Bg,
    /// Macedonian.
    Mk,
    /// Serbian.
    Sr,
    /// Ukrainian.
    Uk,
}

/// A person's identity as entered from their documents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct IdentityInput {
    /// The language (ISO 639-1) of a Cyrillic name. It changes the transliteration: compare with the Latin line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cyrillic_language: Option<CyrillicLanguage>,
    /// `YYYY-MM-DD`, with `XX` for an unknown day or month, as printed.
    pub date_of_birth: String,
    /// All given names. May be empty if the document shows one name, or `surname` holds the machine-readable line.
    pub given_names: String,
    /// From the visual or machine-readable zone. May be empty if the document has one name, under given names.
    pub surname: String,
}

/// A person whom the owner names as executor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ExecutorInput {
    /// Contact details for the guardians, such as a telephone number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contact: Option<String>,
    /// Set if the executor is also a guardian of the federation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guardian_index: Option<u64>,
    /// The executor's identity, as written in their identity document.
    pub identity: IdentityInput,
    /// The language of notifications, ISO 639-1. Defaults to English.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
    /// Address for automatic notifications.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mail: Option<String>,
}

/// An executor as guardians see him. `name_executors` makes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanExecutor {
    /// Free text, such as a telephone number; may be empty.
    pub contact: String,
    /// The executor's digest in the policy.
    pub digest: String,
    /// The person's name and date of birth, as in their identity document.
    pub identity: IdentityInput,
    /// Language of notifications, ISO 639-1.
    pub language: String,
    /// Address for automatic notifications.
    pub mail: Option<String>,
    /// The random value that hides his identity in `digest`.
    pub nonce: String,
}

/// A person who gets every notification, but has no right to the backup.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanInformed {
    /// Free text, such as a telephone number; may be empty.
    pub contact: String,
    /// Language of notifications, ISO 639-1.
    pub language: String,
    /// Address for automatic notifications.
    pub mail: Option<String>,
    /// Their name.
    pub name: String,
}

/// How guardians reach the owner.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PlanOwner {
    /// Free text, such as a telephone number; may be empty.
    pub contact: String,
    /// Language of notifications, ISO 639-1.
    pub language: String,
    /// Address for automatic notifications.
    pub mail: Option<String>,
}

/// What guardians need to handle a claim. Only they and the owner can read it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Plan {
    /// The `told` of `name_executors`.
    pub executors: Vec<PlanExecutor>,
    /// Facts that distinguish the owner from namesakes: birthplace, address, relatives.
    pub facts: Secret,
    /// People who get every notification but have no right to the backup.
    pub informed: Vec<PlanInformed>,
    /// Instructions for guardians, such as whom to call first.
    pub instruction: Secret,
    /// How guardians warn the owner.
    pub owner: PlanOwner,
}

impl Default for Plan {
    fn default() -> Self {
        Self {
            executors: vec![],
            facts: "".into(),
            informed: vec![],
            instruction: "".into(),
            owner: PlanOwner { contact: "".into(), mail: None, language: "en".into() },
        }
    }
}

/// Options of `name_executors`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct NameExecutorsOptions {
    /// The previous plan. An executor who stays keeps his digest, which avoids the wait of a looser policy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub before: Option<Plan>,
    /// The Wardkeep federation, not a Fedimint one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub federation_id: Option<String>,
}

/// An executor as a policy names him, without his identity. `name_executors` makes it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PolicyExecutor {
    /// SHA-256(lookupId ‖ nonce). It stays the same across policies while the person remains an executor.
    pub digest: String,
    /// Set if the executor is also a guardian. That guardian's vote does not count.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub guardian_index: Option<u64>,
}

/// The executors as digests for the policy (`named`), and in full for the plan that only guardians read
/// (`told`).
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct NamedExecutors {
    /// The `executors` of an `InheritancePolicy`.
    pub named: Vec<PolicyExecutor>,
    /// The `executors` of a `Plan`.
    pub told: Vec<PlanExecutor>,
}
