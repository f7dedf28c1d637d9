/** The host functions that the portable build uses for cryptography. */
import type { Argon2idParams } from '../argon2id/params.js';
import type { Bytes } from '../bytes.js';
import { CryptoError } from '../errors.js';

/** The functions that ECMAScript lacks, or that an interpreter would run too slowly. */
export interface CryptoHost {
  /** Returns bytes from the operating system's secure generator, synchronously. */
  readonly randomBytes: (length: number) => Uint8Array;
  readonly setTimeout: (callback: () => void, ms: number) => unknown;
  /** Takes a result of `setTimeout`. */
  clearTimeout(timer: unknown): void;
  /** Argon2id version 0x13 (RFC 9106) of raw bytes, without secret or associated data. Run it off the JavaScript thread. */
  readonly argon2id: (password: Uint8Array, salt: Uint8Array, params: Argon2idParams) => Promise<Uint8Array>;
}

let current: CryptoHost | null = null;

export function setCryptoHost(host: CryptoHost): void {
  current = host;
}

export const findHost = (): CryptoHost | null => current;

/** @throws CryptoError NOT_READY */
export function getHost(): CryptoHost {
  if (current === null) throw new CryptoError('NOT_READY', 'call setHost() before using the portable build');
  return current;
}

/**
 * Checks and copies the result of a host function, and wipes the original.
 *
 * @throws CryptoError HOST_INVALID
 */
export function takeHostBytes(result: unknown, length: number, name: string): Bytes {
  if (!(result instanceof Uint8Array) || result.length !== length)
    throw new CryptoError('HOST_INVALID', `the host's ${name} must return a Uint8Array of ${length} bytes`);
  const copy = new Uint8Array(result);
  result.fill(0);
  return copy;
}
