import { inspect } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { concatBytes, utf8 } from '../bytes.js';
import { systemRng } from '../rng.js';
import { coded } from '../testing/coded.js';
import * as browser from './browser.js';
import * as node from './node.js';

const message = utf8('message');

function agreedVerdict(publicKey: Uint8Array, signed: Uint8Array, signature: Uint8Array): boolean {
  const verdict = node.verifyEd25519(publicKey, signed, signature);
  expect(browser.verifyEd25519(publicKey, signed, signature)).toBe(verdict);
  return verdict;
}

describe.each([
  ['node', node],
  ['browser', browser],
])('Ed25519 on %s', (_, implementation) => {
  it('makes signatures that every verifier accepts, and exports a seed that restores the key', () => {
    const key = implementation.generateSigningKeyPair(systemRng);
    const signature = key.sign(message);
    expect(agreedVerdict(key.publicKey, message, signature)).toBe(true);
    expect(agreedVerdict(key.publicKey, utf8('other'), signature)).toBe(false);
    const seed = key.seed();
    expect(node.signingKeyPairFromSeed(seed.reveal()).sign(message)).toEqual(signature);
    expect(browser.signingKeyPairFromSeed(seed.reveal()).publicKey).toEqual(key.publicKey);
    seed.wipe();
    expect(key.sign(message)).toEqual(signature);
  });

  it('omits the seed from inspect and JSON output', () => {
    const key = implementation.signingKeyPairFromSeed(new Uint8Array(32).fill(77));
    expect(inspect(key, { showHidden: true, depth: 9 })).not.toContain('77, 77');
    expect(JSON.stringify(key)).not.toContain('77,');
  });

  it('throws BYTES_MALFORMED for a seed of another length', () => {
    expect(() => implementation.signingKeyPairFromSeed(new Uint8Array(31))).toThrow(coded('BYTES_MALFORMED'));
  });
});

describe('Ed25519 inputs', () => {
  it('signs and verifies an empty message, and views into larger buffers', () => {
    const inside = (bytes: Uint8Array) => concatBytes(Uint8Array.of(1), bytes, Uint8Array.of(2)).subarray(1, -1);
    const key = node.signingKeyPairFromSeed(inside(systemRng.bytes(32)));
    for (const signed of [new Uint8Array(), inside(message)])
      expect(agreedVerdict(inside(key.publicKey), signed, inside(key.sign(signed)))).toBe(true);
  });
});
