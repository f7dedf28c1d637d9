/** The claim parcel: the identity and contact details of a claimant, heir or deceased, sealed to each guardian. */
import {
  decodeBase64url,
  encodeBase64url,
  equalBytes,
  fromUtf8,
  padToBlock,
  unpadBlock,
  utf8,
  type Rng,
} from '@wardkeep/crypto/internal';
import { openSealed, sealTo, type OpeningKeys } from '../encryption/hpke-seal.js';
import { identityDigest, lookupId, type LookupId } from '../encryption/identity/lookup-id.js';
import { isTruncationOf } from '../encryption/identity/mrz-name.js';
import {
  normalizeIdentity,
  type IdentityInput,
  type NormalizedIdentity,
} from '../encryption/identity/normalize-identity.js';
import { plainIdentity, plainText, typedIdentity, typedText } from '../encryption/identity/typed-identity.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import { nonceField } from '../statements/fields.js';
import * as z from 'zod';
import { sealToEach, type NamedParcels } from '../encryption/attached-parcels.js';
import type { SealedConfig } from '../membership/config.js';

export const claimantDetails = z.strictObject({
  identity: typedIdentity,
  nonce: nonceField,
  /** The claimant's contact details for the identity check. */
  contact: typedText(200),
  /** Other names of the deceased, in an inheritance claim. */
  otherNames: z.array(typedIdentity).min(1).max(2).optional(),
  /** The claimant's identity, if it differs from the owner's. */
  claimant: typedIdentity.optional(),
});
/** The plaintext of a claim parcel. */
export type ClaimantDetails = z.infer<typeof claimantDetails>;

/** The context that a claim parcel is bound to. */
export interface ClaimParcelContext {
  readonly federationId: string;
  readonly epoch: number;
  /** Session key of the claim, base64url. */
  readonly sessionKey: string;
  /** Sealing key of the guardian, base64url. */
  readonly recipient: string;
  /** Identity digest of the claim, base64url. */
  readonly identityDigest: string;
}

/**
 * Seals a claimant's details to one guardian, padded to a multiple of 1 KiB.
 *
 * @returns base64url
 * @throws ProtocolError CLAIM_INVALID if the details are malformed
 */
export async function sealClaimParcel(context: ClaimParcelContext, details: ClaimantDetails): Promise<string> {
  const parsed = claimantDetails.safeParse(details);
  if (!parsed.success)
    throw new ProtocolError('CLAIM_INVALID', `claim details: ${parsed.error.issues[0]?.message ?? 'malformed'}`);
  return sealTo(sealContext(context), padToBlock(utf8(JSON.stringify(parsed.data)), LIMITS.identityPaddedBytes));
}

/**
 * Opens this guardian's claim parcel. Its content is the claimant's unverified assertion.
 *
 * @param context - from the verified claim
 * @param sealed - already checked against the claim's digest
 * @throws ProtocolError CLAIM_INVALID if decryption fails or the content is malformed
 */
export async function openClaimParcel(
  context: ClaimParcelContext,
  keyPair: OpeningKeys,
  sealed: string,
): Promise<ClaimantDetails> {
  let content: unknown;
  try {
    const padded = await openSealed(sealContext(context), keyPair, sealed);
    content = JSON.parse(fromUtf8(unpadBlock(padded, LIMITS.identityPaddedBytes)));
  } catch {
    // Omit the cause: a JSON syntax error quotes the plaintext.
    throw new ProtocolError('CLAIM_INVALID', 'claim parcel cannot be decrypted');
  }
  const details = claimantDetails.safeParse(content);
  if (!details.success) throw new ProtocolError('CLAIM_INVALID', 'claim parcel does not contain a valid identity');
  return details.data;
}

/**
 * Checks an identity against a claim's digest. Costs one Argon2id call.
 *
 * Before approving, a guardian must call this with the identity that it read from the documents itself, not with the
 * claimant's input.
 *
 * @param expected - all base64url
 * @param now - milliseconds since 1970
 * @returns the lookup id if they match, otherwise null
 * @throws ProtocolError IDENTITY_MALFORMED, IDENTITY_DATE_INVALID, SCRIPT_NOT_SUPPORTED
 */
export async function matchIdentity(
  identity: IdentityInput,
  expected: { readonly federationId: string; readonly nonce: string; readonly identityDigest: string },
  now: number,
): Promise<LookupId | null> {
  const { canonical } = normalizeIdentity(identity, now);
  const found = await lookupId(canonical, decodeBase64url(expected.federationId));
  const digest = identityDigest(found, decodeBase64url(expected.nonce));
  return equalBytes(digest, decodeBase64url(expected.identityDigest)) ? found : null;
}

/**
 * Whether one of two different identities may be the other, truncated by a machine-readable zone.
 *
 * This only prompts a guardian to enter the name as in the visual zone, or as in the claim if the documents show that
 * too. It is no reason to approve, since a parent's name may be a prefix of a child's.
 *
 * @param now - milliseconds since 1970
 * @throws ProtocolError as `normalizeIdentity`
 */
export function mayBeTruncatedName(one: IdentityInput, other: IdentityInput, now: number): boolean {
  const [first, second] = [normalizeIdentity(one, now), normalizeIdentity(other, now)];
  const isCut = (short: NormalizedIdentity, full: NormalizedIdentity): boolean =>
    short.warnings.some((warning) => warning === 'MRZ_TRUNCATED' || warning === 'MRZ_TRUNCATES') &&
    isTruncationOf(short.canonical, full.canonical);
  return isCut(first, second) || isCut(second, first);
}

function sealContext(context: ClaimParcelContext) {
  const { federationId, epoch, sessionKey, recipient, identityDigest: subject } = context;
  return { type: 'claim-parcel', federationId, epoch, sender: sessionKey, recipient, subject };
}

interface PersonToSeal {
  readonly config: SealedConfig;
  /** The sender's public key, base64url. */
  readonly sessionKey: string;
  readonly identity: IdentityInput;
  /** May be empty. */
  readonly contact: string;
  /** Milliseconds since 1970. */
  readonly now: number;
}

/** A person's identity digest, with the parcels that open it. */
interface SealedPerson extends NamedParcels {
  /** SHA-256(lookupId ‖ nonce), base64url. */
  readonly identityDigest: string;
}

/**
 * Seals an identity and a contact to every guardian, under a fresh nonce. One Argon2id call.
 *
 * @throws ProtocolError as `normalizeIdentity`, and CLAIM_INVALID
 */
export async function sealPerson(
  { config, sessionKey, identity, contact, now }: PersonToSeal,
  rng: Rng,
): Promise<SealedPerson> {
  const nonce = rng.bytes(32);
  const found = await lookupId(normalizeIdentity(identity, now).canonical, decodeBase64url(config.federationId));
  const digest = encodeBase64url(identityDigest(found, nonce));
  found.fill(0);
  const details = { identity: plainIdentity(identity), nonce: encodeBase64url(nonce), contact: plainText(contact) };
  return { identityDigest: digest, ...(await sealDetails(config, { sessionKey, identityDigest: digest }, details)) };
}

/** @throws ProtocolError CLAIM_INVALID if the details are malformed */
export function sealDetails(
  config: SealedConfig,
  about: Pick<ClaimParcelContext, 'sessionKey' | 'identityDigest'>,
  details: ClaimantDetails,
): Promise<NamedParcels> {
  const { federationId, epoch } = config;
  return sealToEach(config, (recipient) => sealClaimParcel({ federationId, epoch, ...about, recipient }, details));
}
