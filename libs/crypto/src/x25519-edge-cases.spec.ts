import { numberToBytesLE } from '@noble/curves/utils.js';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { utf8 } from './bytes.js';
import { hpkeOpen, hpkeSeal, sealingKeyPairFromSeed } from './hpke.js';
import { cryptoReady, readyCurve } from './ready.js';
import { coded } from './testing/coded.js';

const P = 2n ** 255n - 19n;
const [info, aad, plaintext] = [utf8('info'), utf8('aad'), utf8('plaintext')];
const seed = new Uint8Array(32).fill(7);
const withEitherTopBit = (u: bigint) => [u, u + 2n ** 255n].map((value) => numberToBytesLE(value, 32));

beforeAll(cryptoReady);

describe('HPKE with a small-order point', () => {
  it.each([0n, 1n, P - 1n, P, P + 1n])('throws HPKE_FAILED for u = %s', async (u) => {
    for (const point of withEitherTopBit(u)) {
      await expect(hpkeSeal(point, info, aad, plaintext)).rejects.toThrow(coded('HPKE_FAILED'));
      const sealed = Uint8Array.of(...point, ...new Uint8Array(20));
      await expect(hpkeOpen(sealingKeyPairFromSeed(seed), info, aad, sealed)).rejects.toThrow(coded('HPKE_FAILED'));
    }
  });
});

describe('X25519', () => {
  it.each([
    ['the base point', 9n],
    ['a point on the twist', 2n],
    ['a non-canonical base point', P + 9n],
    ['the largest encoding', P + 18n],
  ])('computes the same secret as WebCrypto for %s, with either top bit', async (_, u) => {
    const privateKey = await sealingKeyPairFromSeed(seed).recipientKey();
    for (const point of withEitherTopBit(u)) {
      const key = await crypto.subtle.importKey('raw', new Uint8Array(point), 'X25519', true, []);
      const secret = await crypto.subtle.deriveBits({ name: 'X25519', public: key }, privateKey, 256);
      expect(new Uint8Array(secret)).toEqual(readyCurve().x25519(seed, point));
    }
  });
});
