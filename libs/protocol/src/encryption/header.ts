/** Binds a backup's pieces to its header: the header hash, AEAD associated data and the manifest MAC. */
import {
  canonicalize,
  concatBytes,
  decodeBase64url,
  encodeBase64url,
  equalBytes,
  hmacSha256,
  sha256,
  utf8,
  type Bytes,
  type SecretBytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import type { ManifestHeader } from '../statements/backups.js';
import type { FederationId, Path } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';

/** The manifest's core: the fields that its MACs cover. */
type ManifestCore = Pick<Body<'manifest'>, 'header' | 'encryptedKeyDigests' | 'payload'>;

/** The hash that binds E and C to the header: SHA-256("wardkeep/1/header\\n" ‖ JCS\{federationId, header\}). */
export function headerHash(federationId: FederationId, header: ManifestHeader): Bytes {
  return sha256(utf8(`wardkeep/1/header\n${canonicalize({ federationId, header })}`));
}

/** Associated data of the encrypted key E of one path. */
export function encryptedKeyAad(path: Path, hash: Uint8Array): Bytes {
  return concatBytes(utf8(`wardkeep/1/E/${path}`), hash);
}

/** Associated data of the payload C. */
export function payloadAad(hash: Uint8Array): Bytes {
  return concatBytes(utf8('wardkeep/1/C'), hash);
}

/**
 * HMAC of the manifest's core under one path's manifest key. It lets a claimant who knows the memorable information
 * detect tampering without the owner key.
 *
 * @param core - other members are ignored
 * @returns base64url
 */
export function manifestMac(manifestKey: SecretBytes, federationId: FederationId, core: ManifestCore): string {
  const { header, encryptedKeyDigests, payload } = core;
  const message = canonicalize({ federationId, core: { header, encryptedKeyDigests, payload } });
  return encodeBase64url(hmacSha256(manifestKey.reveal(), utf8(`wardkeep/1/manifest-mac\n${message}`)));
}

/** @throws ProtocolError MANIFEST_MAC_INVALID */
export function verifyManifestMac(manifestKey: SecretBytes, path: Path, body: Body<'manifest'>): void {
  const found = body.macs[path];
  const expected = manifestMac(manifestKey, body.federationId, body);
  if (found === undefined || !equalBytes(decodeBase64url(found), decodeBase64url(expected))) {
    throw new ProtocolError('MANIFEST_MAC_INVALID', `mac of path ${path} does not match the manifest`);
  }
}
