#![doc = include_str!("../README.md")]
#![deny(unsafe_code)]
// The tests turn warnings into errors. `test/rust/bindings/docs.ts` documents what has no comment in TypeScript.
#![warn(missing_docs, clippy::missing_errors_doc)]

// `npm run docs:reference` generates this module from the TypeScript.
#[rustfmt::skip]
mod api;
mod client;
mod clock;
mod constructors;
mod engine;
mod error;
mod http;
mod inputs;
mod secret;
mod store;
mod wording;

pub use api::*;
pub use async_trait::async_trait;
pub use client::Client;
pub use clock::Clock;
pub use error::{BoxError, Error};
pub use http::{Http, HttpRequest, HttpResponse, RustlsHttp};
pub use inputs::{Invite, MinReceipts};
pub use secret::{Secret, SecretBytes};
pub use store::{Attachments, FileStore, Store};
pub use wording::{Wording, WordingOptions, describe_error, describe_notice};
