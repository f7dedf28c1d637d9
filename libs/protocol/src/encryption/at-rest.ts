/**
 * Keys and associated data for encryption at rest, in a guardian's database and share files. Nodes write this format,
 * and emergency recovery reads it without a node.
 */
import { concatBytes, hkdfSha512, openAead, parseScalar, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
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

/** The at-rest context of the shares of one path. */
export const partsContext = (manifestId: string, path: Path): string => `backup_parts/sealed/${manifestId}/${path}`;

/** Encodes shares for encryption as kᵢ (32) ‖ sᵢ (32) ‖ shard. The caller wipes the result. */
export const encodeHeldParts = ({ oprfPart, releasePart, shard }: HeldParts): Uint8Array =>
  concatBytes(oprfPart, releasePart, shard.reveal());

/** @throws CryptoError SCALAR_INVALID */
export const decodeHeldParts = (plain: Uint8Array): HeldParts => ({
  oprfPart: parseScalar(plain.subarray(0, KEY_BYTES)),
  releasePart: parseScalar(plain.subarray(KEY_BYTES, 2 * KEY_BYTES)),
  shard: SecretBytes.from(plain.subarray(2 * KEY_BYTES)),
});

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
  const plain = openAead(storageKey, sealed, atRestAad(epoch, partsContext(manifestId, path)));
  try {
    return decodeHeldParts(plain);
  } finally {
    plain.fill(0);
  }
}
