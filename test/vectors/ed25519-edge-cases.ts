/** Signatures on which Ed25519 libraries disagree, with our verdicts. */
import { ed25519, ED25519_TORSION_SUBGROUP } from '@noble/curves/ed25519.js';
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js';
import { concatBytes, decodeHex, sha512, utf8 } from '@wardkeep/crypto/internal';

const { Point } = ed25519;
const { Fn, Fp } = Point;
const SIGN_BIT = 2n ** 255n;
const SECRET = 123456789n;
export const NONCE = 987654321n;

/** T has order 8, so that the points of small order are iT for i from 0 to 7. */
const T = ED25519_TORSION_SUBGROUP.map((hex) => Point.fromHex(hex)).find((point) => !point.double().double().is0())!;
export const EIGHT = [0n, 1n, 2n, 3n, 4n, 5n, 6n, 7n];
/** The encoding of scalar·B + torsion·T. */
export const pointOf = (scalar: bigint, torsion: bigint) =>
  Point.BASE.multiplyUnsafe(scalar).add(T.multiplyUnsafe(torsion)).toBytes();

export const HONEST_KEY = pointOf(SECRET, 0n);
const OFF_CURVE = decodeHex(`02${'00'.repeat(31)}`);
/** Every y from p to 2²⁵⁵ − 1 with either sign, and the two points with x = 0 with a sign. */
const NON_CANONICAL = [
  ...Array.from({ length: 19 }, (_, above) => Fp.ORDER + BigInt(above)).flatMap((y) => [y, y + SIGN_BIT]),
  ...[1n, Fp.ORDER - 1n].map((y) => y + SIGN_BIT),
].map((value) => numberToBytesLE(value, 32));

export interface Signed {
  readonly publicKey: Uint8Array;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

/** Signs with S = nonce + k·secret, over any encodings of A and R. */
export function sign(publicKey: Uint8Array, secret: bigint, r: Uint8Array, nonce: bigint, text = 'message') {
  const message = utf8(text);
  const k = Fn.create(bytesToNumberLE(sha512(r, publicKey, message)));
  return { publicKey, message, signature: concatBytes(r, Fn.toBytes(Fn.add(nonce, Fn.mul(k, secret)))), k };
}

/**
 * For A = secret·B + iT and R = nonce·B + jT, the equation S·B = R + kA holds exactly if j + ki = 0 (mod 8). Returns a
 * valid and an invalid signature for each pair (i, j) that has one. All of them hold with the cofactor.
 */
function withTorsion(nonce: bigint): { valid: Signed[]; invalid: Signed[] } {
  const found = { valid: [] as Signed[], invalid: [] as Signed[] };
  for (const i of EIGHT) {
    const publicKey = pointOf(SECRET, i);
    for (const j of EIGHT) {
      const r = pointOf(nonce, j);
      const tried = Array.from({ length: 64 }, (_, at) => sign(publicKey, SECRET, r, nonce, `message ${String(at)}`));
      const holds = ({ k }: { k: bigint }) => (j + k * i) % 8n === 0n;
      found.valid.push(...tried.filter(holds).slice(0, 1));
      found.invalid.push(...tried.filter((each) => !holds(each)).slice(0, 1));
    }
  }
  return found;
}

const withS = (signed: Signed, change: (s: bigint) => bigint): Signed => {
  const s = numberToBytesLE(change(bytesToNumberLE(signed.signature.subarray(32))), 32);
  return { ...signed, signature: concatBytes(signed.signature.subarray(0, 32), s) };
};

const ordinary = sign(HONEST_KEY, SECRET, pointOf(NONCE, 0n), NONCE);
export const zeroNonce = sign(HONEST_KEY, SECRET, pointOf(0n, 0n), 0n);
export const [smallR, mixedR] = [withTorsion(0n), withTorsion(NONCE)];
const eachKind = (make: (signed: Signed) => Signed[]) => [ordinary, zeroNonce].flatMap(make);
const underKey = (publicKey: Uint8Array) => [
  sign(publicKey, 0n, pointOf(NONCE, 0n), NONCE),
  ...EIGHT.map((j) => sign(publicKey, 0n, pointOf(0n, j), 0n)),
];

export const ACCEPTED: Record<string, Signed[]> = {
  'an ordinary signature': [ordinary],
  'nonce 0': [zeroNonce],
  'a small-order R that satisfies the equation': smallR.valid,
  'a mixed-order key or R that satisfies the equation': mixedR.valid,
};
export const REJECTED: Record<string, Signed[]> = {
  'a small-order R that holds only with the cofactor': smallR.invalid,
  'a mixed-order key or R that holds only with the cofactor': mixedR.invalid,
  'a small-order R with a wrong S': smallR.valid.map((signed) => withS(signed, (s) => Fn.add(s, 1n))),
  'another message': eachKind((signed) => [{ ...signed, message: utf8('other') }]),
  'S = 0': eachKind((signed) => [withS(signed, () => 0n)]),
  'S out of range': eachKind((signed) => [
    ...[Fn.ORDER, 8n * Fn.ORDER, SIGN_BIT].map((offset) => withS(signed, (s) => s + offset)),
    withS(signed, () => Fn.ORDER),
  ]),
  'a small-order key': EIGHT.flatMap((i) => underKey(pointOf(0n, i))),
  'a non-canonical key': NON_CANONICAL.flatMap(underKey),
  'a non-canonical R': EIGHT.map((i) => pointOf(SECRET, i)).flatMap((publicKey) =>
    NON_CANONICAL.map((r) => sign(publicKey, SECRET, r, 0n)),
  ),
  'a key or R off the curve': [...underKey(OFF_CURVE), sign(HONEST_KEY, SECRET, OFF_CURVE, 0n)],
  'a key or signature of another length': eachKind((signed) => [
    { ...signed, publicKey: signed.publicKey.subarray(1) },
    { ...signed, signature: signed.signature.subarray(1) },
    { ...signed, signature: concatBytes(signed.signature, Uint8Array.of(0)) },
  ]),
};
