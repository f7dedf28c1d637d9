/**
 * Files encrypted to a public key, with age's post-quantum `mlkem768x25519` recipient type: https://age-encryption.org/v1.
 * The writer needs only the recipient, and cannot read what it wrote. The identity unwraps each file's own 16-byte file key,
 * which opens that file and no other. `age -d -i` opens these files from age 1.3.
 */
import { Decrypter, Encrypter, identityToRecipient } from 'age-encryption';
import { encodeAgeIdentity, isAgeRecipient } from './age-keys.js';
import { decryptWith, encryptWith, headerError, type Chunks } from './age.js';
import { CryptoError } from './errors.js';
import { SecretBytes } from './secret-bytes.js';

/** What opens a file: an identity, several to try in turn, or the key of that one file. */
export type AgeKey = { readonly identity: SecretBytes | readonly SecretBytes[] } | { readonly fileKey: SecretBytes };

/** The public half of an identity, which begins with `age1pq1`. */
export function ageRecipientOf(identity: SecretBytes): Promise<string> {
  return identityToRecipient(encodeAgeIdentity(identity));
}

/**
 * Encrypts a stream to one recipient, in constant memory.
 *
 * @throws CryptoError PARAMETER_INVALID; any error of the input stream
 */
export async function* encryptAgeTo(plain: Chunks, recipient: string): AsyncGenerator<Uint8Array> {
  if (!isAgeRecipient(recipient))
    throw new CryptoError('PARAMETER_INVALID', 'recipient must be an age key that begins with age1pq1');
  const encrypter = new Encrypter();
  encrypter.addRecipient(recipient);
  yield* encryptWith(encrypter, plain);
}

/**
 * Decrypts a stream in constant memory. Every chunk is authenticated, but truncation is detected only at the end.
 *
 * @throws CryptoError AGE_IDENTITY_WRONG, FILE_MALFORMED, FILE_TRUNCATED; FILE_ALTERED, also for another file's key; any error of
 *   the input stream
 */
export function decryptAgeWithKey(file: Chunks, key: AgeKey): AsyncGenerator<Uint8Array> {
  return decryptWith(decrypterOf(key), file, wrongIdentity);
}

/**
 * Unwraps a file's key, and checks the header with it.
 *
 * @param start - the file's first bytes, with its whole header: 1,627 bytes for one recipient
 * @throws CryptoError AGE_IDENTITY_WRONG, FILE_MALFORMED, FILE_TRUNCATED, FILE_ALTERED
 */
export async function unwrapAgeFileKey(start: Uint8Array, identity: SecretBytes): Promise<SecretBytes> {
  try {
    return SecretBytes.from(await decrypterOf({ identity }).decryptHeader(start));
  } catch (error) {
    throw headerError(error, true, wrongIdentity);
  }
}

function decrypterOf(key: AgeKey): Decrypter {
  const decrypter = new Decrypter();
  if ('fileKey' in key) decrypter.addIdentity({ unwrapFileKey: () => key.fileKey.reveal() });
  else for (const identity of [key.identity].flat()) decrypter.addIdentity(encodeAgeIdentity(identity));
  return decrypter;
}

const wrongIdentity = (): CryptoError =>
  new CryptoError('AGE_IDENTITY_WRONG', 'identity does not open this file, or the file is altered at its beginning');
