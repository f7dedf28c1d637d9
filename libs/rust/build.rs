//! Compiles the portable client to QuickJS bytecode, which loads many times faster than source and needs less memory.

use rquickjs::{CatchResultExt, Context, Module, Runtime, WriteOptions, WriteOptionsEndianness};
use std::{env, error::Error, fs, path::Path, path::PathBuf, process::Command};

/// Only the packed crate has this folder.
const PACKED: &str = "portable";
const BUNDLER: &str = "../../scripts/crate/bundle.mjs";
const ADVICE: &str = "the crate that `npm run pack:libs` writes needs neither Node.js nor the repository";

fn main() -> Result<(), Box<dyn Error>> {
    let out = PathBuf::from(env::var_os("OUT_DIR").ok_or("OUT_DIR is not set")?);
    let scripts = if Path::new(PACKED).exists() {
        println!("cargo::rerun-if-changed={PACKED}");
        Path::new(PACKED)
    } else {
        bundle(&out)?;
        &out
    };
    for name in ["wardkeep", "wording"] {
        let file = format!("{name}.js");
        fs::write(out.join(format!("{name}.bytecode")), compile(&file, fs::read(scripts.join(&file))?)?)?;
    }
    Ok(())
}

fn bundle(out: &Path) -> Result<(), Box<dyn Error>> {
    if !Path::new(BUNDLER).exists() {
        return Err(format!("the crate was copied out of its repository; {ADVICE}").into());
    }
    match Command::new("node").arg(BUNDLER).arg(out).status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("bundling the client failed ({status}); {ADVICE}").into()),
        Err(error) => Err(format!("cannot run node: {error}; {ADVICE}").into()),
    }
}

fn compile(name: &str, script: Vec<u8>) -> Result<Vec<u8>, Box<dyn Error>> {
    let endianness = match env::var("CARGO_CFG_TARGET_ENDIAN")?.as_str() {
        "big" => WriteOptionsEndianness::Big,
        _ => WriteOptionsEndianness::Little,
    };
    let options = WriteOptions { endianness, strip_source: true, strip_debug: true, ..Default::default() };
    Context::full(&Runtime::new()?)?.with(|ctx| {
        let bytecode = Module::declare(ctx.clone(), name, script).and_then(|module| module.write(options));
        bytecode.catch(&ctx).map_err(|error| error.to_string().into())
    })
}
