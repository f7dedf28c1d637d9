/**
 * Feldman verifiable secret sharing over ristretto255, in our own implementation. The secret is f(0) for a polynomial f
 * of degree threshold − 1, a part (share) is f(index), and the commitments are the coefficients times the base point,
 * constant term first. With a blinding polynomial they are Pedersen commitments a·B + b·H, which hide the secret even
 * from someone who can compute logarithms.
 */
import { equalBytes, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import {
  addPoints,
  addScalars,
  invertScalar,
  isIdentity,
  multiplyBase,
  multiplyPoint,
  multiplyScalars,
  randomScalar,
  requireElement,
  scalarFromNumber,
  type PointBytes,
  type ScalarBytes,
} from './group.js';
import { requireIndexes, weightsAtZero, type Weights } from './lagrange.js';
import { pedersenGenerator } from './pedersen-generator.js';
import type { Rng } from './rng.js';
import { readyCurve } from './ready.js';

/** The largest value that `scalarFromNumber` accepts. */
const MAX_DENOMINATOR = 0xffff_ffffn;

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
  const commitments = coefficients.map((coefficient, at) => commitScalar(coefficient, blinded?.coefficients[at]));
  for (const drawn of [coefficients, blinded?.coefficients ?? []]) for (const each of drawn.slice(1)) each.fill(0);
  return { parts, commitments, ...(blinded && { blindingParts: blinded.parts }) };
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
  let sum: PointBytes | undefined;
  for (const commitment of commitments.toReversed()) {
    sum = sum === undefined ? commitment : addPoints(multiplyByIndex(index, sum), commitment);
  }
  if (sum === undefined) throw new CryptoError('PARAMETER_INVALID', 'commitments must not be empty');
  return sum;
}

function multiplyByIndex(index: number, point: PointBytes): PointBytes {
  const factors = [BigInt(index)];
  if (countAdditions(factors) < MULTIPLICATION_COST) return sumMultiples(factors, [point]);
  return multiplyPoint(scalarFromNumber(index), point);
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
  for (const { index, part } of parts) sum = addScalars(sum, multiplyScalars(byIndex.get(index) as ScalarBytes, part));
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
      dealt.map((each) => each.commitments[at] as PointBytes),
    ),
  );
}

/** Σ λᵢ · pointᵢ. Where that is faster, it adds small integer multiples and divides by their common denominator. */
function combinePoints({ byIndex, numerators, denominator }: Weights, points: readonly PointBytes[]): PointBytes {
  const isWhole = denominator === 1n;
  const additions = countAdditions(numerators) + (isWhole ? 0 : MULTIPLICATION_COST);
  if (additions >= points.length * MULTIPLICATION_COST || denominator > MAX_DENOMINATOR)
    return [...byIndex.values()]
      .map((weight, at) => multiplyPoint(weight, points[at] as PointBytes))
      .reduce((sum, term) => addPoints(sum, term));
  const sum = sumMultiples(numerators, points);
  return isWhole ? sum : multiplyPoint(invertScalar(scalarFromNumber(Number(denominator))), sum);
}

function evaluateAt(coefficients: readonly ScalarBytes[], index: number): ScalarBytes {
  const x = scalarFromNumber(index);
  let value = scalarFromNumber(0);
  for (const coefficient of coefficients.toReversed()) value = addScalars(multiplyScalars(value, x), coefficient);
  return value;
}

/** The cost of one scalar multiplication, in point additions. */
const MULTIPLICATION_COST = 5;

/** Estimates the additions that {@link sumMultiples} needs for these factors. */
function countAdditions(factors: readonly bigint[]): number {
  const bits = factors.map((factor) => magnitudeOf(factor).toString(2));
  const ones = bits.reduce((sum, each) => sum + each.replaceAll('0', '').length, 0);
  return Math.max(...bits.map(({ length }) => length)) - 1 + ones - 1;
}

/**
 * Σ factorᵢ · pointᵢ for small factors of either sign. Variable time, so the factors must be public.
 *
 * @throws CryptoError POINT_IDENTITY when it is the identity; sums on the way may be
 */
function sumMultiples(factors: readonly bigint[], points: readonly PointBytes[]): PointBytes {
  const curve = readyCurve();
  const highest = Math.max(...factors.map((factor) => magnitudeOf(factor).toString(2).length)) - 1;
  let sum: Bytes = new Uint8Array(32);
  // Double and add, from the highest bit down.
  for (let bit = BigInt(highest); bit >= 0n; bit--) {
    if (!isIdentity(sum)) sum = curve.addPoints(sum, sum);
    for (const [at, factor] of factors.entries()) {
      if (((magnitudeOf(factor) >> bit) & 1n) === 0n) continue;
      const point = points[at] as PointBytes;
      if (factor < 0n) sum = curve.subtractPoints(sum, point);
      else sum = isIdentity(sum) ? point : curve.addPoints(sum, point);
    }
  }
  return requireElement(sum, 'sum of multiples');
}

const magnitudeOf = (factor: bigint): bigint => (factor < 0n ? -factor : factor);
