//! The error of every call.

use crate::ErrorCode;
use serde::{Deserialize, Serialize};
use std::iter::successors;

/// The error of a [`Store`](crate::Store) or [`Http`](crate::Http). Its text is passed on, so it must hold no secret.
pub type BoxError = Box<dyn std::error::Error + Send + Sync>;

/// A failed call. It holds no secret.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[serde(rename_all = "camelCase")]
#[error("{code}: {message}")]
#[non_exhaustive]
pub struct Error {
    /// What programs should match on.
    pub code: ErrorCode,
    /// For people. It may change between releases.
    pub message: String,
    /// Set with [`ErrorCode::WrongMemorable`].
    pub guesses_left: Option<u64>,
    /// How long the guardians ask her to wait, if they say.
    pub retry_after_ms: Option<u64>,
    /// Whether the call has sent a signed act that may still take effect. Never say then that nothing has changed.
    #[serde(default)]
    pub is_pending: bool,
    /// The errors behind this one. With [`ErrorCode::TooFewGuardians`], there is one for each guardian that failed.
    pub causes: Vec<Error>,
}

impl Error {
    pub(crate) fn new(code: ErrorCode, message: impl Into<String>) -> Self {
        let message = message.into();
        Self { code, message, guesses_left: None, retry_after_ms: None, is_pending: false, causes: Vec::new() }
    }

    /// Gives `code` to an error that has none.
    pub(crate) fn wrap(code: ErrorCode, error: impl Into<BoxError>) -> Self {
        match error.into().downcast::<Self>() {
            Ok(coded) => *coded,
            Err(other) => {
                let chain = successors(Some(&*other as &dyn std::error::Error), |each| each.source());
                Self::new(code, chain.map(ToString::to_string).collect::<Vec<_>>().join(": "))
            }
        }
    }
}

/// Declares [`ErrorCode`] from the generated list.
macro_rules! error_codes {
    ($($name:ident = $code:literal: $meaning:literal,)*) => {
        /// Why a call failed. It is displayed as in the other clients, such as `WRONG_MEMORABLE`.
        #[derive(Clone, Debug, PartialEq, Eq, Hash, serde::Serialize, serde::Deserialize)]
        #[serde(from = "String", into = "String")]
        #[non_exhaustive]
        pub enum ErrorCode {
            $(#[doc = $meaning] $name,)*
            /// A code without a variant, such as one from a guardian with a later release.
            Other(String),
        }

        impl From<String> for ErrorCode {
            fn from(code: String) -> Self {
                match code.as_str() {
                    $($code => Self::$name,)*
                    _ => Self::Other(code),
                }
            }
        }

        impl std::fmt::Display for ErrorCode {
            fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                formatter.pad(match self {
                    $(Self::$name => $code,)*
                    Self::Other(code) => code,
                })
            }
        }
    };
}
pub(crate) use error_codes;

impl From<ErrorCode> for String {
    fn from(code: ErrorCode) -> Self {
        code.to_string()
    }
}
