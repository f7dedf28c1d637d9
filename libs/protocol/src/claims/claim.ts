/** Builds and verifies claims and their withdrawals (docs/protocol/claims.md). */
import {
  concatBytes,
  decodeBase64url,
  encodeBase64url,
  generateSealingKeyPair,
  generateSigningKeyPair,
  requireSealingKey,
  sha256,
  sixWords,
  utf8,
  type Rng,
  type SealingKeyPair,
  type SigningKey,
  requireEntry,
} from '@wardkeep/crypto/internal';
import { requireParcelForEach, type ClaimParcel } from '../encryption/attached-parcels.js';
import { identityDigest, lookupId, type LookupId } from '../encryption/identity/lookup-id.js';
import { normalizeIdentity, type IdentityInput } from '../encryption/identity/normalize-identity.js';
import { plainIdentity, plainText } from '../encryption/identity/typed-identity.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import { commonFields, signStatement, type ParsedStatement, type VerifiedStatement } from '../statements/envelope.js';
import { publicKeyText, type FederationId, type StatementId, sealingKeyField } from '../statements/fields.js';
import { verifyParsed } from '../statements/verify.js';
import { sealDetails, type ClaimantDetails } from './claim-parcel.js';
import { claimRules } from '../decision/votes/claim-rules.js';

/** A claim's session keys. Their holder is the claimant. */
export interface ClaimSession {
  readonly signing: SigningKey;
  readonly sealing: SealingKeyPair;
}

export interface BuiltClaim {
  readonly claim: ParsedStatement<'claim'>;
  /** One for each guardian, sorted by index. */
  readonly parcels: readonly ClaimParcel[];
  readonly session: ClaimSession;
  /** The claimed identity's lookup id. Secret; needed to enrol again after the recovery. */
  readonly lookupId: LookupId;
}

/** A claim that is signed by its own session key, is for this federation, and has a parcel for every guardian. */
type VerifiedClaim = VerifiedStatement<'claim'>;

/** The claimant of an inheritance claim. */
export interface Heir {
  readonly identity: IdentityInput;
  /** Up to two other names of the deceased, as in their documents. */
  readonly otherNames?: readonly IdentityInput[] | undefined;
  /** The same heir's earlier claim, made on a device that is lost. */
  readonly continues?: StatementId | undefined;
}

interface ClaimInput {
  readonly config: SealedConfig;
  readonly identity: IdentityInput;
  /** The claimant's contact details for guardians; may be empty. */
  readonly contact: string;
  /** Makes it an inheritance claim. `identity` is then that of the deceased. */
  readonly heir?: Heir | undefined;
  /** Makes it a practice claim, under an invented identity. */
  readonly practice?: boolean;
  /** Milliseconds since 1970. */
  readonly now: number;
  /**
   * Supplies the signing time; defaults to `now`. Hashing the names can take a slow device a minute, and guardians
   * reject older claims.
   */
  readonly signedAt?: () => number;
}

/**
 * Builds a claim with fresh session keys, and seals the identities to each guardian. Costs one Argon2id call per name.
 *
 * @throws ProtocolError as `normalizeIdentity`, and CLAIM_INVALID
 */
export async function buildClaim(input: ClaimInput, rng: Rng): Promise<BuiltClaim> {
  const { config, identity, contact, now, heir, signedAt = () => now } = input;
  const session = { signing: generateSigningKeyPair(rng), sealing: generateSealingKeyPair(rng) };
  const sessionKey = publicKeyText(session.signing);
  const nonce = rng.bytes(32);
  const { otherNames = [] } = heir ?? {};
  if (otherNames.length > 2) throw new ProtocolError('CLAIM_INVALID', 'a claim must name at most two other names');
  const named = [identity, ...otherNames, ...(heir === undefined ? [] : [heir.identity])];
  const canonical = named.map((each) => normalizeIdentity(each, now).canonical);
  const found: LookupId[] = [];
  // Sequential, because each call uses 64 MiB.
  for (const each of canonical) found.push(await lookupId(each, decodeBase64url(config.federationId)));
  const digests = found.map((each) => encodeBase64url(identityDigest(each, nonce)));
  const [own, digest] = [requireEntry(found[0]), requireEntry(digests[0])];
  const others = digests.slice(1, 1 + otherNames.length);
  const details: ClaimantDetails = {
    identity: plainIdentity(identity),
    nonce: encodeBase64url(nonce),
    contact: plainText(contact),
    ...(otherNames.length === 0 ? {} : { otherNames: otherNames.map((each) => plainIdentity(each)) }),
    ...(heir === undefined ? {} : { claimant: plainIdentity(heir.identity) }),
  };
  const { parcels, parcelDigests } = await sealDetails(config, { sessionKey, identityDigest: digest }, details);
  const kind = heir === undefined ? 'recovery' : 'inheritance';
  const claim = signStatement<'claim'>(
    {
      type: 'claim',
      ...commonFields(config, 'claimant', session.signing, signedAt()),
      kind,
      path: claimRules(kind).path,
      configId: config.id,
      sealingKey: sealingKeyField.parse(encodeBase64url(session.sealing.publicKey)),
      identityDigest: digest,
      ...(others.length === 0 ? {} : { otherDigests: others }),
      claimantDigest: heir === undefined ? null : (digests.at(-1) ?? null),
      ...(heir?.continues === undefined ? {} : { continues: heir.continues }),
      parcelDigests,
      ...(input.practice === true ? { practice: true as const } : {}),
    },
    session.signing,
  );
  return { claim, parcels, session, lookupId: own };
}

