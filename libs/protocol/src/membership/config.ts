/** Configs, which list an epoch's guardians, and the founding one's verification. See also `successor-config.ts`. */
import { decodeBase64url, wordsFromEntropy } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { isSignedBy, parseEnvelopeOf, type ParsedStatement } from '../statements/envelope.js';
import { type FederationId, type StatementId, federationIdField } from '../statements/fields.js';
import type { FederationPolicies } from '../statements/membership.js';
import type { Body } from '../statements/registry.js';
import { verifyParsed } from '../statements/verify.js';
import { verifyCard, type GuardianCard } from './card.js';
import { FederationSize } from './federation-size.js';

/** Epoch of every founding config. */
export const FOUNDING_EPOCH = 1;

export interface Guardian {
  readonly index: number;
  readonly name: string;
  /** Ed25519 key, base64url. */
  readonly signingKey: string;
  /** X25519 key, base64url. */
  readonly sealingKey: string;
  /** X-Wing key, base64url. A config holds only its digest, so it is present only after `withKemKeys`. */
  readonly kemKey?: string;
  readonly contact: string;
  readonly card: GuardianCard;
}

/** An internally consistent config that may still lack signatures. */
export interface ProposedConfig {
  readonly id: StatementId;
  readonly federationId: FederationId;
  readonly epoch: number;
  readonly name: string;
  readonly size: FederationSize;
  readonly policies: FederationPolicies;
  /** Sorted by index. */
  readonly guardians: readonly Guardian[];
  /** Signing keys (base64url) of the previous config's guardians, who may also sign this one. */
  readonly keysBefore?: readonly string[];
  readonly statement: ParsedStatement<'federation-config'>;
}

declare const sealed: unique symbol;
/** A config signed by all its guardians. Only `verifyFoundingConfig` and `verifySuccessorConfig` create one. */
export interface SealedConfig extends ProposedConfig {
  readonly [sealed]: true;
}

/**
 * Verifies a proposed founding config before everyone has signed: thresholds, cards, distinct keys and the proposer's
 * signature.
 *
 * @throws ProtocolError CONFIG_INVALID, GUARDIAN_DUPLICATE, FEDERATION_SIZE_INVALID, WRONG_SIGNER, SIGNATURE_INVALID, …
 */
export function verifyProposedConfig(text: string): ProposedConfig {
  const statement = parseEnvelopeOf(text, 'federation-config');
  const { body } = statement;
  if ((body.federationId as string | null) !== null || body.previous !== null || body.epoch !== FOUNDING_EPOCH) {
    throw new ProtocolError(
      'CONFIG_INVALID',
      `a founding config must have epoch ${FOUNDING_EPOCH} and neither federationId nor previous`,
    );
  }
  const guardians = readGuardians(body);
  const proposer = guardians.find((guardian) => guardian.index === body.signer.index);
  if (proposer?.signingKey !== body.signer.key) {
    throw new ProtocolError('WRONG_SIGNER', 'config must be proposed by one of its guardians');
  }
  verifyParsed(statement, { federationId: null, signerKey: proposer.signingKey });
  return configOf(statement, guardians, federationIdField.parse(statement.id));
}

/**
 * Verifies a config's cards: each must be for its epoch, and all keys must be distinct.
 *
 * @throws ProtocolError as `verifyCard`, GUARDIAN_DUPLICATE, WRONG_EPOCH
 */
export function readGuardians(body: Body<'federation-config'>): readonly Guardian[] {
  const guardians = body.guardians.map(({ index, card }) => guardianOf(index, verifyCard(card)));
  for (const { index, card } of guardians) {
    if (card.body.epoch !== body.epoch)
      throw new ProtocolError('WRONG_EPOCH', `card of guardian ${index} is for another epoch than the config`);
  }
  for (const key of ['signingKey', 'sealingKey'] as const) {
    if (new Set(guardians.map((guardian) => guardian[key])).size !== guardians.length) {
      throw new ProtocolError('GUARDIAN_DUPLICATE', `two guardians have the same ${key}`);
    }
  }
  return guardians;
}

/**
 * Builds a {@link ProposedConfig} from its statement and the result of {@link readGuardians}.
 *
 * @throws ProtocolError FEDERATION_SIZE_INVALID
 */
export function configOf(
  statement: ParsedStatement<'federation-config'>,
  guardians: readonly Guardian[],
  federationId: FederationId,
): ProposedConfig {
  const { epoch, name, policies, recoverThreshold, approvalThreshold } = statement.body;
  const size = FederationSize.of(guardians.length, recoverThreshold, approvalThreshold);
  return { id: statement.id, federationId, epoch, name, size, policies, guardians, statement };
}

/**
 * Verifies a founding config that all its guardians have signed.
 *
 * @param federationId - the expected id; only a node that takes part in the ceremony omits it
 * @throws ProtocolError as {@link verifyProposedConfig}, and SIGNATURE_MISSING, SIGNATURE_INVALID, WRONG_FEDERATION
 */
export function verifyFoundingConfig(text: string, federationId?: FederationId): SealedConfig {
  const proposed = verifyProposedConfig(text);
  if (federationId !== undefined && proposed.federationId !== federationId) {
    throw new ProtocolError('WRONG_FEDERATION', 'config belongs to another federation');
  }
  requireAllSigned(proposed);
  return proposed as SealedConfig;
}

/** @throws ProtocolError SIGNATURE_MISSING, SIGNATURE_INVALID */
export function requireAllSigned({ guardians, statement }: ProposedConfig): void {
  for (const { index, signingKey } of guardians) {
    if (!statement.signatures.some((signature) => signature.key === signingKey)) {
      throw new ProtocolError('SIGNATURE_MISSING', `config lacks the signature of guardian ${index}`);
    }
    if (!isSignedBy(statement, signingKey)) {
      throw new ProtocolError('SIGNATURE_INVALID', `signature of guardian ${index} on the config does not verify`);
    }
  }
}

/** The config's fingerprint, which guardians compare aloud: the first 128 bits of its id as twelve BIP-39 words. */
export function fingerprintOf(configId: StatementId): readonly string[] {
  return wordsFromEntropy(decodeBase64url(configId).slice(0, 16));
}

/** @throws ProtocolError GUARDIAN_UNKNOWN */
export function getGuardian(config: ProposedConfig, index: number): Guardian {
  const found = config.guardians.find((guardian) => guardian.index === index);
  if (found === undefined) throw new ProtocolError('GUARDIAN_UNKNOWN', `federation has no guardian ${index}`);
  return found;
}

function guardianOf(index: number, card: GuardianCard): Guardian {
  const { name, sealingKey, contact, signer } = card.body;
  return { index, name, signingKey: signer.key, sealingKey, contact, card };
}
