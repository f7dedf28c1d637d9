/** Death notices: a guardian reports a death before any heir has opened a claim (docs/protocol/inheritance.md). */
import type { Rng } from '@wardkeep/crypto/internal';
import { openClaimParcel, sealPerson, type ClaimantDetails } from '../claims/claim-parcel.js';
import { requireParcelForEach, verifyClaimParcels, type ClaimParcel } from '../encryption/attached-parcels.js';
import type { OpeningKeys } from '../encryption/hpke-seal.js';
import type { IdentityInput } from '../encryption/identity/normalize-identity.js';
import { LIMITS } from '../limits.js';
import { getGuardian, type SealedConfig } from '../membership/config.js';
import { verifyGuardianStatement, type GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import type { ParsedStatement } from '../statements/envelope.js';
import type { Body } from '../statements/registry.js';

interface DeathNoticeInput {
  readonly config: SealedConfig;
  /** Index of the reporting guardian. */
  readonly guardian: number;
  /** The identity of the deceased. */
  readonly identity: IdentityInput;
  /** The informant's contact details; may be empty. */
  readonly contact: string;
  /** Milliseconds since 1970. */
  readonly now: number;
}

/** The statement's own fields and its attached parcels. */
interface SealedNotice {
  readonly fields: Pick<Body<'death-notice'>, 'configId' | 'identityDigest' | 'parcelDigests'>;
  readonly parcels: readonly ClaimParcel[];
}

/**
 * Seals the identity of the deceased to each guardian. Costs one Argon2id call.
 *
 * @throws ProtocolError as `normalizeIdentity`, and CLAIM_INVALID
 */
export async function sealDeathNotice({ guardian, ...deceased }: DeathNoticeInput, rng: Rng): Promise<SealedNotice> {
  const { config } = deceased;
  const sealed = await sealPerson({ ...deceased, sessionKey: senderKey(config, guardian) }, rng);
  const { parcels, identityDigest, parcelDigests } = sealed;
  return { fields: { configId: config.id, identityDigest, parcelDigests }, parcels };
}

/** @throws ProtocolError as `verifyGuardianStatement`, CLAIM_INVALID */
export function verifyDeathNotice(
  parsed: ParsedStatement<'death-notice'>,
  parcels: readonly ClaimParcel[],
  membership: Membership,
): GuardianStatement<'death-notice'> {
  const notice = verifyGuardianStatement(parsed, 'death-notice', membership);
  requireParcelForEach(notice.body, membership.getConfig(notice.by.configId).config);
  verifyClaimParcels(notice, parcels);
  return notice;
}

/**
 * Opens one guardian's parcel of a death notice.
 *
 * @param own - that guardian's index in the notice's config, its sealing key and its parcel
 * @throws ProtocolError CLAIM_INVALID if decryption fails
 */
export function openDeathNotice(
  { by, body }: GuardianStatement<'death-notice'>,
  config: SealedConfig,
  own: { readonly index: number; readonly keyPair: OpeningKeys; readonly sealed: string },
): Promise<ClaimantDetails> {
  const { federationId, epoch } = config;
  const { identityDigest } = body;
  const [sessionKey, recipient] = [senderKey(config, by.index), getGuardian(config, own.index).sealingKey];
  return openClaimParcel({ federationId, epoch, sessionKey, recipient, identityDigest }, own.keyPair, own.sealed);
}

/** An owner's status after a death notice: awaiting a response, proven alive, or silent past the deadline. */
export const DEATH_NOTICE_STATUSES = Object.freeze(['asked', 'answered', 'silent'] as const);

/**
 * Derives an owner's status after a death notice. Any later signature counts as proof of life, even after heirs were
 * notified.
 *
 * @param since - when this node received the notice, in milliseconds since 1970
 * @param signedLast - when the owner last signed anything; null if never
 * @param signedAt - when the notice was signed. A node that receives it late must not ask an owner who has answered already
 */
export function deathNoticeStatus(
  since: number,
  signedLast: number | null,
  now: number,
  signedAt: number = since,
): (typeof DEATH_NOTICE_STATUSES)[number] {
  if (signedLast !== null && signedLast > signedAt) return 'answered';
  return now < since + LIMITS.deathNoticeSeconds * 1000 ? 'asked' : 'silent';
}

/** The card's key, regardless of generation, because the parcels are sealed before the statement is signed. */
const senderKey = (config: SealedConfig, guardian: number): string => getGuardian(config, guardian).signingKey;
