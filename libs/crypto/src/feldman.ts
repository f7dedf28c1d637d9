/**
 * Feldman verifiable secret sharing over ristretto255, in our own implementation. The secret is f(0) for a polynomial f
 * of degree threshold − 1, a part (share) is f(index), and the commitments are the coefficients times the base point,
 * constant term first. With a blinding polynomial they are Pedersen commitments a·B + b·H, which hide the secret even
 * from someone who can compute logarithms.
 */
import { inSteps } from '#steps';
import { equalBytes } from './bytes.js';
import { CryptoError } from './errors.js';
import { requireEntry } from './entry.js';
import {
  addPoints,
  addScalars,
  multiplyBase,
  multiplyPoint,
  multiplyScalars,
  randomScalar,
  scalarFromNumber,
  type PointBytes,
  type ScalarBytes,
} from './group.js';
import { requireIndexes, weightsAtZero, type Weights } from './lagrange.js';
import { pedersenGenerator } from './pedersen-generator.js';
import { evaluatePoints, sumMultiples } from './public-sums.js';
import type { Rng } from './rng.js';

export interface ScalarSharing {
  /** Secret shares, by holder index. */
  readonly parts: ReadonlyMap<number, ScalarBytes>;
  /** The shares of the blinding, in a Pedersen sharing. */
  readonly blindingParts?: ReadonlyMap<number, ScalarBytes>;
  /** Public; `commitments[0]` commits to the secret itself. */
  readonly commitments: readonly PointBytes[];
}

interface ScalarPart {
  readonly index: number;
  readonly part: ScalarBytes;
}

/**
 * @param threshold - parts needed, 1 to the number of indexes
 * @param indexes - of the holders: distinct, 1 to 255
 * @param blinding - makes it a Pedersen sharing: the constant term and randomness of the blinding polynomial
 * @throws CryptoError INDEX_INVALID, PARAMETER_INVALID, SCALAR_INVALID
 */
export function shareScalar(
  secret: ScalarBytes,
  threshold: number,
  indexes: readonly number[],
  rng: Rng,
  blinding?: { readonly secret: ScalarBytes; readonly rng: Rng },
): ScalarSharing {
  return drawSharing(secret, threshold, indexes, rng, blinding)();
}

/** As {@link shareScalar}, for devices. It draws its randomness at once, and needs the secrets until it resolves. */
export const shareScalarInSteps = (...args: Parameters<typeof shareScalar>): Promise<ScalarSharing> =>
  inSteps(drawSharing(...args));

/** @returns a function that commits to the polynomials, and wipes them only once it has succeeded */
function drawSharing(
  ...[secret, threshold, indexes, rng, blinding]: Parameters<typeof shareScalar>
): () => ScalarSharing {
  requireIndexes(indexes);
  if (!Number.isInteger(threshold) || threshold < 1 || threshold > indexes.length) {
    throw new CryptoError('PARAMETER_INVALID', `parts needed must be 1 to ${indexes.length}, got ${threshold}`);
  }
  const draw = (constant: ScalarBytes, source: Rng) => {
    const coefficients = [constant];
    while (coefficients.length < threshold) coefficients.push(randomScalar(source));
    return { coefficients, parts: new Map(indexes.map((index) => [index, evaluateAt(coefficients, index)] as const)) };
  };
  const { coefficients, parts } = draw(secret, rng);
  const blinded = blinding && draw(blinding.secret, blinding.rng);
  return () => {
    const commitments = coefficients.map((coefficient, at) => commitScalar(coefficient, blinded?.coefficients[at]));
    for (const drawn of [coefficients, blinded?.coefficients ?? []]) for (const each of drawn.slice(1)) each.fill(0);
    return { parts, commitments, ...(blinded && { blindingParts: blinded.parts }) };
  };
}

/**
 * value·B, plus blinding·H if there is one.
 *
 * @throws CryptoError POINT_IDENTITY
 */
