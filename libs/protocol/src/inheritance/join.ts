/** Joins, by which further heirs take part in a claim from their own devices. */
import { generateSigningKeyPair, type Rng, type SigningKey } from '@wardkeep/crypto/internal';
import { sealPerson } from '../claims/claim-parcel.js';
import { requireParcelForEach, verifyClaimParcels, type ClaimParcel } from '../encryption/attached-parcels.js';
import type { IdentityInput } from '../encryption/identity/normalize-identity.js';
import type { SealedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import { commonFields, signStatement, type ParsedStatement, type VerifiedStatement } from '../statements/envelope.js';
import { publicKeyText, type StatementId } from '../statements/fields.js';
import { verifyParsed } from '../statements/verify.js';

interface JoinInput {
  readonly config: SealedConfig;
  readonly claimId: StatementId;
  readonly identity: IdentityInput;
  /** The heir's contact details for guardians; may be empty. */
  readonly contact: string;
  /** Milliseconds since 1970. */
  readonly now: number;
}

export interface BuiltJoin {
  /** Its id gives the verification words. */
  readonly join: ParsedStatement<'join'>;
  /** One for each guardian, sorted by index. */
  readonly parcels: readonly ClaimParcel[];
  readonly signing: SigningKey;
}

/**
 * Builds a join with a fresh key, and seals the heir's identity to each guardian. Costs one Argon2id call.
 *
 * @throws ProtocolError as `normalizeIdentity`, and CLAIM_INVALID
 */
export async function buildJoin(input: JoinInput, rng: Rng): Promise<BuiltJoin> {
  const { config, claimId, now } = input;
  const signing = generateSigningKeyPair(rng);
  const key = publicKeyText(signing);
  const { identityDigest, parcels, parcelDigests } = await sealPerson({ ...input, sessionKey: key }, rng);
  const join = signStatement<'join'>(
    {
      type: 'join',
      ...commonFields(config, 'claimant', signing, now),
      claimId,
      configId: config.id,
      claimantDigest: identityDigest,
      parcelDigests,
    },
    signing,
  );
  return { join, parcels, signing };
}

/**
 * Verifies a join of any epoch and its attached parcels. It is self-signed, so this proves nothing about the heir's
 * identity; guardians' matches do that.
 *
 * @throws ProtocolError as `verifyParsed`, WRONG_CONFIG, CLAIM_INVALID
 */
export function verifyJoin(
  parsed: ParsedStatement<'join'>,
  parcels: readonly ClaimParcel[],
  membership: Membership,
): VerifiedStatement<'join'> {
  const { body } = parsed;
  const { config } = membership.getConfig(body.configId);
  const { federationId, epoch } = config;
  const join = verifyParsed(parsed, { federationId, epoch, signerKey: body.signer.key });
  requireParcelForEach(join.body, config);
  verifyClaimParcels(join, parcels);
  return join;
}
