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
import { identityDigest, type LookupId } from '../encryption/identity/lookup-id.js';
import { ProtocolError } from '../errors.js';
import {
  digestField,
  publicKeyText,
  signatureField,
  signingKeyField,
  type FederationId,
  type SigningKeyText,
} from '../statements/fields.js';
import * as z from 'zod';

const SEED_BYTES = 32;
const SLIP_BYTES = 32;

/**
 * Binds an invite to one owner key. The token stays on the device, because a guardian that saw it could spend it
 * elsewhere on its own key.
 */
export const inviteUse = z.object({
  tokenKey: signingKeyField,
  tokenSignature: signatureField,
  /** Opens a slip's `identityDigest`, if the slip is for the identity that is being enrolled. */
  slipNonce: digestField.optional(),
});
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

/** What a device keeps of an identity until its enrolment is complete, so that it can present a slip that comes later. */
export function slipSaltOf(lookupId: LookupId): string {
  return encodeBase64url(hkdfSha512(lookupId, new Uint8Array(), utf8('wardkeep/1/slip-salt'), SLIP_BYTES));
}

/**
 * The nonce of a slip's digest. It needs the token, so guardians cannot test names against an unused slip. It also needs the
 * name, so they learn nothing when a shared phone presents one person's slip with another's backup.
 */
function slipNonceOf(token: Uint8Array, slipSalt: string): Uint8Array {
  return hkdfSha512(token, decodeBase64url(slipSalt), utf8('wardkeep/1/slip-nonce'), SLIP_BYTES);
}

/** The `identityDigest` of the slip with this token for this person. */
export function slipDigestOf(token: Uint8Array, lookupId: LookupId): string {
  return encodeBase64url(identityDigest(lookupId, slipNonceOf(token, slipSaltOf(lookupId))));
}

/** Whether a slip's digest names the person whose version is being staged. */
export function isSlipFor(digest: string, lookupId: LookupId, slipNonce: string | undefined): boolean {
  return slipNonce !== undefined && encodeBase64url(identityDigest(lookupId, decodeBase64url(slipNonce))) === digest;
}

/**
 * Signs the use of a 16-byte enrolment token for one owner key (base64url) in one federation.
 *
 * @param slipSalt - {@link slipSaltOf} the enrolled identity; without it, a slip admits nobody
 */
export function signInviteUse(
  token: Uint8Array,
  federationId: FederationId,
  ownerKey: string,
  slipSalt?: string,
): InviteUse {
  const key = inviteKeyOf(token);
  return {
    tokenKey: publicKeyText(key),
    tokenSignature: encodeBase64url(key.sign(bytesOf(federationId, ownerKey))),
    ...(slipSalt !== undefined && { slipNonce: encodeBase64url(slipNonceOf(token, slipSalt)) }),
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
