/** Argon2id from the host of the portable build. */
import { decodeHex, encodeHex, type Bytes } from '../bytes.js';
import { CryptoError } from '../errors.js';
import { getHost, takeHostBytes, type CryptoHost } from '../portable/host.js';
import type { Argon2idParams } from './params.js';

/** Has zero bytes, invalid UTF-8 and distinct parameters, to expose adapters that pass text or mix up their options. */
const KNOWN_ANSWER = {
  password: '00ff80c3280a2041',
  salt: 'fe00a0a1e228a1000d0af0288cbc2000',
  params: { memoryKib: 64, passes: 3, parallelism: 4, outputBytes: 32 },
  hash: '22b65dee5b16500ef0cd6cd0b5a8bc212d09302c6ffa061acc6fa66328bc41e4',
};

let tested: CryptoHost | null = null;

/**
 * Tests the host first: with a wrong hash it would make backups that no other device opens, and use up guesses.
 *
 * @throws CryptoError HOST_INVALID, NOT_READY
 */
export async function argon2idRaw(password: Uint8Array, salt: Uint8Array, params: Argon2idParams): Promise<Bytes> {
  const host = getHost();
  if (tested !== host) {
    const known = KNOWN_ANSWER;
    if (encodeHex(await hash(host, decodeHex(known.password), decodeHex(known.salt), known.params)) !== known.hash) {
      const advice = 'use Argon2id version 0x13 with every parameter, and pass password and salt as raw bytes';
      throw new CryptoError('HOST_INVALID', `the host's argon2id fails a test vector: ${advice}`);
    }
    tested = host;
  }
  return hash(host, password, salt, params);
}

/** Passes copies, because native modules often read a view's whole buffer. */
async function hash(host: CryptoHost, password: Uint8Array, salt: Uint8Array, params: Argon2idParams): Promise<Bytes> {
  const copy = new Uint8Array(password);
  try {
    return takeHostBytes(await host.argon2id(copy, new Uint8Array(salt), params), params.outputBytes, 'argon2id');
  } finally {
    // An adapter may have transferred the buffer to another thread.
    if (copy.length > 0) copy.fill(0);
  }
}