/**
 * Verifies a claim of any epoch in the chain. It is self-signed, so this proves nothing about the claimant's identity;
 * guardians' votes do that.
 *
 * @throws ProtocolError as `verifyParsed`, WRONG_CONFIG, CLAIM_INVALID
 */
export function verifyParsedClaim(parsed: ParsedStatement<'claim'>, membership: Membership): VerifiedClaim {
  const { body } = parsed;
  const { config } = membership.getConfig(body.configId);
  const expected = { federationId: config.federationId, epoch: config.epoch, signerKey: body.signer.key };
  const claim = verifyParsed(parsed, expected);
  const rules = claimRules(body.kind);
  if (body.path !== rules.path) throw new ProtocolError('CLAIM_INVALID', `path of the claim must be ${rules.path}`);
  const names = [
    body.identityDigest,
    ...(body.otherDigests ?? []),
    ...(body.claimantDigest === null ? [] : [body.claimantDigest]),
  ];
  const hasMore = body.otherDigests !== undefined || body.continues !== undefined;
  if ((body.claimantDigest !== null) !== rules.isForHeirs || (hasMore && !rules.isForHeirs))
    throw new ProtocolError('CLAIM_INVALID', `identities in the claim are not valid for kind ${body.kind}`);
  if (new Set(names).size !== names.length)
    throw new ProtocolError('CLAIM_INVALID', 'identities in a claim must be distinct');
  try {
    requireSealingKey(decodeBase64url(body.sealingKey));
  } catch (cause) {
    throw new ProtocolError('CLAIM_INVALID', 'sealingKey of the claim must not be of small order', { cause });
  }
  requireParcelForEach(body, config);
  return claim;
}

/**
 * Rejects a timestamp outside the tolerated clock skew. Only for statements that come directly from a device. Times are
 * milliseconds since 1970.
 *
 * @throws ProtocolError CLOCK_SKEW
 */
export function requireFresh(issuedAt: number, now: number): void {
  if (Math.abs(now - issuedAt) > LIMITS.clockSkewSeconds * 1000) {
    throw new ProtocolError('CLOCK_SKEW', `clocks must agree within ${LIMITS.clockSkewSeconds} seconds`);
  }
}

/** The six words that the claimant reads to a guardian. They fingerprint the claim, and so its session keys. */
export function verificationWords(claimId: StatementId | string): readonly string[] {
  return sixWords(sha256(concatBytes(utf8('wardkeep/1/words'), decodeBase64url(claimId))));
}

/**
 * Verifies a withdrawal. Like the claim, it is valid in every epoch.
 *
 * @param expected - federation, claim, and the session key that opened the claim
 * @throws ProtocolError as `verifyParsed`, and WRONG_SUBJECT
 */
export function verifyWithdrawal(
  statement: ParsedStatement<'withdraw'>,
  expected: { readonly federationId: FederationId; readonly claimId: string; readonly sessionKey: string },
): VerifiedStatement<'withdraw'> {
  const { federationId, claimId, sessionKey } = expected;
  const withdrawal = verifyParsed(statement, { federationId, signerKey: sessionKey });
  if (withdrawal.body.claimId !== claimId) throw new ProtocolError('WRONG_SUBJECT', 'withdrawal is for another claim');
  return withdrawal;
}
