/**
 * Threshold VOPRF: RFC 9497 (mode VOPRF, ristretto255-SHA512) with a Feldman-shared key, in our own implementation.
 * Each holder evaluates with its share and proves that against its public share. Lagrange interpolation in the exponent
 * then gives the output of the whole key.
 */
import { concatBytes, utf8, type Bytes } from './bytes.js';
import { generateDleqProof, prefixed, verifyDleqProof, voprfContext } from './dleq.js';
import { CryptoError } from './errors.js';
import { requireEntry } from './entry.js';
import {
  addPoints,
  invertScalar,
  multiplyPoint,
  parseScalar,
  randomScalar,
  scalarFromNumber,
  type PointBytes,
  type ScalarBytes,
} from './group.js';
import { hashToPoint } from './hash-to-group.js';
import { sha512 } from './hash.js';
import { weightsAtZero } from './lagrange.js';
import type { Rng } from './rng.js';
import { SecretBytes } from './secret-bytes.js';

const MAX_INPUT_BYTES = 0xffff;
const groupTag = concatBytes(utf8('HashToGroup-'), voprfContext);

export interface Blinded {
  /** Secret: together with the evaluations, it allows testing guesses of the input. */
  readonly blind: SecretBytes;
  /** The blinded element, for the holders. */
  readonly alpha: PointBytes;
}

interface Evaluation {
  readonly beta: PointBytes;
  /** 64 bytes, for {@link verifyEvaluation}. */
  readonly proof: Bytes;
}

interface IndexedEvaluation {
  readonly index: number;
  readonly beta: PointBytes;
}

/** The blind 1, under which alpha is the hashed input itself. Only for public inputs. */
export function unitBlind(): SecretBytes {
  return SecretBytes.from(scalarFromNumber(1));
}

/**
 * Blind (RFC 9497 §3.3.2).
 *
 * @param input - at most 65535 bytes
 * @param source - randomness for a fresh blind, or a blind kept from before
 * @throws CryptoError PARAMETER_INVALID, SCALAR_INVALID
 */
export function blind(input: Uint8Array, source: Rng | SecretBytes): Blinded {
  const element = hashToGroup(input);
  const scalar = source instanceof SecretBytes ? parseScalar(source.reveal()) : randomScalar(source);
  const alpha = multiplyPoint(scalar, element);
  const kept = SecretBytes.from(scalar);
  scalar.fill(0);
  return { blind: kept, alpha };
}

/**
 * BlindEvaluate (RFC 9497 §3.3.2) under one part of the key, with a proof that this part was used.
 *
 * @param part - the holder's part, or a whole key
 * @param partPublic - part · B, as others know it (`commitmentAt`)
 */
export function evaluate(part: ScalarBytes, partPublic: PointBytes, alpha: PointBytes, rng: Rng): Evaluation {
  const beta = multiplyPoint(part, alpha);
  return { beta, proof: generateDleqProof(part, partPublic, [{ alpha, beta }], rng) };
}

/** Verifies that a holder evaluated alpha with its own share. `partPublic` must be computed from the commitments. */
export function verifyEvaluation(
  partPublic: PointBytes,
  alpha: PointBytes,
  beta: PointBytes,
  proof: Uint8Array,
): boolean {
  return verifyDleqProof(partPublic, [{ alpha, beta }], proof);
}

/**
 * Combines verified evaluations of one alpha. Too few, or shares of different keys, silently give a wrong result.
 *
 * @param evaluations - from at least the threshold of distinct holders
 * @returns the evaluation under the whole key
 * @throws CryptoError INDEX_INVALID, POINT_IDENTITY
 */
export function combineEvaluations(evaluations: readonly IndexedEvaluation[]): PointBytes {
  const { byIndex } = weightsAtZero(evaluations.map(({ index }) => index));
  return evaluations
    .map(({ index, beta }) => multiplyPoint(requireEntry(byIndex.get(index)), beta))
    .reduce((sum, term) => addPoints(sum, term));
}

/**
 * Finalize (RFC 9497 §3.3.2) without its proof check, which was made part by part.
 *
 * @param beta - the combined evaluation
 * @returns the output, 64 bytes: secret, wipe it
 * @throws CryptoError PARAMETER_INVALID, SCALAR_INVALID
 */
export function finalize(input: Uint8Array, blind: SecretBytes, beta: PointBytes): Bytes {
  const scalar = parseScalar(blind.reveal());
  const inverse = invertScalar(scalar);
  const unblinded = multiplyPoint(inverse, beta);
  scalar.fill(0);
  inverse.fill(0);
  return outputOf(input, unblinded);
}

/**
 * Evaluate (RFC 9497 §3.3.1): the same output for one who holds the whole key.
 *
 * @param input - at most 65535 bytes
 * @returns the output, 64 bytes: secret, wipe it
 * @throws CryptoError PARAMETER_INVALID
 */
export function evaluateWhole(key: ScalarBytes, input: Uint8Array): Bytes {
  return outputOf(input, multiplyPoint(key, hashToGroup(input)));
}

function hashToGroup(input: Uint8Array): PointBytes {
  requireInput(input);
  return hashToPoint(input, groupTag);
}

function outputOf(input: Uint8Array, unblinded: PointBytes): Bytes {
  requireInput(input);
  const output = sha512(prefixed(input), prefixed(unblinded), utf8('Finalize'));
  unblinded.fill(0);
  return output;
}

function requireInput(input: Uint8Array): void {
  if (input.length > MAX_INPUT_BYTES) {
    throw new CryptoError('PARAMETER_INVALID', `voprf input must be at most 65535 bytes, got ${input.length}`);
  }
}
