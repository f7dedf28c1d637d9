/** Lagrange coefficients at zero: λᵢ = Π xⱼ / (xⱼ − xᵢ) over the other indexes j. They are public, and so cached. */
import { CryptoError } from './errors.js';
import {
  invertScalar,
  multiplyScalars,
  scalarFromBigInt,
  scalarFromNumber,
  subtractScalars,
  type ScalarBytes,
} from './group.js';
import { memoize } from './memoize.js';

const MAX_INDEX = 255;
/** A federation uses few distinct sets of indexes. */
const MAX_CACHED_SETS = 256;

/** The coefficients of one set of indexes. Cached, so callers must not modify them. */
export interface Weights {
  readonly byIndex: ReadonlyMap<number, ScalarBytes>;
  /** The same as fractions: integers, in the order of the indexes, over one denominator above zero. */
  readonly numerators: readonly bigint[];
  readonly denominator: bigint;
  /** 1 / denominator. */
  readonly reciprocal: ScalarBytes;
}

/** @throws CryptoError INDEX_INVALID */
export function weightsAtZero(indexes: readonly number[]): Weights {
  requireIndexes(indexes);
  return weightsOf(indexes.join(' '));
}

const weightsOf = memoize((text): Weights => {
  const indexes = text.split(' ').map(Number);
  const byIndex = new Map(indexes.map((index) => [index, weightAtZero(index, indexes)] as const));
  const fractions = fractionsOf(indexes.map(BigInt));
  return { byIndex, ...fractions, reciprocal: invertScalar(scalarFromBigInt(fractions.denominator)) };
}, MAX_CACHED_SETS);

function weightAtZero(own: number, indexes: readonly number[]): ScalarBytes {
  let numerator = scalarFromNumber(1);
  let denominator = scalarFromNumber(1);
  for (const other of indexes) {
    if (other === own) continue;
    const x = scalarFromNumber(other);
    numerator = multiplyScalars(numerator, x);
    denominator = multiplyScalars(denominator, subtractScalars(x, scalarFromNumber(own)));
  }
  return multiplyScalars(numerator, invertScalar(denominator));
}

function fractionsOf(indexes: readonly bigint[]): Pick<Weights, 'numerators' | 'denominator'> {
  const fractions = indexes.map((own) => {
    const others = indexes.filter((other) => other !== own);
    const above = others.reduce((product, other) => product * other, 1n);
    const below = others.reduce((product, other) => product * (other - own), 1n);
    const shared = below < 0n ? -gcd(above, -below) : gcd(above, below);
    return [above / shared, below / shared] as const;
  });
  const denominator = fractions.reduce((common, [, below]) => (common / gcd(common, below)) * below, 1n);
  return { numerators: fractions.map(([above, below]) => above * (denominator / below)), denominator };
}

/** Both arguments are positive. */
const gcd = (a: bigint, b: bigint): bigint => (b === 0n ? a : gcd(b, a % b));

/** @throws CryptoError INDEX_INVALID unless there is one at least and all are distinct and 1 to 255 */
export function requireIndexes(indexes: readonly number[]): void {
  if (indexes.length === 0) throw new CryptoError('INDEX_INVALID', 'at least one index is needed');
  for (const index of indexes) {
    if (!Number.isInteger(index) || index < 1 || index > MAX_INDEX) {
      throw new CryptoError('INDEX_INVALID', `index must be 1 to 255, got ${index}`);
    }
  }
  if (new Set(indexes).size !== indexes.length) throw new CryptoError('INDEX_INVALID', 'indexes must be distinct');
}
