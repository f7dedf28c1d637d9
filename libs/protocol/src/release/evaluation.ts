/**
 * The client's side of the threshold OPRF: verifies guardians' partial evaluations (DLEQ proofs, RFC 9497) and combines
 * t of them (docs/protocol/release.md).
 */
import {
  combineEvaluations,
  commitmentAt,
  CryptoError,
  decodeBase64url,
  finalize,
  parsePoint,
  SecretBytes,
  verifyEvaluation as verifyProof,
  type PointBytes,
} from '@wardkeep/crypto/internal';
import { ProtocolError } from '../errors.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import { verifyGuardianStatement, type GuardianStatement } from '../membership/guardian-statement.js';
import type { Membership } from '../membership/membership.js';
import { isSameAttempt, type AttemptFields } from './attempt.js';

export interface ExpectedEvaluation {
  readonly membership: Membership;
  readonly index: number;
  readonly attempt: AttemptFields;
  readonly alpha: PointBytes;
  /** The Feldman commitments to k for this path and epoch. */
  readonly commitments: readonly PointBytes[];
}

/** A partial evaluation proven to use the guardian's share kᵢ. Only {@link verifyGuardianEvaluation} creates one. */
export interface ProvenEvaluation {
  readonly guardian: GuardianIndex;
  readonly beta: PointBytes;
  readonly statement: GuardianStatement<'evaluation'>;
}

/**
 * Verifies an evaluation's signature, its attempt, and its DLEQ proof against the public share derived from the
 * commitments. An invalid proof is signed, so it is evidence against the guardian.
 *
 * @throws ProtocolError as `verifyGuardianStatement`, EVALUATION_INVALID
 */
export function verifyGuardianEvaluation(text: string, expected: ExpectedEvaluation): ProvenEvaluation {
  const { membership, index, attempt } = expected;
  const statement = verifyGuardianStatement(text, 'evaluation', membership, { index, configId: attempt.configId });
  if (!isSameAttempt(statement.body, attempt)) {
    throw new ProtocolError('EVALUATION_INVALID', `evaluation of guardian ${index} is for another attempt`);
  }
  return { guardian: statement.by.index, beta: proveEvaluation(statement.body, expected), statement };
}

/** Returns β if its DLEQ proof holds against the guardian's public share. */
export function proveEvaluation(
  body: { readonly beta: string; readonly proof: string },
  { index, alpha, commitments }: Omit<ExpectedEvaluation, 'attempt'>,
): PointBytes {
  const beta = pointOf(body.beta, index);
  const publicPart = commitmentAt(commitments, index);
  if (!verifyProof(publicPart, alpha, beta, decodeBase64url(body.proof))) {
    throw new ProtocolError('EVALUATION_INVALID', `evaluation of guardian ${index} has an invalid proof`);
  }
  return beta;
}

/**
 * Combines t partial evaluations of one α by Lagrange interpolation, then unblinds and finalises the OPRF.
 *
 * @param evaluations - duplicates are ignored
 * @param input - x, the value that was blinded
 * @returns rwd, the 64-byte OPRF output
 * @throws ProtocolError EVALUATION_INVALID if fewer than t distinct guardians evaluated
 */
export function finishEvaluation(
  evaluations: readonly ProvenEvaluation[],
  input: Uint8Array,
  blind: SecretBytes,
  size: FederationSize,
): SecretBytes {
  return finishOprf(evaluations, input, blind, size);
}

/** As {@link finishEvaluation}, for a β from {@link proveEvaluation} in any type of statement. */
export function finishOprf(
  evaluations: readonly Pick<ProvenEvaluation, 'guardian' | 'beta'>[],
  input: Uint8Array,
  blind: SecretBytes,
  size: FederationSize,
): SecretBytes {
  const distinct = new Map(evaluations.map((each) => [each.guardian, each]));
  if (!size.hasRecoverQuorum(distinct.keys())) {
    throw new ProtocolError('EVALUATION_INVALID', `${size.recoverThreshold} distinct guardians must evaluate`);
  }
  const used = [...distinct.values()].slice(0, size.recoverThreshold);
  const combined = combineEvaluations(used.map(({ guardian, beta }) => ({ index: guardian, beta })));
  const output = finalize(input, blind, combined);
  const rwd = SecretBytes.from(output);
  output.fill(0);
  return rwd;
}

function pointOf(text: string, index: number): PointBytes {
  try {
    return parsePoint(decodeBase64url(text));
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw new ProtocolError('EVALUATION_INVALID', `evaluation of guardian ${index} is not a point`, { cause });
  }
}
