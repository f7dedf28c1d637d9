/** Creates and signs proposed configs. */
import { encodeBase64url, utf8, type SigningKey } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import { LIMITS } from '../limits.js';
import { signStatement } from '../statements/envelope.js';
import { publicKeyText } from '../statements/fields.js';
import type { FederationPolicies } from '../statements/membership.js';
import type { Body } from '../statements/registry.js';
import type { GuardianCard } from './card.js';
import { FOUNDING_EPOCH, verifyProposedConfig, type ProposedConfig } from './config.js';
import type { Membership } from './membership.js';
import { verifyProposedSuccessor, type ProposedSuccessor } from './successor-config.js';

export interface FederationProposal {
  readonly name: string;
  /** Cards of all guardians, including the proposer. They get the indexes 1 to n in this order. */
  readonly cards: readonly GuardianCard[];
  readonly recoverThreshold: number;
  readonly approvalThreshold: number;
  readonly policies: FederationPolicies;
  /** Milliseconds since the Unix epoch, by the proposer's clock. */
  readonly issuedAt: number;
}

/** Bytes that one signature adds to an envelope: key, signature and JSON syntax. */
const SIGNATURE_BYTES = 43 + 86 + 26;

/**
 * Creates a founding config. The proposer's signature is the first of the n that seal it.
 *
 * @param key - the proposer's node key
 * @throws ProtocolError WRONG_SIGNER if no card has this key; GUARDIAN_DUPLICATE; FEDERATION_SIZE_INVALID;
 *   STATEMENT_MALFORMED; STATEMENT_TOO_LARGE if the remaining signatures would not fit
 */
export function proposeConfig(proposal: FederationProposal, key: SigningKey): ProposedConfig {
  const publicKey = publicKeyText(key);
  const own = proposal.cards.findIndex((card) => card.body.signer.key === publicKey);
  if (own < 0) throw new ProtocolError('WRONG_SIGNER', 'config must be proposed by one of its guardians');
  const body = {
    type: 'federation-config',
    version: 1,
    federationId: null,
    epoch: FOUNDING_EPOCH,
    signer: { role: 'guardian', index: own + 1, key: publicKey },
    generation: 1,
    issuedAt: proposal.issuedAt,
    name: proposal.name,
    previous: null,
    recoverThreshold: proposal.recoverThreshold,
    approvalThreshold: proposal.approvalThreshold,
    policies: proposal.policies,
    guardians: proposal.cards.map((card, at) => ({ index: at + 1, card: card.text })),
  };
  const { text } = signStatement(body as unknown as Body<'federation-config'>, key);
  requireSignatureCapacity(text, 2 * proposal.cards.length - 1);
  return verifyProposedConfig(text);
}

/** Input to {@link proposeSuccessor}. The name and policies in force are carried over. */
export interface SuccessorProposal {
  readonly epoch: number;
  /** Cards for the new epoch. A guardian that stays keeps its index, and no index is ever reassigned. */
  readonly guardians: readonly { readonly index: number; readonly card: GuardianCard }[];
  readonly recoverThreshold: number;
  readonly approvalThreshold: number;
  /** Milliseconds since the Unix epoch, by the proposer's clock. */
  readonly issuedAt: number;
  /** Set if guardian keys may have been stolen. */
  readonly afterTheft?: true;
}

/** The identity and key with which a current guardian signs. */
export interface GuardianSigner {
  readonly index: number;
  readonly generation: number;
  readonly key: SigningKey;
}

/**
 * Creates a successor of the current config, with the proposer's signature.
 *
 * @throws ProtocolError as `verifyProposedSuccessor`; STATEMENT_MALFORMED; STATEMENT_TOO_LARGE if the remaining
 *   signatures would not fit
 */
export function proposeSuccessor(
  { guardians, ...proposal }: SuccessorProposal,
  membership: Membership,
  { index, generation, key }: GuardianSigner,
): ProposedSuccessor {
  const { current, federationId, name, signedPolicies } = membership;
  const body = {
    type: 'federation-config',
    version: 1,
    federationId,
    signer: { role: 'guardian', index, key: encodeBase64url(key.publicKey) },
    generation,
    name,
    previous: current.id,
    policies: signedPolicies,
    guardians: guardians
      .toSorted((a, b) => a.index - b.index)
      .map((guardian) => ({ index: guardian.index, card: guardian.card.text })),
    ...proposal,
  };
  const { text } = signStatement(body as unknown as Body<'federation-config'>, key);
  requireSignatureCapacity(text, current.guardians.length + guardians.length - 1);
  return verifyProposedSuccessor(text, membership);
}

/**
 * Checks that a config's envelope can hold `signatures` more signatures. A successor is also signed by the previous
 * guardians, so a founding config reserves space for twice its guardians.
 *
 * @throws ProtocolError STATEMENT_TOO_LARGE
 */
export function requireSignatureCapacity(text: string, signatures: number): void {
  if (utf8(text).length + signatures * SIGNATURE_BYTES > LIMITS.statementBytes) {
    throw new ProtocolError(
      'STATEMENT_TOO_LARGE',
      'cards leave no space for the signatures: shorten names or contacts',
    );
  }
}
