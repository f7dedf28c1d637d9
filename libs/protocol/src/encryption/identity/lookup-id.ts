/** Lookup ids, the slow hash of an identity that indexes backups, and the salted digests that hide them. */
import { argon2id, sha256, type Bytes } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../../errors.js';
import { encodeCanonicalIdentity, type CanonicalIdentity } from './canonical-identity.js';

declare const lookupIdBrand: unique symbol;
declare const identityDigestBrand: unique symbol;

/** The 32-byte key under which nodes find an identity's backups. Never log it; store or send it only encrypted. */
export type LookupId = Bytes & { readonly [lookupIdBrand]: true };

/** A 32-byte hiding commitment to a {@link LookupId}, used in manifests, claims and logs. */
type IdentityDigest = Bytes & { readonly [identityDigestBrand]: true };

/** Version of {@link lookupId}: normalisation version 2 and these Argon2id parameters. */
export const LOOKUP_VERSION = 2;

/** Argon2id (RFC 9106) parameters of lookup version 2. */
export const LOOKUP_KDF = Object.freeze({ memoryKib: 64 * 1024, passes: 3, parallelism: 4, outputBytes: 32 });

const FEDERATION_ID_BYTES = 32;
const LOOKUP_ID_BYTES = 32;
const NONCE_BYTES = 32;

/**
 * Derives an identity's lookup id, version 2: Argon2id(canonical identity, salt = federationId, 64 MiB, t = 3, p = 4).
 *
 * Names and dates of birth are guessable. An attacker with lookup ids pays one Argon2id call per candidate, and the
 * salt makes them pay again for each federation.
 *
 * @throws ProtocolError WRONG_FEDERATION when `federationId` is not 32 bytes
 */
export async function lookupId(identity: CanonicalIdentity, federationId: Uint8Array): Promise<LookupId> {
  if (federationId.length !== FEDERATION_ID_BYTES) {
    throw new ProtocolError('WRONG_FEDERATION', `federationId must be 32 bytes, got ${federationId.length}`);
  }
  const bytes = await argon2id(encodeCanonicalIdentity(identity), federationId, LOOKUP_KDF);
  return bytes as LookupId;
}

/** @throws ProtocolError IDENTITY_MALFORMED when it is not 32 bytes */
export function parseLookupId(bytes: unknown): LookupId {
  if (!(bytes instanceof Uint8Array) || bytes.length !== LOOKUP_ID_BYTES) {
    throw new ProtocolError('IDENTITY_MALFORMED', 'lookupId must be 32 bytes');
  }
  return bytes as LookupId;
}

/**
 * Commits to a lookup id: SHA-256(lookupId ‖ nonce).
 *
 * @param nonce - 32 random bytes, which are sealed to the guardians with the identity
 * @throws ProtocolError NONCE_LENGTH when the nonce is not 32 bytes
 */
export function identityDigest(id: LookupId, nonce: Uint8Array): IdentityDigest {
  if (nonce.length !== NONCE_BYTES) {
    throw new ProtocolError('NONCE_LENGTH', `identity nonce must be 32 bytes, got ${nonce.length}`);
  }
  return sha256(id, nonce) as IdentityDigest;
}
