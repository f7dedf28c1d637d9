//! Text and bytes that `Debug` hides, and that are wiped when dropped.

use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use serde::{Deserialize, Serialize};
use std::fmt;
use zeroize::Zeroizing;

/// Text that `Debug` hides, and that is wiped when dropped. Serialising it reveals it, and `==` is not constant-time.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Secret(Zeroizing<String>);

impl Secret {
    /// The text itself.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl From<String> for Secret {
    fn from(text: String) -> Self {
        Self(text.into())
    }
}

impl From<&str> for Secret {
    fn from(text: &str) -> Self {
        text.to_owned().into()
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Secret(..)")
    }
}

/// As [`Secret`], for bytes.
#[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Tagged", into = "Tagged")]
pub struct SecretBytes(Zeroizing<Vec<u8>>);

impl SecretBytes {
    /// The bytes themselves.
    pub fn expose(&self) -> &[u8] {
        &self.0
    }

    /// Gives up the bytes without a copy. They are then no longer wiped.
    pub(crate) fn into_vec(mut self) -> Vec<u8> {
        std::mem::take(&mut self.0)
    }

    /// The form for an argument that is a `Uint8Array` in TypeScript.
    pub(crate) fn as_array(&self) -> impl Serialize + Send {
        Tagged::Array(BASE64_URL_SAFE_NO_PAD.encode(self.expose()).into())
    }
}

impl From<Vec<u8>> for SecretBytes {
    fn from(bytes: Vec<u8>) -> Self {
        Self(bytes.into())
    }
}

impl From<&[u8]> for SecretBytes {
    fn from(bytes: &[u8]) -> Self {
        bytes.to_vec().into()
    }
}

impl fmt::Debug for SecretBytes {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("SecretBytes(..)")
    }
}

/// Bytes in JSON, as `engine/glue.js` reads and writes them.
#[derive(Serialize, Deserialize)]
enum Tagged {
    #[serde(rename = "$secret")]
    Secret(Secret),
    #[serde(rename = "$bytes")]
    Array(Secret),
}

impl From<SecretBytes> for Tagged {
    fn from(bytes: SecretBytes) -> Self {
        Self::Secret(BASE64_URL_SAFE_NO_PAD.encode(bytes.expose()).into())
    }
}

impl TryFrom<Tagged> for SecretBytes {
    type Error = &'static str;

    fn try_from((Tagged::Secret(text) | Tagged::Array(text)): Tagged) -> Result<Self, Self::Error> {
        BASE64_URL_SAFE_NO_PAD.decode(text.expose()).map(Self::from).or(Err("bytes must be unpadded base64url"))
    }
}
