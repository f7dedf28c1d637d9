//! The portal's wording of notices and errors. Each call has a small engine of its own, because some errors leave no client.

use crate::{Error, ErrorCode, WalletNotice};
use rquickjs::{CatchResultExt, Context, Ctx, Function, Module, Object, Runtime};
use serde::Serialize;

static BYTECODE: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/wording.bytecode"));

/// What to show. It is displayed as the title, a full stop and the text.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Wording {
    /// A heading, without a full stop.
    pub title: String,
    /// Whole sentences that say what it means and what she can do.
    pub text: String,
}

impl std::fmt::Display for Wording {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{}. {}", self.title, self.text)
    }
}

/// How to word a notice or an error. End it with `..Default::default()`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct WordingOptions {
    /// A language tag such as `es` or `es-MX`. Any language but Spanish gets English.
    pub language: String,
    /// The `name` from `joined_guardians`. Without it, texts speak of the guardians of "your community".
    pub federation_name: Option<String>,
    /// The guardians' present time, in milliseconds since 1970. Defaults to the device's.
    pub now: Option<u64>,
}

/// Words a notice as the portal does, with its counts and names. Dates are in the device's time zone, as `2027-01-09 18:30`.
///
/// # Errors
///
/// [`ErrorCode::CallFailed`] if there is no memory for the engine.
pub fn describe_notice(notice: &WalletNotice, options: &WordingOptions) -> Result<Wording, Error> {
    describe("describeNotice", notice, options)
}

/// Words an error as the portal does: what happened, what she can do, and any attempts that are left or wait.
///
/// # Errors
///
/// As [`describe_notice`].
pub fn describe_error(error: &Error, options: &WordingOptions) -> Result<Wording, Error> {
    describe("describeError", error, options)
}

fn describe(function: &str, subject: &impl Serialize, options: &WordingOptions) -> Result<Wording, Error> {
    let run = || -> Result<Wording, crate::BoxError> {
        let arguments = [serde_json::to_string(subject)?, serde_json::to_string(options)?];
        Context::full(&Runtime::new()?)?
            .with(|ctx| call(&ctx, function, arguments).catch(&ctx).map_err(|error| error.to_string().into()))
    };
    run().map_err(|error| Error::wrap(ErrorCode::CallFailed, error))
}

fn call(ctx: &Ctx<'_>, function: &str, [subject, options]: [String; 2]) -> rquickjs::Result<Wording> {
    // SAFETY: build.rs wrote these bytes with the same QuickJS, and they are never freed.
    #[allow(unsafe_code)]
    let module = unsafe { Module::load(ctx.clone(), BYTECODE)? };
    module.eval()?.1.finish::<()>()?;
    let function: Function = ctx.globals().get::<_, Object>("WardkeepWording")?.get(function)?;
    let wording: Object = function.call((ctx.json_parse(subject)?, ctx.json_parse(options)?))?;
    Ok(Wording { title: wording.get("title")?, text: wording.get("text")? })
}
