// @tier ci
import { describe, expect, it, jest } from '@jest/globals';
import * as browser from '../../libs/crypto/src/ed25519/browser.js';
import * as node from '../../libs/crypto/src/ed25519/node.js';
import {
  ACCEPTED,
  EIGHT,
  HONEST_KEY,
  mixedR,
  NONCE,
  pointOf,
  REJECTED,
  sign,
  smallR,
  zeroNonce,
  type Signed,
} from './ed25519-edge-cases.js';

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
