/**
 * Sums of public ristretto255 elements in extended coordinates, in our own implementation (docs/adr/reshare.md). libsodium offers
 * only encoded points, which cost it three square roots for each addition. Variable time: never pass a secret.
 */
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js';
import { CryptoError } from '../errors.js';
import { requireElement, type PointBytes } from '../group.js';
import {
  add,
  fromBigInt,
  multiply,
  negate,
  P,
  raiseForRoot,
  square,
  subtract,
  toBigInt,
  type FieldElement,
} from './field.js';

export type PublicPoint = Readonly<Record<'x' | 'y' | 'z' | 't', FieldElement>>;

const ZERO = fromBigInt(0n);
const ONE = fromBigInt(1n);
/** The constants of RFC 9496 §4.1. */
const D = fromBigInt(37095705934669439343138083508754565189542113879843219016388785533085940283555n);
const SQRT_M1 = fromBigInt(19681161376707505956807079304988542015446066515923890162744021073123829784752n);
const INVSQRT_A_MINUS_D = fromBigInt(54469307008909316920995813868745141605393597292927456921205312896311721017578n);
const TWO_D = add(D, D);

const IDENTITY: PublicPoint = { x: ZERO, y: ONE, z: ONE, t: ZERO };

/** RFC 9496 §4.3.1, without the validation, which `PointBytes` have passed in the curve library. */
export function decodePublic(bytes: PointBytes): PublicPoint {
  const s = fromBigInt(bytesToNumberLE(bytes));
  const ss = square(s);
  const u1 = subtract(ONE, ss);
  const u2 = add(ONE, ss);
  const u2Squared = square(u2);
  const v = negate(add(multiply(D, square(u1)), u2Squared));
  const root = inverseRoot(multiply(v, u2Squared));
  const denX = multiply(root, u2);
  const x = absolute(multiply(add(s, s), denX));
  const y = multiply(u1, multiply(multiply(root, denX), v));
  return { x, y, z: ONE, t: multiply(x, y) };
}

/**
 * RFC 9496 §4.3.2.
 *
 * @throws CryptoError POINT_IDENTITY
 */
export function encodePublic({ x, y, z, t }: PublicPoint): PointBytes {
  const u1 = multiply(add(z, y), subtract(z, y));
  const u2 = multiply(x, y);
  const root = inverseRoot(multiply(u1, square(u2)));
  const den1 = multiply(root, u1);
  const den2 = multiply(root, u2);
  const zInverse = multiply(multiply(den1, den2), t);
  const [rotatedX, rotatedY, denInverse] = isNegative(multiply(t, zInverse))
    ? [multiply(y, SQRT_M1), multiply(x, SQRT_M1), multiply(den1, INVSQRT_A_MINUS_D)]
    : [x, y, den2];
  const difference = isNegative(multiply(rotatedX, zInverse)) ? add(z, rotatedY) : subtract(z, rotatedY);
  const s = toBigInt(absolute(multiply(denInverse, difference)));
  return requireElement(new Uint8Array(numberToBytesLE(s, 32)), 'sum of points');
}

/**
 * The identity's four representatives are the points with x · y = 0.
 *
 * @throws CryptoError POINT_IDENTITY
 */
export function requireNonIdentity(point: PublicPoint): PublicPoint {
  if (toBigInt(point.t) === 0n) throw new CryptoError('POINT_IDENTITY', 'sum of points is the identity');
  return point;
}

/** The complete formula of RFC 8032 §5.1.4, which also doubles. No factor sums more than two elements. */
export function addPublic(p: PublicPoint, q: PublicPoint): PublicPoint {
  if (p === IDENTITY) return q;
  const a = multiply(subtract(p.y, p.x), subtract(q.y, q.x));
  const b = multiply(add(p.y, p.x), add(q.y, q.x));
  const c = multiply(multiply(p.t, TWO_D), q.t);
  const d = multiply(add(p.z, p.z), q.z);
  const e = subtract(b, a);
  const f = subtract(d, c);
  const g = add(d, c);
  const h = add(b, a);
  return { x: multiply(e, f), y: multiply(g, h), z: multiply(f, g), t: multiply(e, h) };
}

/** Σ factorᵢ · pointᵢ for integers of either sign, by doubling and adding from the highest bit down. */
export function sumMultiples(factors: readonly bigint[], points: readonly PublicPoint[]): PublicPoint {
  const terms = points.map((point, at) => {
    const factor = factors[at] as bigint;
    if (factor >= 0n) return { bits: factor.toString(2), point };
    return { bits: (-factor).toString(2), point: { x: negate(point.x), y: point.y, z: point.z, t: negate(point.t) } };
  });
  let sum = IDENTITY;
  for (let place = Math.max(...terms.map(({ bits }) => bits.length)); place > 0; place--) {
    sum = addPublic(sum, sum);
    for (const { bits, point } of terms) if (bits.at(-place) === '1') sum = addPublic(sum, point);
  }
  return sum;
}

/** ±1 / √v for a square v, and 0 for 0. Unlike RFC 9496 §4.2 it leaves the sign open, which cancels in both callers. */
function inverseRoot(v: FieldElement): FieldElement {
  const cube = multiply(square(v), v);
  const root = multiply(cube, raiseForRoot(multiply(square(cube), v)));
  return toBigInt(multiply(v, square(root))) === P - 1n ? multiply(root, SQRT_M1) : root;
}

const isNegative = (a: FieldElement): boolean => (toBigInt(a) & 1n) === 1n;
const absolute = (a: FieldElement): FieldElement => (isNegative(a) ? negate(a) : a);
