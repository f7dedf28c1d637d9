// Generated from the TypeScript by `npm run docs:reference`. Do not edit.

mod check;
mod codes;
mod finish;
mod guardians;
mod heirs;
mod protect;
mod respond;
mod restore;
mod wallet;

pub use check::*;
pub use codes::*;
pub use finish::*;
pub use guardians::*;
pub use heirs::*;
pub use protect::*;
pub use respond::*;
pub use restore::*;
pub use wallet::*;
