/** SHA-2 for browsers. */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 as nobleSha256, sha512 as nobleSha512 } from '@noble/hashes/sha2.js';
import type { Hmac, RunningHash, Sha2 } from './types.js';

export { sha256 as sha256Hasher, sha512 as sha512Hasher } from '@noble/hashes/sha2.js';

/** Uses `noble-hashes`, because WebCrypto's digest is asynchronous. */
export const sha256: Sha2 = nobleSha256;
export const sha512: Sha2 = nobleSha512;
export const hmacSha256: Hmac = (key, message) => hmac(nobleSha256, key, message);

export function runningSha256(): RunningHash {
  const running = nobleSha256.create();
  return { update: (bytes) => void running.update(bytes), digest: () => new Uint8Array(running.digest()) };
}
