import { x25519 } from '@noble/curves/ed25519.js';
import { numberToBytesLE } from '@noble/curves/utils.js';
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { utf8 } from './bytes.js';
import { hpkeOpen, hpkeSeal, sealingKeyPairFromSeed } from './hpke.js';
import { cryptoReady } from './ready.js';
import { coded } from './testing/coded.js';

const P = 2n ** 255n - 19n;
const [info, aad, plaintext] = [utf8('info'), utf8('aad'), utf8('plaintext')];
const seed = new Uint8Array(32).fill(7);
const withEitherTopBit = (u: bigint) => [u, u + 2n ** 255n].map((value) => numberToBytesLE(value, 32));

beforeAll(cryptoReady);
afterEach(() => void jest.restoreAllMocks());

describe('HPKE with a WebCrypto that returns an all-zero secret for a small-order point', () => {
  it.each([0n, 1n, P - 1n, P, P + 1n])('throws HPKE_FAILED before the key exchange for u = %s', async (u) => {
    const deriveBits = jest.spyOn(crypto.subtle, 'deriveBits').mockResolvedValue(new ArrayBuffer(32));
    for (const point of withEitherTopBit(u)) {
      await expect(hpkeSeal(point, info, aad, plaintext)).rejects.toThrow(coded('HPKE_FAILED'));
      const sealed = Uint8Array.of(...point, ...new Uint8Array(20));
      await expect(hpkeOpen(sealingKeyPairFromSeed(seed), info, aad, sealed)).rejects.toThrow(coded('HPKE_FAILED'));
    }
    expect(deriveBits).not.toHaveBeenCalled();
  });
});

describe("the runtime's X25519", () => {
  it.each([
    ['the base point', 9n],
    ['a point on the twist', 2n],
    ['a non-canonical base point', P + 9n],
    ['the largest encoding', P + 18n],
  ])('computes the secret of RFC 7748 for %s, with either top bit', async (_, u) => {
    const privateKey = await sealingKeyPairFromSeed(seed).recipientKey();
    for (const point of withEitherTopBit(u)) {
      const key = await crypto.subtle.importKey('raw', new Uint8Array(point), 'X25519', true, []);
      const secret = await crypto.subtle.deriveBits({ name: 'X25519', public: key }, privateKey, 256);
      expect(new Uint8Array(secret)).toEqual(x25519.getSharedSecret(seed, point));
    }
  });
});
