/** What wallets need of Wardkeep's cryptography. Await {@link cryptoReady} once at start. */
export { fromUtf8, utf8, type Bytes } from './bytes.js';
export { CryptoError, type CryptoErrorCode } from './errors.js';
export type { Rng } from './rng.js';
export { SecretBytes } from './secret-bytes.js';
export { cryptoReady } from './ready.js';
