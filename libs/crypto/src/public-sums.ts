/**
 * Sums of small multiples of public points, such as commitments. Variable time: never pass a secret.
 *
 * libsodium takes only encoded points, and so pays three square roots for each addition. noble's square root is ten
 * times as slow, but it keeps points decoded, and then adds them eight times as fast. Long sums therefore go to noble.
 */
import { mulAddUnsafe } from '@noble/curves/abstract/curve.js';
import { ristretto255 } from '@noble/curves/ed25519.js';
import { requireEntry } from './entry.js';
import { CryptoError } from './errors.js';
import { addPoints, multiplyPoint, requireElement, scalarFromNumber, type PointBytes } from './group.js';
import { readyCurve } from './ready.js';

const { Point } = ristretto255;
type Decoded = InstanceType<typeof Point>;

/** Up to this many coefficients, a native library evaluates a polynomial faster than noble decodes it. */
const MAX_NATIVE_COEFFICIENTS = 4;
/** Up to this factor, a native library's additions take less time than one multiplication. */
const MAX_ADDED_FACTOR = 6;

/** A reshare uses each commitment several times. Points are never modified, so their identity is the key. */
const decodedPoints = new WeakMap<PointBytes, Decoded>();

function decode(bytes: PointBytes): Decoded {
  const point = decodedPoints.get(bytes) ?? Point.fromBytes(bytes);
  decodedPoints.set(bytes, point);
  return point;
}

function encode(point: Decoded): PointBytes {
  const bytes = requireElement(point.toBytes(), 'sum of points');
  decodedPoints.set(bytes, point);
  return bytes;
}

/** factor · point by doubling and adding. For factors below 256, the libraries' own methods take twice as long. */
function times<T>(factor: number, point: T, add: (a: T, b: T) => T): T {
  if (factor === 1) return point;
  const half = times(factor >> 1, point, add);
  return factor % 2 === 0 ? add(half, half) : add(add(half, half), point);
}

/**
 * Σ xᵏ · coefficientₖ by Horner's rule. The identity is rejected at every step, not only as the result. That is a rule
 * of the protocol: all guardians must reach one verdict on a dealing whose commitments cancel halfway.
 *
 * @param coefficients - at least one, constant term first
 * @param x - 1 to 255
 * @throws CryptoError POINT_IDENTITY
 */
export function evaluatePoints(coefficients: readonly PointBytes[], x: number): PointBytes {
  if (readyCurve().isNative() && coefficients.length <= MAX_NATIVE_COEFFICIENTS) {
    return coefficients.reduceRight((sum, point) =>
      addPoints(x <= MAX_ADDED_FACTOR ? times(x, sum, addPoints) : multiplyPoint(scalarFromNumber(x), sum), point),
    );
  }
  return encode(
    coefficients.map(decode).reduceRight((sum, point) => {
      const next = times(x, sum, (a, b) => a.add(b)).add(point);
      if (next.is0()) throw new CryptoError('POINT_IDENTITY', 'sum of points is the identity');
      return next;
    }),
  );
}

/**
 * Σ factorᵢ · pointᵢ for integers of either sign, in one multi-scalar multiplication. Its time grows with the length of
 * the factors. Unlike in {@link evaluatePoints}, a partial sum may be the identity.
 *
 * @throws CryptoError POINT_IDENTITY
 */
export function sumMultiples(factors: readonly bigint[], points: readonly PointBytes[]): PointBytes {
  const signed = points.map(decode).map((point, at) => (requireEntry(factors[at]) < 0n ? point.negate() : point));
  const magnitudes = factors.map((factor) => Point.Fn.create(factor < 0n ? -factor : factor));
  return encode(mulAddUnsafe(Point, signed, magnitudes));
}
