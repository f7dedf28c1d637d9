/**
 * age passphrases for Node.js: the scrypt recipient type of https://age-encryption.org/v1, with OpenSSL's scrypt. The library's own
 * runs on the main thread, where it stops a node for over a second, and keeps its 256 MiB until the next garbage collection.
 */
import { Buffer } from 'node:buffer';
import { randomBytes, scrypt } from 'node:crypto';
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { base64nopad } from '@scure/base';
import { Stanza } from 'age-encryption';
import type { AddPassphrase, SetPassphrase } from './types.js';

const TYPE = 'scrypt';
const SALT_LABEL = Buffer.from('age-encryption.org/v1/scrypt');
const SALT_BYTES = 16;
const KEY_BYTES = 32;
/** A file key and its tag. */
const BODY_BYTES = 32;
const BLOCK_SIZE = 8;
/** Limits an untrusted file to 1 GiB of memory, as the library does. */
const MAX_WORK_FACTOR = 20;
/** Each wrapping key is used once. */
const NONCE = new Uint8Array(12);

/** One derivation runs at a time, so that concurrent files do not multiply the memory. */
let previous: Promise<unknown> = Promise.resolve();

function deriveKey(passphrase: string, salt: Uint8Array, workFactor: number): Promise<Buffer> {
  const options = { N: 2 ** workFactor, r: BLOCK_SIZE, p: 1, maxmem: 256 * BLOCK_SIZE * 2 ** MAX_WORK_FACTOR };
  const derive = (): Promise<Buffer> =>
    new Promise((resolve, reject) => {
      scrypt(passphrase, Buffer.concat([SALT_LABEL, salt]), KEY_BYTES, options, (error, key) => {
        if (error === null) resolve(key);
        else reject(error);
      });
    });
  const key = previous.then(derive, derive);
  previous = key;
  return key;
}

async function wrap(fileKey: Uint8Array, passphrase: string, workFactor: number): Promise<Stanza[]> {
  const salt = randomBytes(SALT_BYTES);
  const key = await deriveKey(passphrase, salt, workFactor);
  const body = chacha20poly1305(key, NONCE).encrypt(fileKey);
  key.fill(0);
  return [new Stanza([TYPE, base64nopad.encode(salt), String(workFactor)], body)];
}

/** @returns null if the file has no passphrase, or another one */
async function unwrap(stanzas: readonly Stanza[], passphrase: string): Promise<Uint8Array | null> {
  const stanza = stanzas.find(({ args }) => args[0] === TYPE);
  if (stanza === undefined) return null;
  const { args, body } = stanza;
  const [, encodedSalt = '', cost = ''] = args;
  const salt = base64nopad.decode(encodedSalt);
  const isWellFormed = args.length === 3 && salt.length === SALT_BYTES && body.length === BODY_BYTES;
  const isAffordable = /^[1-9][0-9]*$/.test(cost) && Number(cost) <= MAX_WORK_FACTOR;
  // The format forbids other stanzas beside this one: their recipients could alter the file without knowing the passphrase.
  if (stanzas.length !== 1 || !isWellFormed || !isAffordable) throw new Error('invalid scrypt stanza');
  const key = await deriveKey(passphrase, salt, Number(cost));
  try {
    return chacha20poly1305(key, NONCE).decrypt(body);
  } catch {
    return null;
  } finally {
    key.fill(0);
  }
}

export const setPassphrase: SetPassphrase = (encrypter, passphrase, workFactor) => {
  encrypter.addRecipient({ wrapFileKey: (fileKey) => wrap(fileKey, passphrase, workFactor) });
};

export const addPassphrase: AddPassphrase = (decrypter, passphrase) => {
  decrypter.addIdentity({ unwrapFileKey: (stanzas) => unwrap(stanzas, passphrase) });
};
