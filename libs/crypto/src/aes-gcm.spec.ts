import { describe, expect, it } from '@jest/globals';
import { openAesGcm, pbkdf2Sha256 } from './aes-gcm.js';
import { decodeHex, encodeHex, utf8 } from './bytes.js';
import { coded } from './testing/coded.js';

const [key, nonce] = [new Uint8Array(32), new Uint8Array(12)];
const sealed = decodeHex('cea7403d4d606b6e074ec5d3baf39d18d0d1c8a799996bf0265b98b5d48ab919');

describe('AES-256-GCM decryption', () => {
  it('matches test case 14 of the GCM specification', async () => {
    expect(await openAesGcm(key, nonce, sealed)).toEqual(new Uint8Array(16));
  });

  it('throws AEAD_FAILED for a flipped bit, and for input shorter than a tag', async () => {
    for (const at of sealed.keys()) {
      const altered = sealed.map((byte, each) => (each === at ? byte ^ 1 : byte));
      await expect(openAesGcm(key, nonce, altered)).rejects.toEqual(coded('AEAD_FAILED'));
    }
    await expect(openAesGcm(key, nonce, sealed.subarray(0, 15))).rejects.toEqual(coded('AEAD_FAILED'));
  });

  it('throws BYTES_MALFORMED for another length of key or nonce', async () => {
    await expect(openAesGcm(key.subarray(1), nonce, sealed)).rejects.toEqual(coded('BYTES_MALFORMED'));
    await expect(openAesGcm(key, nonce.subarray(1), sealed)).rejects.toEqual(coded('BYTES_MALFORMED'));
  });
});

describe('PBKDF2-HMAC-SHA-256', () => {
  it.each([
    ['passwd', 'salt', 1, '55ac046e56e3089fec1691c22544b605f94185216dde0465e68b9d57c20dacbc'],
    ['Password', 'NaCl', 80_000, '4ddcd8f60b98be21830cee5ef22701f9641a4418d04c0414aeff08876b34ab56'],
  ])('matches the RFC 7914 §11 vector for %s', async (password, salt, rounds, expected) => {
    expect(encodeHex(await pbkdf2Sha256(utf8(password), utf8(salt), rounds))).toBe(expected);
  });
});
