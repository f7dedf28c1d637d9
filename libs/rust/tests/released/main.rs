//! Uses every public item as it was released, so a removal or a changed signature stops this program from compiling.
//! Nothing here runs. Never edit a release's module; add one for new items (docs/development/releases.md).
#![allow(dead_code, deprecated, clippy::all)]

/// The type has these traits, and can be shared between threads.
macro_rules! implements {
    ($type:ty: $($bounds:tt)*) => {
        const _: fn() = || {
            fn check<T: Send + Sync + Unpin + 'static + $($bounds)*>() {}
            check::<$type>();
        };
    };
}

/// The struct or variant has at least these public fields.
macro_rules! fields {
    ($type:ident $(::$variant:ident)? { $($field:ident: $field_type:ty),* $(,)? }) => {
        #[allow(irrefutable_let_patterns)]
        const _: fn($type) = |value| {
            if let $type $(::$variant)? { $($field,)* .. } = value {
                $(let _: $field_type = $field;)*
            }
        };
    };
}

/// Wallets can build the struct with `..Default::default()`, so it may gain only public fields.
macro_rules! built_with_default {
    ($type:ident) => {
        const _: fn() -> $type = || $type { ..Default::default() };
    };
}

/// Wallets can build the struct from exactly these fields, so it may gain none.
macro_rules! built_from {
    ($type:ident: $($field:ident),*) => {
        const _: fn($type) -> $type = |value| $type { $($field: value.$field),* };
    };
}

/// The enum has at least these variants without data.
macro_rules! variants {
    ($type:ident: $($variant:ident),* $(,)?) => {
        $(const _: $type = $type::$variant;)*
    };
}

/// `Client` has this async method, and a task that awaits it can move between threads.
macro_rules! method {
    ($name:ident($($argument:ident: $type:ty),*) -> $output:ty) => {
        fn $name(client: &Client, $($argument: $type),*) {
            crate::resolves_to::<$output>(Client::$name(client, $($argument),*));
        }
    };
}

fn resolves_to<T>(_: impl Future<Output = T> + Send) {}

/// The traits that the crate's plain values share.
trait Data: Clone + std::fmt::Debug + Eq + serde::Serialize + serde::de::DeserializeOwned {}
impl<T: Clone + std::fmt::Debug + Eq + serde::Serialize + serde::de::DeserializeOwned> Data for T {}

// A later rustfmt must not ask for changes to a frozen file.
#[rustfmt::skip]
mod v0_14_1;
#[rustfmt::skip]
mod v0_16_0;
#[rustfmt::skip]
mod v0_17_0;
#[rustfmt::skip]
mod v0_18_0;