export function commitScalar(value: ScalarBytes, blinding?: ScalarBytes): PointBytes {
  const bare = multiplyBase(value);
  if (blinding === undefined) return bare;
  const mask = multiplyPoint(blinding, pedersenGenerator());
  const commitment = addPoints(bare, mask);
  for (const term of [bare, mask]) term.fill(0);
  return commitment;
}

/**
 * A holder's public share f(index) · B, computed from the commitments alone. The index is 1 to 255.
 *
 * @throws CryptoError INDEX_INVALID, PARAMETER_INVALID, POINT_IDENTITY
 */
export function commitmentAt(commitments: readonly PointBytes[], index: number): PointBytes {
  requireIndexes([index]);
  if (commitments.length === 0) throw new CryptoError('PARAMETER_INVALID', 'commitments must not be empty');
  return evaluatePoints(commitments, index);
}

/**
 * Checks a part against the commitments. The dealer is not trusted.
 *
 * @returns whether the part lies on the committed polynomial
 * @throws CryptoError INDEX_INVALID, PARAMETER_INVALID
 */
export function verifyPart(
  part: ScalarBytes,
  index: number,
  commitments: readonly PointBytes[],
  blindingPart?: ScalarBytes,
): boolean {
  try {
    return equalBytes(commitScalar(part, blindingPart), commitmentAt(commitments, index));
  } catch (error) {
    // A zero part or cancelling commitments indicate a malicious dealer.
    if (error instanceof CryptoError && error.code === 'POINT_IDENTITY') return false;
    throw error;
  }
}

/**
 * Interpolates at zero. Wrong or too few parts silently give a wrong scalar, so check the result against
 * `commitments[0]`.
 *
 * @param parts - from distinct holders, at least one
 * @throws CryptoError INDEX_INVALID
 */
export function combineParts(parts: readonly ScalarPart[]): ScalarBytes {
  const { byIndex } = weightsAtZero(parts.map(({ index }) => index));
  let sum = scalarFromNumber(0);
  for (const { index, part } of parts) sum = addScalars(sum, multiplyScalars(requireEntry(byIndex.get(index)), part));
  return sum;
}

/**
 * Combines several dealers' commitment vectors with Lagrange weights, for secret redistribution. The result commits to
 * the parts that {@link combineParts} computes from those dealers' sub-shares.
 *
 * @param dealt - from distinct dealers, at least one; vectors of equal length, constant term first
 * @throws CryptoError INDEX_INVALID; PARAMETER_INVALID when lengths differ; POINT_IDENTITY when commitments cancel out
 */
export function combineCommitments(
  dealt: readonly { readonly index: number; readonly commitments: readonly PointBytes[] }[],
): readonly PointBytes[] {
  const weights = weightsAtZero(dealt.map(({ index }) => index));
  const [{ commitments }] = dealt as readonly [(typeof dealt)[number]];
  if (dealt.some((each) => each.commitments.length !== commitments.length))
    throw new CryptoError('PARAMETER_INVALID', 'commitments of all dealers must be of one length');
  return commitments.map((_, at) =>
    combinePoints(
      weights,
      dealt.map((each) => requireEntry(each.commitments[at])),
    ),
  );
}

/** Σ λᵢ · pointᵢ, as integer multiples, which are usually small, divided by their common denominator. */
function combinePoints({ numerators, denominator, reciprocal }: Weights, points: readonly PointBytes[]): PointBytes {
  const sum = sumMultiples(numerators, points);
  return denominator === 1n ? sum : multiplyPoint(reciprocal, sum);
}

function evaluateAt(coefficients: readonly ScalarBytes[], index: number): ScalarBytes {
  const x = scalarFromNumber(index);
  let value = scalarFromNumber(0);
  for (const coefficient of coefficients.toReversed()) value = addScalars(multiplyScalars(value, x), coefficient);
  return value;
}
