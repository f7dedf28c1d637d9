//! The Wardkeep client.
