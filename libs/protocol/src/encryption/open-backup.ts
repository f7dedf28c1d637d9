/** Decrypts a backup from the shares that guardians released (docs/protocol/encryption.md). */
import {
  combineShards,
  consumeBytes,
  CryptoError,
  decodeBase64url,
  encodeBase64url,
  openAead,
  sha256,
  viewUnpadded,
  type Bytes,
  type ScalarBytes,
  type SecretBytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import type { Path } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { parseBundle, type Bundle } from './bundle.js';
import { encryptedKeyAad, headerHash, payloadAad } from './header.js';
import { deriveKek } from './path-keys.js';
import type { StretchedMemorable } from './stretch.js';

/** Input to {@link openBackup}, available once t guardians have released their shares. */
export interface ReleasedBackup {
  /** The manifest body, with its MAC already verified. */
  readonly manifest: Body<'manifest'>;
  readonly path: Path;
  readonly stretched: StretchedMemorable;
  /** The threshold OPRF output, 64 bytes. */
  readonly rwd: Uint8Array;
  /** s, combined from t shares. */
  readonly releaseSecret: ScalarBytes;
  /** At least t shards, with their digests already verified. */
  readonly shards: readonly Uint8Array[];
  /** The ciphertext C. */
  readonly payload: Uint8Array;
}

/**
 * Combines at least t shards into the encrypted key E and checks its digest, because Shamir combination does not detect
 * wrong shards.
 *
 * @param expectedDigest - SHA-256 of E from the manifest, base64url
 * @throws ProtocolError SHARDS_MISMATCH
 */
export async function combineEncryptedKey(shards: readonly Uint8Array[], expectedDigest: string): Promise<Bytes> {
  let combined: Bytes | null = null;
  try {
    combined = await combineShards(shards);
  } catch (error) {
    if (!(error instanceof CryptoError)) throw error;
  }
  if (combined === null || encodeBase64url(sha256(combined)) !== expectedDigest) {
    throw new ProtocolError('SHARDS_MISMATCH', 'shards do not combine to the encrypted key of the manifest');
  }
  return combined;
}

/**
 * Decrypts a backup: shards → encrypted key E → data key (DEK) → payload C → bundle.
 *
 * @returns the bundle; the caller wipes its secrets
 * @throws ProtocolError SHARDS_MISMATCH, PAYLOAD_DIGEST_MISMATCH, BUNDLE_INVALID
 * @throws CryptoError AEAD_FAILED if the memorable information, rwd or s do not belong to this manifest
 */
export async function openBackup(released: ReleasedBackup): Promise<Bundle> {
  const { manifest, path } = released;
  const header = manifest.header.paths[path];
  const expectedDigest = manifest.encryptedKeyDigests[path];
  if (header === undefined || expectedDigest === undefined) {
    throw new ProtocolError('MANIFEST_INVALID', `backup has no path ${path}`);
  }
  requirePayload(released.payload, manifest.payload);
  const hash = headerHash(manifest.federationId, manifest.header);
  const encryptedKey = await combineEncryptedKey(released.shards, expectedDigest);
  const kek = deriveKek(released.stretched, released.rwd, released.releaseSecret, decodeBase64url(header.salt), path);
  const padded = openPayload(released.payload, payloadAad(hash), {
    kek,
    encryptedKey,
    aad: encryptedKeyAad(path, hash),
  });
  return consumeBytes(padded, (plaintext) => parseBundle(viewUnpadded(plaintext)));
}

/** Decrypts E and then C. Wipes both keys, also on failure. */
function openPayload(
  payload: Uint8Array,
  payloadData: Uint8Array,
  lock: { readonly kek: SecretBytes; readonly encryptedKey: Uint8Array; readonly aad: Uint8Array },
): Bytes {
  let dek: Bytes | undefined;
  try {
    dek = openAead(lock.kek.reveal(), lock.encryptedKey, lock.aad);
    return openAead(dek, payload, payloadData);
  } finally {
    lock.kek.wipe();
    dek?.fill(0);
  }
}

/**
 * Checks the payload C against the manifest's digest and length.
 *
 * @throws ProtocolError PAYLOAD_DIGEST_MISMATCH
 */
export function requirePayload(payload: Uint8Array, expected: Body<'manifest'>['payload']): void {
  if (payload.length !== expected.length || encodeBase64url(sha256(payload)) !== expected.digest) {
    throw new ProtocolError('PAYLOAD_DIGEST_MISMATCH', 'payload does not match the digest in the manifest');
  }
}
