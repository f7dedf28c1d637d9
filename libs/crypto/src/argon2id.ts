/** Argon2id (RFC 9106), for low-entropy inputs. */
import { argon2idRaw } from '#argon2id';
import type { Argon2idParams } from './argon2id/params.js';
import { requireArgon2id } from './argon2id/params.js';
import type { Bytes } from './bytes.js';

export type { Argon2idParams } from './argon2id/params.js';

/**
 * Argon2id version 0x13 (RFC 9106): native on Node, WebAssembly in browsers, the host's in the portable build.
 * The caller must enforce a minimum cost.
 *
 * @param password - at least one byte
 * @param salt - at least 8 bytes; 16 random bytes where possible
 * @throws CryptoError PARAMETER_INVALID
 */
export async function argon2id(password: Uint8Array, salt: Uint8Array, params: Argon2idParams): Promise<Bytes> {
  requireArgon2id(password, salt, params);
  return argon2idRaw(password, salt, params);
}
