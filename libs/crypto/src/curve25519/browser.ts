/**
 * ristretto255 and X25519 for browsers, in JavaScript because libsodium's WebAssembly would dominate the page's size.
 * BigInt arithmetic is not constant time, so microsecond timing of the page could leak scalars. Those are used for one
 * operation only. Servers, which use long-lived keys on request, never run this code.
 */
import { costly, isHosted } from '#steps';
import { ristretto255, x25519 } from '@noble/curves/ed25519.js';
import { bytesToNumberLE } from '@noble/curves/utils.js';
import type { Bytes } from '../bytes.js';
import type { Curve25519 } from './types.js';

const { Point } = ristretto255;
const { Fn } = Point;
const ENCODED_BYTES = 32;

export const curve25519: Curve25519 = Object.freeze({
  async prepare() {
    // Nothing to compile.
  },
  isNative: () => isHosted('ristrettoMultiply') && isHosted('ristrettoAdd'),
  isPoint: costly((bytes: Uint8Array) => {
    try {
      Point.fromBytes(bytes);
      return true;
    } catch {
      return false;
    }
  }, 'ristrettoIsPoint'),
  reduce: (wide: Uint8Array) => Fn.toBytes(Fn.create(bytesToNumberLE(wide))),
  addScalars: (a: Uint8Array, b: Uint8Array) => encode(Fn.add(decode(a), decode(b))),
  subtractScalars: (a: Uint8Array, b: Uint8Array) => encode(Fn.sub(decode(a), decode(b))),
  multiplyScalars: (a: Uint8Array, b: Uint8Array) => encode(Fn.mul(decode(a), decode(b))),
  invertScalar: (a: Uint8Array) => encode(Fn.inv(decode(a))),
  multiplyBase: costly((scalar: Uint8Array) => multiply(Point.BASE, scalar), 'ristrettoMultiplyBase'),
  multiplyPoint: costly(
    (scalar: Uint8Array, point: Uint8Array) => multiply(Point.fromBytes(point), scalar),
    'ristrettoMultiply',
  ),
  addPoints: costly(
    (a: Uint8Array, b: Uint8Array) => Point.fromBytes(a).add(Point.fromBytes(b)).toBytes(),
    'ristrettoAdd',
  ),
  x25519PublicKey: costly((seed: Uint8Array) => x25519.getPublicKey(seed), 'x25519PublicKey'),
  x25519: costly((seed: Uint8Array, publicKey: Uint8Array) => x25519.getSharedSecret(seed, publicKey), 'x25519'),
});

/** The library refuses to multiply by zero. */
function multiply(point: InstanceType<typeof Point>, scalar: Uint8Array): Bytes {
  const number = decode(scalar);
  return number === 0n ? new Uint8Array(ENCODED_BYTES) : point.multiply(number).toBytes();
}

const decode = (scalar: Uint8Array): bigint => Fn.fromBytes(scalar);
const encode = (scalar: bigint): Bytes => Fn.toBytes(scalar);
