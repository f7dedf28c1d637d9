/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It exports whole files, so a
 * new name needs no entry here.
 *
 * @packageDocumentation
 */
export { generateSigningKeyPair, signingKeyPairFromSeed, verifyEd25519 } from '#ed25519';
export { runningSha256 } from '#sha2';
export * from '#steps';
export * from './aead.js';
export * from './aes-gcm.js';
export * from './age-armor.js';
export * from './age-keys.js';
export * from './age-recipient.js';
export * from './age.js';
export * from './argon2id.js';
export * from './bech32m.js';
export * from './bytes.js';
export * from './checkpoint.js';
export * from './derived-shards.js';
export { hasSmallOrder } from './ed25519/strict.js';
export * from './ed25519/types.js';
export * from './electrum-seed.js';
export * from './ton-seed.js';
export * from './entry.js';
export * from './errors.js';
export * from './feldman.js';
export * from './group.js';
export * from './hash.js';
export * from './hpke.js';
export * from './jcs-body.js';
export * from './jcs.js';
export * from './kem.js';
export * from './large-bytes.js';
export * from './lru-cache.js';
export * from './memoize.js';
export * from './merkle.js';
export * from './mnemonic-list.js';
export * from './padme.js';
export * from './pedersen-generator.js';
export * from './portable/host.js';
export * from './portable/primitive-types.js';
export { setHostPrimitives } from './portable/primitives.js';
export * from './ready.js';
export * from './rng.js';
export * from './schnorr.js';
export * from './sealing-key.js';
export * from './secret-bytes.js';
export * from './sha2/types.js';
export * from './shards.js';
export * from './voprf.js';
export * from './wallet-keys.js';
export * from './words.js';
