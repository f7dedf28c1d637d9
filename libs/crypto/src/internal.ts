/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions as
 * they are written, without compatibility wrappers, and every export that wallets do not need.
 *
 * @packageDocumentation
 */
export * from './current.js';
export { isBech32Of, isExtendedKey } from './wallet-keys.js';
export { commitScalar } from './feldman.js';
export { kemKeyPairFromSeed } from './hpke.js';
export { kemOf, X_WING_KEM } from './kem.js';
export { KEM_KEY_BYTES, requireKemKey } from './sealing-key.js';
export { commitmentsAt } from './feldman.js';
export { pedersenGenerator } from './pedersen-generator.js';
export { addPoints, subtractScalars } from './group.js';
export { getHost, setCryptoHost, takeHostBytes, type CryptoHost } from './portable/host.js';
export { inSteps, pause } from '#steps';
export { shareScalarInSteps } from './feldman.js';
export { LruCache } from './lru-cache.js';
