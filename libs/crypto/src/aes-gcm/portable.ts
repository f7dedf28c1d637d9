/** AES-GCM and PBKDF2 in JavaScript. */
import { pbkdf2Async } from '@noble/hashes/pbkdf2.js';
import { sha256 } from '@noble/hashes/sha2.js';
import type * as WebCrypto from './webcrypto.js';

export const decryptGcm: typeof WebCrypto.decryptGcm = async (key, nonce, sealed) => {
  // Loading AES builds its tables, which would delay every start.
  const { gcm } = await import('@noble/ciphers/aes.js');
  return gcm(key, nonce).decrypt(sealed);
};

export const pbkdf2: typeof WebCrypto.pbkdf2 = (password, salt, rounds, length) =>
  pbkdf2Async(sha256, password, salt, { c: rounds, dkLen: length });
