//! Inputs that TypeScript expresses with untagged unions or structural typing.

use crate::{FinishRecoveryInput, OtherItem, RestoredWallet, Secret};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// Leads to the guardians who keep the backup.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged)]
#[non_exhaustive]
pub enum Invite {
    /// A Wardkeep invite, `wk1…`.
    Code(Secret),
    /// A Fedimint federation's consensus meta, with a `wardkeep:invite` field. Whoever writes it chooses the guardians,
    /// so never take it from `meta_override_url`.
    Meta(Map<String, Value>),
}

impl<Text: Into<Secret>> From<Text> for Invite {
    fn from(code: Text) -> Self {
        Self::Code(code.into())
    }
}

impl std::fmt::Debug for Invite {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("Invite(..)")
    }
}

/// How many guardians must confirm a backup.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum MinReceipts {
    /// As few as the federation allows.
    Fewest,
    /// At least this many.
    #[serde(untagged)]
    Count(u64),
}

impl From<&RestoredWallet> for FinishRecoveryInput {
    fn from(RestoredWallet { claim_id, backup_id, manifest_id, .. }: &RestoredWallet) -> Self {
        Self { claim_id: Some(claim_id.clone()), backup_id: backup_id.clone(), manifest_id: manifest_id.clone() }
    }
}

impl From<&OtherItem> for FinishRecoveryInput {
    fn from(OtherItem { claim_id, backup_id, manifest_id, .. }: &OtherItem) -> Self {
        Self { claim_id: Some(claim_id.clone()), backup_id: backup_id.clone(), manifest_id: manifest_id.clone() }
    }
}
