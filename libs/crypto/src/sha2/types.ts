/** The interface of the SHA-2 implementations. */
import type { CHash, TRet } from '@noble/hashes/utils.js';
import type { Bytes } from '../bytes.js';

/** A hash function of FIPS 180-4. */
export type Sha2 = (message: Uint8Array) => Bytes;

/** A hash function in the form that noble's HMAC and HKDF take. */
export type Hasher = TRet<CHash>;

/** HMAC (RFC 2104). */
export type Hmac = (key: Uint8Array, message: Uint8Array) => Bytes;

/** An incremental hash. */
export interface RunningHash {
  update(bytes: Uint8Array): void;
  /** Can be called only once. */
  digest(): Bytes;
}
