// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

use crate::*;
use serde::{Deserialize, Serialize};

impl Client {
    /// Parses a secret of kind `fedimint-wallet`, also after an editor has saved it again. If this throws, give
    /// the user the bytes: they are text.
    ///
    /// Returns the wallet, with its invites sorted.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::FedimintWalletInvalid`]: A Fedimint wallet's mnemonic, invite, app or wallet number is
    ///   invalid, or its text is malformed.
    /// - [`ErrorCode::FedimintWalletTooNew`]: A Fedimint wallet's secret has a later version. Update the app, or
    ///   read the secret as text.
    pub async fn parse_fedimint_wallet(&self, bytes: &SecretBytes) -> Result<FedimintWallet, Error> {
        self.call_plain("parseFedimintWallet", (bytes.as_array(),)).await
    }

    /// Encodes a secret of kind `fedimint-wallet`. The case of words and invites, and the order and repeats of
    /// invites, do not affect the bytes.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::FedimintWalletInvalid`]: A Fedimint wallet's mnemonic, invite, app or wallet number is
    ///   invalid, or its text is malformed.
    pub async fn encode_fedimint_wallet(&self, wallet: &FedimintWallet) -> Result<SecretBytes, Error> {
        self.call_plain("encodeFedimintWallet", (wallet,)).await
    }

    /// Makes one invite for each federation, with every guardian that fits into Fedimint's 1,023 characters, and
    /// its API secret. Where invites disagree about a guardian's address or the secret, the later one wins.
    ///
    /// It accepts the invites of every stored wallet, and so leaves out one whose checksum is right but whose
    /// content does not decode.
    ///
    /// Returns sorted by federation ID.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::FedimintWalletInvalid`]: A Fedimint wallet's mnemonic, invite, app or wallet number is
    ///   invalid, or its text is malformed.
    pub async fn merge_fedimint_invites(&self, invites: &[Secret]) -> Result<Vec<MergedFedimintInvite>, Error> {
        self.call_plain("mergeFedimintInvites", (invites,)).await
    }

    /// Finds the Wardkeep invite in a Fedimint federation's meta. The author of the meta chooses the guardians, so
    /// pass only consensus meta, never the file behind `meta_override_url`.
    ///
    /// Returns the invite code; `None` if the meta has none.
    ///
    /// # Errors
    ///
    /// Besides [those of every call](Client#errors), these are likely:
    ///
    /// - [`ErrorCode::InputInvalid`]: An argument is invalid.
    pub async fn find_fedimint_invite(&self, meta: &serde_json::Map<String, serde_json::Value>) -> Result<Option<Secret>, Error> {
        self.call_plain("findFedimintInvite", (meta,)).await
    }
}

/// Everything that restores a Fedimint wallet. Another app or wallet number can derive other keys from the
/// mnemonic.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FedimintWallet {
    /// The name by which an heir finds the wallet app, in at most 80 characters. Keep it the same in every
    /// release.
    pub app: String,
    /// The `fed1…` or `fedimint…` invite of every federation that the wallet has joined.
    pub invites: Vec<Secret>,
    /// English BIP-39 words, separated by spaces.
    pub mnemonic: Secret,
    /// The `wallet-number` of Fedimint's derivation path, which Fedi calls the device index. Most apps use 0.
    pub wallet_number: u64,
}

/// One federation's invites, as `merge_fedimint_invites` returns them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
#[serde(rename_all = "camelCase")]
pub struct MergedFedimintInvite {
    /// The federation's given invites, other than `invite`. Try each if `invite` fails: it may have a newer
    /// address or secret.
    pub fallbacks: Vec<Secret>,
    /// The Fedimint federation's ID in hexadecimal, as `fedimint-cli` prints it.
    pub federation_id: String,
    /// How many guardians `invite` names.
    pub guardians: u64,
    /// The `fed1…` invite to try first. It contains the federation's API secret, if there is one.
    pub invite: Secret,
}
