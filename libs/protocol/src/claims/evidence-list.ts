/** The `evidence` statement, which lists a claim's documents, and their keys sealed to each guardian. */
import { fromUtf8, utf8, type SigningKey } from '@wardkeep/crypto/internal';
import {
  requireParcelForEach,
  sealToEach,
  verifyClaimParcels,
  type ClaimParcel,
} from '../encryption/attached-parcels.js';
import { openSealed, sealTo, type OpeningKeys } from '../encryption/hpke-seal.js';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import { commonFields, signStatement, type ParsedStatement, type VerifiedStatement } from '../statements/envelope.js';
import { base64urlOf, digestField, publicKeyText, type StatementId } from '../statements/fields.js';
import { verifyParsed } from '../statements/verify.js';
import type { EvidenceItem } from './evidence.js';
import * as z from 'zod';

const evidenceKeys = z
  .array(z.strictObject({ digest: digestField, key: base64urlOf(32) }))
  .min(1)
  .max(LIMITS.evidenceFiles);
/** Key of each document, by the digest of its ciphertext. */
export type EvidenceKeyList = z.infer<typeof evidenceKeys>;

/** The context that sealed evidence keys are bound to. */
export interface EvidenceKeysContext {
  readonly federationId: string;
  readonly epoch: number;
  /** Session key of the claim, base64url. */
  readonly sessionKey: string;
  /** Sealing key of the guardian, base64url. */
  readonly recipient: string;
  readonly claimId: string;
}

export interface EvidenceListInput {
  readonly config: SealedConfig;
  readonly claimId: StatementId;
  /** The claim's session key. */
  readonly sessionKey: SigningKey;
  /** Descriptions and keys of the encrypted documents. */
  readonly documents: readonly { readonly item: EvidenceItem; readonly key: string }[];
  /** Milliseconds since 1970. */
  readonly now: number;
}

export interface EvidenceList {
  readonly evidence: ParsedStatement<'evidence'>;
  /** The keys, sealed to each guardian. */
  readonly parcels: readonly ClaimParcel[];
}

/**
 * Signs a list of documents and seals their keys to each guardian of a config.
 *
 * @throws ProtocolError CLAIM_INVALID if there are no documents or too many
 */
export async function buildEvidenceList(input: EvidenceListInput): Promise<EvidenceList> {
  const { config, claimId, documents, now } = input;
  const { federationId, epoch } = config;
  if (documents.length === 0 || documents.length > LIMITS.evidenceFiles)
    throw new ProtocolError('CLAIM_INVALID', `evidence must be 1 to ${LIMITS.evidenceFiles} documents`);
  const sessionKey = publicKeyText(input.sessionKey);
  const keys: EvidenceKeyList = documents.map(({ item, key }) => ({ digest: item.digest, key }));
  const content = utf8(JSON.stringify(keys));
  const { parcels, parcelDigests } = await sealToEach(config, (recipient) =>
    sealTo(sealContext({ federationId, epoch, sessionKey, recipient, claimId }), content),
  );
  const evidence = signStatement<'evidence'>(
    {
      type: 'evidence',
      ...commonFields(config, 'claimant', input.sessionKey, now),
      claimId,
      configId: config.id,
      items: documents.map(({ item }) => item),
      parcelDigests,
    },
    input.sessionKey,
  );
  return { evidence, parcels };
}

/**
 * Verifies an `evidence` statement of any epoch against the claim's session key, and its attached parcels.
 *
 * @throws ProtocolError as `verifyParsed`, WRONG_CONFIG, CLAIM_INVALID
 */
export function verifyEvidenceList(
  parsed: ParsedStatement<'evidence'>,
  parcels: readonly ClaimParcel[],
  { membership, sessionKey }: { readonly membership: Membership; readonly sessionKey: string },
): VerifiedStatement<'evidence'> {
  const { config } = membership.getConfig(parsed.body.configId);
  const { federationId, epoch } = config;
  const evidence = verifyParsed(parsed, { federationId, epoch, signerKey: sessionKey });
  requireParcelForEach(evidence.body, config);
  verifyClaimParcels(evidence, parcels);
  return evidence;
}

/**
 * Opens the evidence keys sealed to this guardian.
 *
 * @param context - from the verified statement
 * @param sealed - already checked against the statement's digest
 * @throws ProtocolError CLAIM_INVALID if decryption fails or the content is malformed
 */
export async function openEvidenceKeys(
  context: EvidenceKeysContext,
  keyPair: OpeningKeys,
  sealed: string,
): Promise<EvidenceKeyList> {
  let content: unknown;
  try {
    content = JSON.parse(fromUtf8(await openSealed(sealContext(context), keyPair, sealed)));
  } catch {
    // Omit the cause: a JSON syntax error quotes the plaintext.
    throw new ProtocolError('CLAIM_INVALID', 'evidence keys cannot be decrypted');
  }
  const keys = evidenceKeys.safeParse(content);
  if (!keys.success) throw new ProtocolError('CLAIM_INVALID', 'evidence keys are malformed');
  return keys.data;
}

function sealContext({ federationId, epoch, sessionKey, recipient, claimId }: EvidenceKeysContext) {
  return { type: 'evidence-keys', federationId, epoch, sender: sessionKey, recipient, subject: claimId };
}
