/** ristretto255 (RFC 9496). All validation is here, so both `#curve25519` implementations reject the same inputs. */
import { requireLength, type Bytes } from './bytes.js';
import { CryptoError } from './errors.js';
import { drawBytes, type Rng } from './rng.js';
import { readyCurve } from './ready.js';

declare const brand: unique symbol;
/** A canonical encoding of a ristretto255 element other than the identity; made by {@link parsePoint} and group operations. */
export type PointBytes = Bytes & { readonly [brand]: 'point' };
/** A scalar below the group order, 32 bytes, little endian; made by {@link parseScalar} and scalar operations. */
export type ScalarBytes = Bytes & { readonly [brand]: 'scalar' };

const ENCODED_BYTES = 32;
const WIDE_BYTES = 64;
/** 2²⁵² + 27742317777372353535851937790883648493. */
const ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;

/**
 * Validates and copies an untrusted encoding.
 *
 * @throws CryptoError POINT_INVALID when not a canonical encoding; POINT_IDENTITY for the identity
 */
export function parsePoint(bytes: Uint8Array): PointBytes {
  if (bytes.length !== ENCODED_BYTES) {
    throw new CryptoError('POINT_INVALID', `point must be 32 bytes, got ${bytes.length}`);
  }
  const point = new Uint8Array(bytes);
  if (isIdentity(point)) throw new CryptoError('POINT_IDENTITY', 'point must not be the identity');
  if (!readyCurve().isPoint(point)) {
    throw new CryptoError('POINT_INVALID', 'point is not a canonical ristretto255 encoding');
  }
  return point as PointBytes;
}

/**
 * Validates and copies an untrusted little-endian scalar. Zero is rejected unless `allowZero` is set.
 *
 * @throws CryptoError SCALAR_INVALID
 */
export function parseScalar(bytes: Uint8Array, options: { readonly allowZero?: boolean } = {}): ScalarBytes {
  if (bytes.length !== ENCODED_BYTES) {
    throw new CryptoError('SCALAR_INVALID', `scalar must be 32 bytes, got ${bytes.length}`);
  }
  const scalar = new Uint8Array(bytes);
  if (!isBelowOrder(scalar)) throw new CryptoError('SCALAR_INVALID', 'scalar must be below the group order');
  if (options.allowZero !== true && isIdentity(scalar))
    throw new CryptoError('SCALAR_INVALID', 'scalar must not be zero');
  return scalar as ScalarBytes;
}

/**
 * Draws a non-zero scalar from 64 random bytes, so that the bias is below 2⁻²⁵².
 *
 * @throws CryptoError SCALAR_INVALID when the source gives zeros
 */
export function randomScalar(rng: Rng): ScalarBytes {
  const wide = drawBytes(rng, WIDE_BYTES);
  const scalar = scalarFromWide(wide);
  wide.fill(0);
  if (isIdentity(scalar)) throw new CryptoError('SCALAR_INVALID', 'random scalar is zero');
  return scalar;
}

/** Reduces 64 little-endian bytes modulo the order. The result may be zero. */
export function scalarFromWide(wide: Uint8Array): ScalarBytes {
  requireLength(wide, WIDE_BYTES, 'wide scalar');
  return readyCurve().reduce(wide) as ScalarBytes;
}

/** @throws CryptoError SCALAR_INVALID unless the value is an integer from 0 to 2³² − 1 */
export function scalarFromNumber(value: number): ScalarBytes {
  if (!Number.isInteger(value) || value < 0 || value > 0xffff_ffff) {
    throw new CryptoError('SCALAR_INVALID', 'number to be a scalar must be 0 to 4294967295');
  }
  const scalar = new Uint8Array(ENCODED_BYTES);
  new DataView(scalar.buffer).setUint32(0, value, true);
  return scalar as ScalarBytes;
}

/** Reduces a public integer that is not negative. */
export function scalarFromBigInt(value: bigint): ScalarBytes {
  return littleEndian(value % ORDER) as ScalarBytes;
}

export function addScalars(a: ScalarBytes, b: ScalarBytes): ScalarBytes {
  return readyCurve().addScalars(a, b) as ScalarBytes;
}

export function subtractScalars(a: ScalarBytes, b: ScalarBytes): ScalarBytes {
  return readyCurve().subtractScalars(a, b) as ScalarBytes;
}

export function multiplyScalars(a: ScalarBytes, b: ScalarBytes): ScalarBytes {
  return readyCurve().multiplyScalars(a, b) as ScalarBytes;
}

/** @throws CryptoError SCALAR_INVALID when a is zero */
export function invertScalar(a: ScalarBytes): ScalarBytes {
  if (isIdentity(a)) throw new CryptoError('SCALAR_INVALID', 'zero has no inverse');
  return readyCurve().invertScalar(a) as ScalarBytes;
}

/**
 * Multiplies the standard base point B.
 *
 * @throws CryptoError POINT_IDENTITY when the scalar is zero
 */
export function multiplyBase(scalar: ScalarBytes): PointBytes {
  return requireElement(readyCurve().multiplyBase(scalar), 'product with the base point');
}

/** @throws CryptoError POINT_IDENTITY when the scalar is zero */
export function multiplyPoint(scalar: ScalarBytes, point: PointBytes): PointBytes {
  return requireElement(readyCurve().multiplyPoint(scalar, point), 'product with a point');
}

/** @throws CryptoError POINT_IDENTITY when the sum is the identity */
export function addPoints(a: PointBytes, b: PointBytes): PointBytes {
  return requireElement(readyCurve().addPoints(a, b), 'sum of points');
}

/** @throws CryptoError POINT_IDENTITY */
export function requireElement(bytes: Bytes, name: string): PointBytes {
  if (isIdentity(bytes)) throw new CryptoError('POINT_IDENTITY', `${name} is the identity`);
  return bytes as PointBytes;
}

/** The identity is encoded as zeros (RFC 9496 §4.3.2), and so is the scalar zero. */
export function isIdentity(bytes: Uint8Array): boolean {
  let any = 0;
  for (const byte of bytes) any |= byte;
  return any === 0;
}

/** Subtracts the order byte by byte and looks at the borrow: no branch on a secret. */
function isBelowOrder(scalar: Uint8Array): boolean {
  let borrow = 0;
  for (let i = 0; i < ENCODED_BYTES; i++) {
    borrow = (((scalar[i] ?? 0) - (orderBytes[i] ?? 0) - borrow) >> 8) & 1;
  }
  return borrow === 1;
}

const littleEndian = (value: bigint): Bytes =>
  Uint8Array.from({ length: ENCODED_BYTES }, (_, i) => Number((value >> BigInt(8 * i)) & 255n));
const orderBytes = littleEndian(ORDER);
