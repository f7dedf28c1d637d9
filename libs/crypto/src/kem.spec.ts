import { Chacha20Poly1305 } from '@hpke/chacha20poly1305';
import { CipherSuite, DhkemX25519HkdfSha256, HkdfSha256 } from '@hpke/core';
import { XWing } from '@hpke/hybridkem-x-wing';
import { afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { shake128 } from '@noble/hashes/sha3.js';
import { concatBytes, encodeHex, utf8 } from './bytes.js';
import { generateKemKeyPair, generateSealingKeyPair, hpkeOpen, hpkeSeal } from './hpke.js';
import { kemOf, X_WING_KEM } from './kem.js';
import { cryptoReady } from './ready.js';
import { drawBytes, systemRng } from './rng.js';
import { requireKemKey } from './sealing-key.js';
import { coded } from './testing/coded.js';

const [info, aad, plaintext] = [utf8('info'), utf8('aad'), utf8('plaintext')];

beforeAll(cryptoReady);
afterEach(() => void jest.restoreAllMocks());

describe.each([
  ['X-Wing', generateKemKeyPair, new XWing()],
  ['X25519', generateSealingKeyPair, new DhkemX25519HkdfSha256()],
])('HPKE with %s', (_, generate, kem) => {
  it('gives the same bytes as hpke-js, and opens its output', async () => {
    const other = new CipherSuite({ kem, kdf: new HkdfSha256(), aead: new Chacha20Poly1305() });
    for (let round = 0; round < 3; round++) {
      const pair = generate(systemRng);
      const ekm = drawBytes(systemRng, kemOf(pair.publicKey).randomBytes);
      const recipientPublicKey = await kem.importKey('raw', pair.publicKey.slice().buffer, true);
      const { enc, ct } = await other.seal({ recipientPublicKey, info, ekm: ekm.slice().buffer }, plaintext, aad);
      const sealed = concatBytes(new Uint8Array(enc), new Uint8Array(ct));
      expect(await hpkeSeal(pair.publicKey, info, aad, plaintext, ekm)).toEqual(sealed);
      expect(await hpkeOpen(pair, info, aad, sealed)).toEqual(plaintext);
    }
  });

  it('needs only randomness from WebCrypto', async () => {
    const pair = generate(systemRng);
    const getRandomValues = crypto.getRandomValues.bind(crypto);
    const webCrypto = jest.spyOn(globalThis, 'crypto', 'get').mockReturnValue({ getRandomValues } as never);
    const opened = await hpkeOpen(pair, info, aad, await hpkeSeal(pair.publicKey, info, aad, plaintext));
    webCrypto.mockRestore();
    expect(opened).toEqual(plaintext);
  });
});

describe('X-Wing', () => {
  // Appendix C of draft-connolly-cfrg-xwing-kem draws its seeds from SHAKE128 of the empty string.
  it.each([
    [0, 'd2df0522128f09dd8e2c92b1e905c793d8f57a54c3da25861f10bf4ca613e384'],
    [1, 'f2e86241c64d60f6649fbc6c5b7d17180b780a3f34355e64a85749949c45f150'],
  ])('gives the shared secret of vector %i of its specification', async (at, expected) => {
    const seeds = shake128(new Uint8Array(), { dkLen: 96 * (at + 1) }).slice(-96);
    const seed = seeds.slice(0, 32);
    const publicKey = X_WING_KEM.publicKeyOf(seed);
    const { enc, secret } = await X_WING_KEM.encapsulate(publicKey, seeds.slice(32));
    expect([secret, await X_WING_KEM.decapsulate(enc, seed, publicKey)].map(encodeHex)).toEqual([expected, expected]);
  });

  it('refuses 32 bytes of randomness', async () => {
    const sealing = hpkeSeal(generateKemKeyPair(systemRng).publicKey, info, aad, plaintext, systemRng.bytes(32));
    await expect(sealing).rejects.toThrow(coded('HPKE_FAILED'));
  });

  it.each([0, 1087, 1088, 1119, 1120])('rejects a ciphertext with byte %i changed', async (at) => {
    const pair = generateKemKeyPair(systemRng);
    const sealed = await hpkeSeal(pair.publicKey, info, aad, plaintext);
    sealed[at]! ^= 0x80;
    await expect(hpkeOpen(pair, info, aad, sealed)).rejects.toThrow(coded('HPKE_FAILED'));
  });

  it.each([
    ['a first coefficient of 3329', 0, [0x01, 0x0d], 'BYTES_MALFORMED'],
    ['a last coefficient of 3329', 1150, [0x10, 0xd0], 'BYTES_MALFORMED'],
    ['a small-order X25519 half', 1184, [...new Uint8Array(32)], 'POINT_INVALID'],
  ] as const)('rejects a key with %s', async (_, at, bytes, code) => {
    const { publicKey } = generateKemKeyPair(systemRng);
    publicKey.set(bytes, at);
    expect(() => requireKemKey(publicKey)).toThrow(coded(code));
    await expect(hpkeSeal(publicKey, info, aad, plaintext)).rejects.toThrow(coded('HPKE_FAILED'));
  });
});
