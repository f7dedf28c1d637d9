/** Derives a path's keys from the threshold OPRF output and the release secret s (docs/protocol/encryption.md). */
import {
  concatBytes,
  hkdfSha512,
  SecretBytes,
  signingKeyPairFromSeed,
  utf8,
  type ScalarBytes,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import type { Path } from '../statements/fields.js';
import type { StretchedMemorable } from './stretch.js';

/*
 * All keys are HKDF-SHA-512 (RFC 5869) with the path's salt, and each `info` names the key and the path. The claim key
 * and manifest key need the seed and rwd, that is, the memorable information and the threshold OPRF. The key encryption
 * key also needs s, which guardians release only to an approved claim.
 */

const KEY_BYTES = 32;

/** A path's authentication keys. They prove knowledge of the memorable information and decrypt nothing. */
export interface PathKeys {
  /** Signs release requests; its public half is in the header. */
  readonly claimKey: SigningKey;
  /** Key of the manifest's HMAC for this path. */
  readonly manifestKey: SecretBytes;
}

/** Derives the claim key and manifest key from `rwd`, the 64-byte OPRF output, and the path's salt. */
export function derivePathKeys(stretched: StretchedMemorable, rwd: Uint8Array, salt: Uint8Array, path: Path): PathKeys {
  const ikm = concatBytes(stretched.seed.reveal(), rwd);
  // The seed of the claim key, which signs release requests.
  const claimSeed = hkdfSha512(ikm, salt, utf8(`wardkeep/1/claim-key/${path}`), KEY_BYTES);
  // The key of the manifest MAC.
  const manifestKey = hkdfSha512(ikm, salt, utf8(`wardkeep/1/manifest-key/${path}`), KEY_BYTES);
  try {
    return { claimKey: signingKeyPairFromSeed(claimSeed), manifestKey: SecretBytes.from(manifestKey) };
  } finally {
    for (const used of [ikm, claimSeed, manifestKey]) used.fill(0);
  }
}

/**
 * Derives the key encryption key, which decrypts the encrypted key E.
 *
 * @param rwd - the OPRF output for x under k, 64 bytes
 * @param salt - the path's salt, from the header
 * @returns 32 bytes; the caller wipes them
 */
export function deriveKek(
  stretched: StretchedMemorable,
  rwd: Uint8Array,
  releaseSecret: ScalarBytes,
  salt: Uint8Array,
  path: Path,
): SecretBytes {
  const ikm = concatBytes(stretched.seed.reveal(), rwd, releaseSecret);
  const kek = hkdfSha512(ikm, salt, utf8(`wardkeep/1/kek/${path}`), KEY_BYTES);
  try {
    return SecretBytes.from(kek);
  } finally {
    ikm.fill(0);
    kek.fill(0);
  }
}
