/** Argon2id from the host of the portable build. */
import { decodeHex, encodeHex, type Bytes } from '../bytes.js';
import { CryptoError } from '../errors.js';
import { getHost, takeHostBytes, type CryptoHost } from '../portable/host.js';
import type { Argon2idParams } from './params.js';

/** These have zero bytes and invalid UTF-8, to expose adapters that pass text. */
const PASSWORD = '00ff80c3280a2041';
const SALT = 'fe00a0a1e228a1000d0af0288cbc2000';
/** The first has the cost of new backups, to expose a cap on memory. The second exposes a fixed size of memory or output. */
const KNOWN_ANSWERS = [
  {
    params: { memoryKib: 65_536, passes: 3, parallelism: 4, outputBytes: 64 },
    answer:
      'ee07593ddd150bea62f3ad193494be23e8025cdbed48cae98bcf4501caa426bed4875ecd835ca051aab717339175e133e8a2c492676a71e43c8a5654855ecca4',
  },
  {
    params: { memoryKib: 64, passes: 3, parallelism: 4, outputBytes: 32 },
    answer: '22b65dee5b16500ef0cd6cd0b5a8bc212d09302c6ffa061acc6fa66328bc41e4',
  },
];

/** Tests that are running or have passed. A failure is forgotten, because it may be a passing lack of memory. */
const tests = new WeakMap<CryptoHost, Promise<void>>();

/**
 * Withholds the result until the host has passed its test, which runs beside the first hash. A wrong hash would make
 * backups that no other device opens, and use up guesses.
 *
 * @throws CryptoError HOST_INVALID, NOT_READY
 */
export async function argon2idRaw(password: Uint8Array, salt: Uint8Array, params: Argon2idParams): Promise<Bytes> {
  const host = getHost();
  const testing = tests.get(host) ?? test(host);
  tests.set(host, testing);
  const hashing = hash(host, password, salt, params);
  const [tested, hashed] = await Promise.allSettled([testing, hashing]);
  if (tested.status === 'fulfilled') return hashing;
  tests.delete(host);
  if (hashed.status === 'fulfilled') hashed.value.fill(0);
  throw tested.reason;
}

async function test(host: CryptoHost): Promise<void> {
  for (const { params, answer } of KNOWN_ANSWERS) {
    if (encodeHex(await hash(host, decodeHex(PASSWORD), decodeHex(SALT), params)) === answer) continue;
    const advice = 'use version 0x13 with every parameter as given, and pass password and salt as raw bytes';
    throw new CryptoError(
      'HOST_INVALID',
      `the host's argon2id fails a test vector at ${params.memoryKib} KiB: ${advice}`,
    );
  }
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
