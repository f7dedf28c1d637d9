/** SHA-2 for Node.js. */
import { createHash, createHmac, hash } from 'node:crypto';
import type { Hmac, RunningHash, Sha2 } from './types.js';

export { sha256 as sha256Hasher, sha512 as sha512Hasher } from '@noble/hashes/sha2.js';

/** Uses OpenSSL, which needs no JIT warm-up. */
export const sha256: Sha2 = (message) => new Uint8Array(hash('sha256', message, 'buffer'));
export const sha512: Sha2 = (message) => new Uint8Array(hash('sha512', message, 'buffer'));
export const hmacSha256: Hmac = (key, message) => new Uint8Array(createHmac('sha256', key).update(message).digest());

export function runningSha256(): RunningHash {
  const running = createHash('sha256');
  return { update: (bytes) => void running.update(bytes), digest: () => new Uint8Array(running.digest()) };
}
