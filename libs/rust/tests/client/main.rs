//! One test program, so that the crate is linked once. `test/rust/crate.e2e.spec.ts` also runs the ignored tests.

mod engine;
mod faults;
mod file_store;
mod http;
mod support;
mod values;
mod wallet;
mod wording;
