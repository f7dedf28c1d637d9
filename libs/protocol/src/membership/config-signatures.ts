/** Adding, merging and counting guardians' signatures on a proposed config. */
import { decodeBase64url, encodeBase64url, verifyEd25519, type SigningKey } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { assembleEnvelope, signingBytes, type Signature } from '../statements/envelope.js';
import { publicKeyText } from '../statements/fields.js';
import type { ProposedConfig } from './config.js';

/**
 * Adds this guardian's signature to a proposed config. Idempotent.
 *
 * @param key - the node key of a guardian of this config or of the previous one
 * @throws ProtocolError WRONG_SIGNER if no such guardian has this key
 */
export function cosignConfig(config: ProposedConfig, key: SigningKey): ProposedConfig {
  const publicKey = publicKeyText(key);
  if (!signerKeysOf(config).includes(publicKey)) {
    throw new ProtocolError('WRONG_SIGNER', 'config can be signed only by one of its guardians');
  }
  const signature = encodeBase64url(key.sign(signingBytes(config.statement.body)));
  return addSignatures(config, [{ key: publicKey, signature }]);
}

/**
 * Merges the signatures on two copies of one config; see {@link addSignatures}.
 *
 * @throws ProtocolError WRONG_CONFIG if the configs differ
 */
export function mergeConfigSignatures(config: ProposedConfig, other: ProposedConfig): ProposedConfig {
  if (config.id !== other.id) throw new ProtocolError('WRONG_CONFIG', 'signatures are for another config');
  return addSignatures(config, other.statement.signatures);
}

/**
 * Adds signatures to a proposed config. Invalid signatures and those of unknown keys are dropped, so that they cannot
 * displace a valid one or fill the envelope.
 *
 * @returns the config with every valid signature, those of the previous config's guardians first
 */
export function addSignatures(config: ProposedConfig, signatures: readonly Signature[]): ProposedConfig {
  const candidates = [...config.statement.signatures, ...signatures];
  const good = signerKeysOf(config).flatMap((key) => goodSignature(config, key, candidates) ?? []);
  return { ...config, statement: assembleEnvelope(config.statement.body, good) };
}

/** Returns the sorted indexes of the config's guardians that have validly signed it. */
export function signersOfConfig(config: ProposedConfig): readonly number[] {
  return config.guardians
    .filter(({ signingKey }) => goodSignature(config, signingKey, config.statement.signatures) !== undefined)
    .map((guardian) => guardian.index);
}

const signerKeysOf = ({ keysBefore = [], guardians }: ProposedConfig): readonly string[] => [
  ...keysBefore,
  ...guardians.map(({ signingKey }) => signingKey),
];

function goodSignature(
  config: ProposedConfig,
  signerKey: string,
  candidates: readonly Signature[],
): Signature | undefined {
  const key = decodeBase64url(signerKey);
  const bytes = signingBytes(config.statement.body);
  return candidates.find(
    (candidate) => candidate.key === signerKey && verifyEd25519(key, bytes, decodeBase64url(candidate.signature)),
  );
}
