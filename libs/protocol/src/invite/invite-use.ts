/** Proof that an enrolment holds an invite token. */
import {
  canonicalize,
  decodeBase64url,
  encodeBase64url,
  hkdfSha512,
  signingKeyPairFromSeed,
  utf8,
  verifyEd25519,
  type SigningKey,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import {
  publicKeyText,
  signatureField,
  signingKeyField,
  type FederationId,
  type SigningKeyText,
} from '../statements/fields.js';
import * as z from 'zod';

const SEED_BYTES = 32;

/**
 * Binds an invite to one owner key. The token stays on the device, because a guardian that saw it could spend it
 * elsewhere on its own key.
 */
export const inviteUse = z.object({ tokenKey: signingKeyField, tokenSignature: signatureField });
type InviteUse = z.infer<typeof inviteUse>;

/** Derives the key pair of an invite's 16-byte token. Guardians know the public key from the `invite` statement. */
export function inviteKeyOf(token: Uint8Array): SigningKey {
  const seed = hkdfSha512(token, new Uint8Array(), utf8('wardkeep/1/invite-key'), SEED_BYTES);
  try {
    return signingKeyPairFromSeed(seed);
  } finally {
    seed.fill(0);
  }
}

/** Signs the use of a 16-byte enrolment token for one owner key (base64url) in one federation. */
export function signInviteUse(token: Uint8Array, federationId: FederationId, ownerKey: string): InviteUse {
  const key = inviteKeyOf(token);
  return {
    tokenKey: publicKeyText(key),
    tokenSignature: encodeBase64url(key.sign(bytesOf(federationId, ownerKey))),
  };
}

/**
 * Verifies that the enrolling owner holds the token. The caller must check that the invite is still valid.
 *
 * @param ownerKey - the enrolling key, base64url
 * @throws ProtocolError SIGNATURE_INVALID
 */
export function verifyInviteUse(use: InviteUse, federationId: FederationId, ownerKey: string): SigningKeyText {
  const { tokenKey, tokenSignature } = use;
  if (!verifyEd25519(decodeBase64url(tokenKey), bytesOf(federationId, ownerKey), decodeBase64url(tokenSignature))) {
    throw new ProtocolError('SIGNATURE_INVALID', 'tokenSignature does not verify for this owner key and federation');
  }
  return tokenKey;
}

/** The bytes that an enrolment token's key signs. */
function bytesOf(federationId: FederationId, ownerKey: string): Uint8Array {
  return utf8(`wardkeep/1/invite-use\n${canonicalize({ federationId, ownerKey })}`);
}
