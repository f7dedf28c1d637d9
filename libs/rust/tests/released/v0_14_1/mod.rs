//! The whole public API of 0.14.1.

mod calls;
mod codes;
mod host;
mod types;
