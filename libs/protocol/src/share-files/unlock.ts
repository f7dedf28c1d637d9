/** Decrypts a share file with whatever locks it: a passphrase, or the key of a rescue sheet. */
import {
  CryptoError,
  decryptAge,
  decryptAgeWithKey,
  unwrapAgeFileKey,
  type AgeKey,
  type Chunks,
  type SecretBytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError, type ProtocolErrorCode } from '../errors.js';
import { openContainer, passphrasesToTry, peekAt } from './container.js';

/** A rescue sheet, or the key that it unwraps for one file. If there is a fingerprint, the file's root key must have it. */
export type SheetKey = AgeKey & { readonly fingerprint?: string };
/** A passphrase as typed, or several readings of it with the likeliest first; a sheet's key; or null to try without either. */
export type ShareFileSecret = string | readonly string[] | SheetKey | null;
/** What a share file needs to be opened. */
export type ShareFileLock = 'passphrase' | 'sheet' | 'none';

/** This many of a file's first bytes hold its header and first chunk, even in armor and UTF-16. */
export const SHARE_FILE_START_BYTES = 262_144;
/** Holds the age header of a file with up to ten recipients. A node writes one. */
const AGE_HEADER_BYTES = 16_384;

/** Whether a secret comes from a rescue sheet. */
export const isSheetKey = (secret: ShareFileSecret): secret is SheetKey =>
  typeof secret === 'object' && secret !== null && !Array.isArray(secret);

/** The lock that an age file's first stanza names, or null if the file is damaged there or has another kind. */
function findLock(start: Uint8Array): ShareFileLock | null {
  const [, stanza = ''] = String.fromCharCode(...start.subarray(0, 64)).split('\n');
  if (stanza.startsWith('-> mlkem768x25519 ')) return 'sheet';
  return stanza.startsWith('-> scrypt ') ? 'passphrase' : null;
}

/**
 * Tells what opens a share file; `none` also for what is no share file. Only its first bytes are read, and the stream is left open.
 *
 * @throws ProtocolError SHARE_FILE_UNKNOWN, SHARE_FILE_TRUNCATED or SHARE_FILE_ALTERED for damaged armor
 */
export async function shareFileLock(file: Chunks | Uint8Array): Promise<ShareFileLock> {
  const { kind, content } = await openContainer(file);
  if (kind !== 'encrypted') return 'none';
  const { start } = await peekAt(content).catch(throwShareFileError);
  return findLock(start) ?? 'passphrase';
}

/**
 * Unwraps the key that opens this one file, so that a node can read the file without learning the sheet's key.
 *
 * @param file - the file, or its first {@link SHARE_FILE_START_BYTES}; a stream is left open
 * @throws ProtocolError RESCUE_SHEET_WRONG, SHARE_FILE_UNKNOWN, SHARE_FILE_TRUNCATED, SHARE_FILE_ALTERED
 */
export async function unwrapShareFileKey(file: Chunks | Uint8Array, identity: SecretBytes): Promise<SecretBytes> {
  const { kind, content } = await openContainer(file);
  if (kind === 'plain')
    throw new ProtocolError(
      'RESCUE_SHEET_WRONG',
      'share file is not encrypted, so it was not made for this rescue sheet',
    );
  return peekAt(content, AGE_HEADER_BYTES)
    .then(({ start }) => unwrapAgeFileKey(start, identity))
    .catch(throwShareFileError);
}

/** Decrypts the content of an encrypted container, with the errors of `openShareFile`. */
export async function* decryptShareFile(content: Chunks, secret: ShareFileSecret): AsyncGenerator<Uint8Array> {
  try {
    const { start, whole } = await peekAt(content);
    const lock = findLock(start);
    if (lock === 'sheet' && !isSheetKey(secret))
      throw new ProtocolError(
        'RESCUE_SHEET_MISSING',
        "share file has no passphrase: its guardian's rescue sheet opens it",
      );
    if (secret === null || (lock === 'passphrase' && isSheetKey(secret)))
      throw new ProtocolError('PASSPHRASE_MISSING', 'share file is encrypted: its passphrase is needed');
    yield* isSheetKey(secret) ? decryptAgeWithKey(whole, secret) : decryptAge(whole, passphrasesToTry([secret].flat()));
  } catch (cause) {
    throwShareFileError(cause);
  }
}

const CODES: Readonly<Record<string, ProtocolErrorCode>> = {
  PASSPHRASE_WRONG: 'PASSPHRASE_WRONG',
  FILE_MALFORMED: 'SHARE_FILE_UNKNOWN',
  FILE_TRUNCATED: 'SHARE_FILE_TRUNCATED',
  FILE_ALTERED: 'SHARE_FILE_ALTERED',
};

/** Translates errors of the age container into share file errors. */
function throwShareFileError(cause: unknown): never {
  if (!(cause instanceof CryptoError)) throw cause;
  if (cause.code === 'AGE_IDENTITY_WRONG') {
    const why = "the file was made for an earlier or later sheet, or for another guardian's";
    throw new ProtocolError('RESCUE_SHEET_WRONG', `rescue sheet does not open this share file: ${why}`, { cause });
  }
  const code = CODES[cause.code];
  throw code === undefined ? cause : new ProtocolError(code, cause.message, { cause });
}
