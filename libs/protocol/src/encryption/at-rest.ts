/**
 * Keys and associated data for encryption at rest, in a guardian's database and share files. Nodes write this format,
 * and emergency recovery reads it without a node.
 */
import {
  concatBytes,
  hkdfSha512,
  openAead,
  parseScalar,
  SecretBytes,
  utf8,
  CryptoError,
} from '@wardkeep/crypto/internal';
import type { Path } from '../statements/fields.js';
import type { HeldParts } from './parcel.js';

const KEY_BYTES = 32;

export interface NodeKeyName {
  readonly kind: string;
  readonly epoch: number;
  readonly generation: number;
}

/**
 * Derives a 32-byte subkey with HKDF-SHA-512 (RFC 5869). The root key itself never encrypts anything. The purposes are
 * `node-keys`, `lookup`, `own`, `digest` and `unseal/ID`.
 *
 * @param root - 32 bytes
 */
export function deriveFromRoot(root: Uint8Array, purpose: 'node-keys' | 'lookup' | 'own' | (string & {})): SecretBytes {
  const derived = hkdfSha512(root, new Uint8Array(), utf8(`wardkeep/1/root/${purpose}`), KEY_BYTES);
  const key = SecretBytes.from(derived);
  derived.fill(0);
  return key;
}

/** Associated data of a wrapped node key. */
export const nodeKeyAad = ({ kind, epoch, generation }: NodeKeyName): Uint8Array =>
  utf8(`wardkeep/1/node-key/${kind}/${String(epoch)}/${String(generation)}`);

/**
 * Associated data of a value encrypted at rest.
 *
 * @param epoch - the epoch of the storage key, or `none` for node-local data
 * @param context - table, column and row, so that a ciphertext cannot be moved to another cell
 */
export const atRestAad = (epoch: number | 'none', context: string): Uint8Array =>
  utf8(`wardkeep/1/at-rest/${String(epoch)}/${context}`);

/** The at-rest context of the shares of one path. It authenticates their layout: with a blinding (suite 2), or without. */
export const partsContext = (manifestId: string, path: Path, isBlinded = false): string =>
  `backup_parts/sealed/${manifestId}/${path}${isBlinded ? '/blinded' : ''}`;

/** Encodes shares for encryption as kᵢ (32) ‖ sᵢ (32) ‖ bᵢ (32, if any) ‖ shard. The caller wipes the result. */
export const encodeHeldParts = ({ oprfPart, releasePart, blindingPart, shard }: HeldParts): Uint8Array =>
  concatBytes(oprfPart, releasePart, blindingPart ?? new Uint8Array(), shard.reveal());

function decodeParts(plain: Uint8Array, isBlinded: boolean): HeldParts {
  const scalarAt = (at: number) => parseScalar(plain.subarray(at * KEY_BYTES, (at + 1) * KEY_BYTES));
  return {
    oprfPart: scalarAt(0),
    releasePart: scalarAt(1),
    ...(isBlinded && { blindingPart: scalarAt(2) }),
    shard: SecretBytes.from(plain.subarray((isBlinded ? 3 : 2) * KEY_BYTES)),
  };
}

/**
 * Reads stored shares of either layout.
 *
 * @param decrypt - opens them under a context; its result is wiped
 * @throws CryptoError AEAD_FAILED, SCALAR_INVALID
 */
export function readHeldParts(manifestId: string, path: Path, decrypt: (context: string) => Uint8Array): HeldParts {
  const read = (isBlinded: boolean): HeldParts => {
    const plain = decrypt(partsContext(manifestId, path, isBlinded));
    try {
      return decodeParts(plain, isBlinded);
    } finally {
      plain.fill(0);
    }
  };
  try {
    return read(true);
  } catch (error) {
    if (error instanceof CryptoError && error.code === 'AEAD_FAILED') return read(false);
    throw error;
  }
}

/**
 * Decrypts the shares of one path with a storage key.
 *
 * @throws CryptoError AEAD_FAILED, SCALAR_INVALID
 */
export function openHeldParts(
  storageKey: Uint8Array,
  { epoch, manifestId, path }: { readonly epoch: number; readonly manifestId: string; readonly path: Path },
  sealed: Uint8Array,
): HeldParts {
  return readHeldParts(manifestId, path, (context) => openAead(storageKey, sealed, atRestAad(epoch, context)));
}
