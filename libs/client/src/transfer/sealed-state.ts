/** Encrypts a device state under a passphrase, for a key file or a move: Padmé, Argon2id (RFC 9106), XChaCha20-Poly1305. */
import {
  aeadOverhead,
  argon2id,
  consumeBytes,
  CryptoError,
  openAead,
  padmeLength,
  padPadme,
  sealAead,
  unpadPadme,
  utf8,
  type Rng,
} from '@wardkeep/crypto/internal';
import { canNormalize, KDF_FLOOR, normalizePassphrase, passphraseForms, TOO_NEW } from '@wardkeep/protocol/internal';
import { InputError } from '../core/index.js';
import { checkSeedPhrase } from '../secrets/seed-phrase.js';

export const STATE_SALT_BYTES = 16;
const MIN_PASSPHRASE_LENGTH = 8;
/** A generated passphrase has at least this many words of the BIP-39 list. */
const CODE_WORDS = 6;

/**
 * @returns a new salt, and the key that it gives with the passphrase, which the caller wipes
 * @throws InputError PASSPHRASE_MISSING if the passphrase is too short
 */
export async function newStateKey(
  passphrase: string,
  rng: Rng,
): Promise<{ readonly salt: Uint8Array; readonly key: Uint8Array }> {
  const typed = normalizePassphrase(passphrase);
  if ([...typed].length < MIN_PASSPHRASE_LENGTH) {
    throw new InputError(
      'PASSPHRASE_MISSING',
      `passphrase must be at least ${String(MIN_PASSPHRASE_LENGTH)} characters`,
    );
  }
  const salt = rng.bytes(STATE_SALT_BYTES);
  return { salt, key: await keyOf(typed, salt) };
}

export const sealPadded = (key: Uint8Array, content: Uint8Array, aad: Uint8Array, rng: Rng): Uint8Array =>
  consumeBytes(padPadme(content), (padded) => sealAead(key, padded, aad, rng));

/** @throws CryptoError AEAD_FAILED, PADDING_INVALID */
export const openPadded = (key: Uint8Array, sealed: Uint8Array, aad: Uint8Array): Uint8Array =>
  consumeBytes(openAead(key, sealed, aad), unpadPadme);

/** The number of bytes that {@link sealPadded} makes of so many. */
export const sealedLength = (bytes: number): number => padmeLength(bytes + 1) + aeadOverhead;

/** @throws InputError as {@link newStateKey} */
export async function sealState(
  content: Uint8Array,
  passphrase: string,
  aad: Uint8Array,
  rng: Rng,
): Promise<{ readonly salt: Uint8Array; readonly sealed: Uint8Array }> {
  const { salt, key } = await newStateKey(passphrase, rng);
  return { salt, sealed: consumeBytes(key, () => sealPadded(key, content, aad, rng)) };
}

/** Whether {@link sealState} can return that many bytes. Padding leaves few such lengths. */
export const isSealedLength = (bytes: number): boolean =>
  bytes > aeadOverhead && padmeLength(bytes - aeadOverhead) === bytes - aeadOverhead;

/**
 * Decrypts the first of the readings that is authentic.
 *
 * @param readings - what may be the ciphertext
 * @returns the content, and the key, which the caller wipes
 * @throws InputError PASSPHRASE_WRONG, also for altered data
 */
export async function openState(
  readings: readonly Uint8Array[],
  salt: Uint8Array,
  passphrase: string,
  aad: Uint8Array,
): Promise<{ readonly content: Uint8Array; readonly key: Uint8Array }> {
  let cause: unknown;
  for (const form of formsOf(passphrase)) {
    const key = await keyOf(form, salt);
    try {
      for (const sealed of readings) {
        try {
          return { content: openPadded(key, sealed, aad), key: key.slice() };
        } catch (error) {
          if (!(error instanceof CryptoError)) throw error;
          cause = error;
        }
      }
    } finally {
      key.fill(0);
    }
  }
  throw new InputError('PASSPHRASE_WRONG', 'exported state cannot be decrypted: wrong passphrase or altered text', {
    cause,
  });
}

/** Generated words may be typed with numbers, capitals, commas or hyphens, or as their first four letters. */
function formsOf(passphrase: string): string[] {
  const { status, words } = checkSeedPhrase(passphrase);
  const isCode = status !== 'unknown-words' && words.length >= CODE_WORDS;
  return [...new Set([...(isCode ? [words.join(' ')] : []), ...passphraseForms(passphrase)])];
}

function keyOf(passphrase: string, salt: Uint8Array): Promise<Uint8Array> {
  if (!canNormalize(passphrase)) throw new InputError('PASSPHRASE_UNSUPPORTED', `passphrase ${TOO_NEW}`);
  return argon2id(utf8(passphrase.normalize('NFKC')), salt, { ...KDF_FLOOR, outputBytes: 32 });
}
