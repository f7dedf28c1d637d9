//! The client's source of the time.

use std::time::{SystemTime, UNIX_EPOCH};

/// Tells the time that the client signs, and compares with the guardians'. Any function that returns a [`SystemTime`] is one.
pub trait Clock: Send + Sync + 'static {
    /// Runs on the engine's thread, so it must be quick.
    fn now(&self) -> SystemTime;
}

impl<F: Fn() -> SystemTime + Send + Sync + 'static> Clock for F {
    fn now(&self) -> SystemTime {
        self()
    }
}

/// Milliseconds since 1970, or 0 for a time before that.
pub(crate) fn ms_of(time: SystemTime) -> u128 {
    time.duration_since(UNIX_EPOCH).unwrap_or_default().as_millis()
}
