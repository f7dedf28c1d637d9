/**
 * Wardkeep's cryptographic primitives. Ciphers, hashes and curve arithmetic come from libraries. The VOPRF, DLEQ and
 * Schnorr proofs, Feldman sharing and derived shards are implemented here and have not been audited
 * (docs/security/audit-guide.md).
 * Await {@link cryptoReady} once at start.
 */
export * from './current.js';
export * from './deprecated.js';
