/** Verification of successor configs, which need the signatures of q old guardians and of all new ones. */
import { ProtocolError } from '../errors.js';
import { isSignedBy, parseEnvelopeOf } from '../statements/envelope.js';
import {
  configOf,
  readGuardians,
  requireAllSigned,
  type Guardian,
  type ProposedConfig,
  type SealedConfig,
} from './config.js';
import { parseGuardianIndex, type GuardianIndex } from './federation-size.js';
import { Membership } from './membership.js';
import { suiteOf, namesWithoutSuite2 } from './suite.js';

interface ReadSuccessor {
  /**
   * For a config that was agreed in the past, when its guardians already enforced both rules: accept signatures by
   * superseded generations, and allow a new key to equal an instance's key. Otherwise a guardian that was restored
   * after signing, or that claims a generation of a past epoch with a key of this one, would break the chain
   * permanently.
   */
  readonly superseded?: boolean;
}

/** A proposed successor of the current config. */
export interface ProposedSuccessor extends ProposedConfig {
  /** Guardians of the previous config that have signed, ascending. */
  readonly agreeing: readonly GuardianIndex[];
}

/**
 * Verifies a config that follows the membership's current one and is proposed by one of its guardians. Other signatures
 * may be missing.
 *
 * @throws ProtocolError CONFIG_CHAIN_BROKEN if it follows another config; CONFIG_INVALID if it reuses an earlier key;
 *   WRONG_SIGNER; or as `verifyFoundingConfig`
 */
export function verifyProposedSuccessor(text: string, membership: Membership): ProposedSuccessor {
  const { config, ...before } = readSuccessor(text, membership);
  return { ...config, ...before };
}

function readSuccessor(text: string, membership: Membership, { superseded = false }: ReadSuccessor = {}) {
  const statement = parseEnvelopeOf(text, 'federation-config');
  const { body } = statement;
  const before = membership.current;
  if (body.federationId !== membership.federationId)
    throw new ProtocolError('WRONG_FEDERATION', 'config belongs to another federation');
  if (body.previous !== before.id || body.epoch <= before.epoch)
    throw new ProtocolError('CONFIG_CHAIN_BROKEN', 'config does not follow the previous config');
  const guardians = readGuardians(body);
  const known = superseded ? new Membership({ chain: membership.chain }) : membership;
  if (guardians.some(({ signingKey, sealingKey }) => known.hasKey(signingKey) || known.hasKey(sealingKey)))
    throw new ProtocolError('CONFIG_INVALID', 'keys of guardians must be new in every epoch');
  if (suiteOf(before) === 'wardkeep-2' && suiteOf({ guardians }) !== 'wardkeep-2') {
    const names = namesWithoutSuite2(guardians);
    throw new ProtocolError('CONFIG_INVALID', `the federation uses suite 2: upgrade the node of ${names.join(', ')}`);
  }
  const keysOf = (guardian: Guardian): readonly string[] =>
    membership.keysOf(before, guardian).slice(0, superseded ? undefined : 1);
  const signers = before.guardians.filter((guardian) => keysOf(guardian).some((key) => isSignedBy(statement, key)));
  const proposer = signers.find(({ index }) => index === body.signer.index);
  if (proposer === undefined || !keysOf(proposer).includes(body.signer.key) || !isSignedBy(statement, body.signer.key))
    throw new ProtocolError('WRONG_SIGNER', 'config must be proposed and signed by a guardian of the previous config');
  return {
    config: configOf(statement, guardians, membership.federationId),
    keysBefore: before.guardians.flatMap(keysOf),
    agreeing: signers.map(({ index }) => parseGuardianIndex(index)),
  };
}

/**
 * Verifies an agreed successor: signed by at least q current guardians and by all of its own. It becomes current only
 * with a commit certificate.
 *
 * @throws ProtocolError as {@link verifyProposedSuccessor}; QUORUM_NOT_REACHED; SIGNATURE_MISSING; SIGNATURE_INVALID
 */
export function verifySuccessorConfig(text: string, membership: Membership, options: ReadSuccessor = {}): SealedConfig {
  const { config, agreeing } = readSuccessor(text, membership, options);
  const { size } = membership;
  if (!size.hasApprovalQuorum(agreeing)) {
    const needed = String(size.approvalThreshold);
    throw new ProtocolError(
      'QUORUM_NOT_REACHED',
      `config needs the signatures of ${needed} guardians of the previous config`,
    );
  }
  requireAllSigned(config);
  return config as SealedConfig;
}
