// @tier ci
import { ed25519, ED25519_TORSION_SUBGROUP } from '@noble/curves/ed25519.js';
import { bytesToNumberLE, numberToBytesLE } from '@noble/curves/utils.js';
import { describe, expect, it, jest } from '@jest/globals';
import { concatBytes, decodeHex, utf8 } from '../bytes.js';
import { sha512 } from '../hash.js';
import * as browser from './browser.js';
import * as node from './node.js';

const { Point } = ed25519;
const { Fn, Fp } = Point;
const SIGN_BIT = 2n ** 255n;
const SECRET = 123456789n;
const NONCE = 987654321n;

/** T has order 8, so that the points of small order are iT for i from 0 to 7. */
const T = ED25519_TORSION_SUBGROUP.map((hex) => Point.fromHex(hex)).find((point) => !point.double().double().is0())!;
const EIGHT = [0n, 1n, 2n, 3n, 4n, 5n, 6n, 7n];
/** The encoding of scalar·B + torsion·T. */
const pointOf = (scalar: bigint, torsion: bigint) =>
  Point.BASE.multiplyUnsafe(scalar).add(T.multiplyUnsafe(torsion)).toBytes();

const HONEST_KEY = pointOf(SECRET, 0n);
const OFF_CURVE = decodeHex(`02${'00'.repeat(31)}`);
/** Every y from p to 2²⁵⁵ − 1 with either sign, and the two points with x = 0 with a sign. */
const NON_CANONICAL = [
  ...Array.from({ length: 19 }, (_, above) => Fp.ORDER + BigInt(above)).flatMap((y) => [y, y + SIGN_BIT]),
  ...[1n, Fp.ORDER - 1n].map((y) => y + SIGN_BIT),
].map((value) => numberToBytesLE(value, 32));

interface Signed {
  readonly publicKey: Uint8Array;
  readonly message: Uint8Array;
  readonly signature: Uint8Array;
}

/** Signs with S = nonce + k·secret, over any encodings of A and R. */
function sign(publicKey: Uint8Array, secret: bigint, r: Uint8Array, nonce: bigint, text = 'message') {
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
const zeroNonce = sign(HONEST_KEY, SECRET, pointOf(0n, 0n), 0n);
const [smallR, mixedR] = [withTorsion(0n), withTorsion(NONCE)];
const eachKind = (make: (signed: Signed) => Signed[]) => [ordinary, zeroNonce].flatMap(make);
const underKey = (publicKey: Uint8Array) => [
  sign(publicKey, 0n, pointOf(NONCE, 0n), NONCE),
  ...EIGHT.map((j) => sign(publicKey, 0n, pointOf(0n, j), 0n)),
];

const ACCEPTED: Record<string, Signed[]> = {
  'an ordinary signature': [ordinary],
  'nonce 0': [zeroNonce],
  'a small-order R that satisfies the equation': smallR.valid,
  'a mixed-order key or R that satisfies the equation': mixedR.valid,
};
const REJECTED: Record<string, Signed[]> = {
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

it('generates both verdicts for every pair of torsion parts that has them', () => {
  // A key with torsion of order n can cancel n values of j: 1 + 2 + 2·4 + 4·8 pairs. Only (0, 0) always holds.
  for (const { valid, invalid } of [smallR, mixedR]) expect([valid.length, invalid.length]).toEqual([43, 63]);
});

describe.each<[string, typeof node.verifyEd25519]>([
  ['Node.js with libsodium', node.verifyEd25519],
  ['Node.js without libsodium', (...args) => node.verifyWith(null, ...args)],
  ['browsers', browser.verifyEd25519],
])('Ed25519 verification for %s', (_, verify) => {
  const verdictsOf = (cases: Signed[]) =>
    new Set(cases.map(({ publicKey, message, signature }) => verify(publicKey, message, signature)));

  it.each(Object.keys(ACCEPTED))('accepts %s', (name) => {
    expect(verdictsOf(ACCEPTED[name]!)).toEqual(new Set([true]));
  });

  it.each(Object.keys(REJECTED))('rejects %s', (name) => {
    expect(verdictsOf(REJECTED[name]!)).toEqual(new Set([false]));
  });
});

describe('the cost of a small-order R on Node.js with libsodium', () => {
  /** Only the portable verifier computes with BigInt. */
  function runsPortableVerifier({ publicKey, message, signature }: Signed): boolean {
    const convert = jest.spyOn(globalThis, 'BigInt');
    try {
      node.verifyEd25519(publicKey, message, signature);
      return convert.mock.calls.length > 0;
    } finally {
      convert.mockRestore();
    }
  }

  it('runs the portable verifier under an honest key only for the holder of that key', () => {
    const forged = EIGHT.flatMap((j) => [0n, NONCE].map((s) => sign(HONEST_KEY, 0n, pointOf(0n, j), s)));
    expect(forged.filter(runsPortableVerifier)).toEqual([]);
    expect(runsPortableVerifier(zeroNonce)).toBe(true);
  });
});
