/** The test that each of a host's primitives must pass. The spec checks the answers against OpenSSL and libsodium. */
import { decodeBase64url as bytes } from '../bytes.js';
import type { PrimitiveName } from './primitive-types.js';

interface KnownAnswers {
  /** The length of a result in bytes. */
  readonly returns: number | 'boolean';
  /** The first half of the SHA-256 of all results, or a digit for each boolean. */
  readonly fingerprint: string;
  readonly calls: () => Uint8Array[][];
}

/** Exposes a fixed buffer or a 16-bit length, and takes native code under a millisecond. */
export const LONGEST_TESTED_BYTES = 2 ** 17 + 1;
const PERIOD = 251;

/** Has a zero byte and invalid UTF-8, and as a key it is not clamped. */
function pattern(length: number): Uint8Array {
  const all = new Uint8Array(length);
  for (let at = 0; at < Math.min(length, PERIOD); at++) all[at] = 255 - 51 * at;
  for (let at = PERIOD; at < length; at *= 2) all.copyWithin(at, 0, at);
  return all;
}

const small = (value: number) => new Uint8Array(32).fill(value, 0, 1);
/** 2²⁵⁵ − 19 + offset. */
const nearPrime = (offset: number) =>
  small(0xed + offset)
    .fill(0xff, 1)
    .fill(0x7f, 31);
const scalar = () => pattern(32).fill(0x0f, 31);
/** At 56, 112 and 136 bytes, the padding of one of the hashes needs another block. */
const messages = () => [0, 56, 112, 136, LONGEST_TESTED_BYTES].map((length) => [pattern(length)]);
const signed = (key: string, signature: string, length = 32) => [bytes(key), pattern(length), bytes(signature)];

const KEY = 'F_-tgGjcDemTXTZjbzrRtd5t40E7EjiORTsF8qTB09s';
const KEY_WITH_TORSION = '1jwBIjFHVB304XB2Pp4niKi_WXH1KpPFgp2-b1_2u6k';
const SIGNATURE = 'qm35FPeg8E5_hSrfRZhz8X26WxZx6mLoLMEO1q7MSJwPejDItKH1s3NeJztzZ2OIhb77z_KRdSb6XY2jQHNdBg';
const POINT = 'QEUbCmGTucYmQObEe6Yi7pGTk9XBBQwwppB5rHAjvU4';
const NEGATED_POINT = 'iGhP6VmDybpaFrkALGwk2GNttuYvDwABE0qyvmb4lzg';
/** Encapsulates `pattern(32)` to the key of `pattern(64)`. */
const CIPHERTEXT =
  'FkUPJgmtnzaxs7TFwozPTiiPmV38Dx62JBfUGf_pDu2T390q0nEOmYwam8jCPwoJW46P_WyI3X_anBWAN-8C-M4sKLkw8WqUG_6PXhwUY19cZCIm' +
  'MX4oaJper2Xfr15rlmKNVYiE8nlT30cKucH_9bPsTjakPA56eE5HQoZEmqdXI03o_28VQIFJqaGJ9TbEMx0NaYYDGrnPKmhm_q-24L2yXUjlPSq3' +
  'BfMHN6jLvO0jfO40U0PubONxdZmG7eZ6YDQgC6ptOajtTvvWtucT-GC_Q9NRdwZ6FA-9lMdKliOf45K-3A1KWZxUQckgHnstBy4seYCOm_ui15nz' +
  'iFZR64dpsN8ekUf3K85dUkndv6hH1-FdkwlWKHQNKrs7gQAZyNNCQXNtEl5H-y2WLu0SEhSwHSAjKGVDvUTkNrdgLpcqtPB7QiKm2or1LuqMbLH7' +
  'qccVtVKJOR8efvHuLZbhUhVtIkepNgXnkAFSLY5ZE-daPlqO9oQF1tpp28BaVKnP9lEsN9syEgTFRwBjgTBSzDJzGW4sDS257rWbIxVnG2esmTaf' +
  'VeZPa1NsZ7uOHd0IYiIwnoktwTVv_WtNXIXCspm-rVM7dRDuNP4riML2CRUM3ClbeZebprCvJ0VIlWx6gzqlRyRstAdeDlL7-cCnIlgTPUu7nRZC' +
  'Tm6BE3Itgxn-cjAwZjEi_Tp77S6Qn-fvuTU6DF29GPHFrZqpaaAWJaBXrh6vnk6Hz2cprdHreYKpaWXDPBu--GxA19J-YyWMHxmXgGS74PSCR2aT' +
  'bOsSTf-tDmdvumv5Gmw0ewbOsVdfQkwvgsvUxLI2U1_wHUsmAJIJq2IvMB-DL9HJGLd-UnEecbFaOVASoDF96ElW9O7nwX1auyWk_0_xzT2vo5cv' +
  'NnZNbBVs-jyJ-fDxNtjegLOOn_MXZu7VMCYS__3PACAhea-6UtrxQq4-JBqCS5cAQDK4K_MU9HCt7k7_M1QDiIvAj1hHajaz93SD-ivmW_nESHmP' +
  'ysZVJ-egq1MHzjwHZ6lI0QaVohzPsL4OLWvT_8FZW7MFFCgxNDXJOF72siyl0iKRJCBlt18rf1fYFXgSXCy-kbvFlagUToxRT7P00_ohjdOSKbit' +
  'PLHOoCqjRGNtFH-4jBuSgvGtLGb_OAeFLRGZbAc21pw6EXQGTQ8XnNdcLsdUTg1kNtPqpiUwbEWhE4pO_6l_8hASBdcDKcXYfCNTJpg6Oz811VTR' +
  '64wmxjRnejwL220tPBd_Qwg-nzaIswaiG1uZrPynT9MdQIaw2Qntw_VkY1k8h_X-0qQ1sGrnrb4liYe1zKSGUdEAIzXoP-A4ntb6EsE0abWSXyEe' +
  'xdIeho4SKxknJrqQpjhnSo6hEqsyWXH7ZYrU00uthT0WCAu43wWBq42xQi9clE7hvz7uH6PKwYt0Vm8QWWH02t3JfYHrdJi7qsjmWJfBu6k';

export const KNOWN_ANSWERS: Readonly<Record<PrimitiveName, KnownAnswers>> = {
  sha256: { returns: 32, fingerprint: 'c18befac8a6eb95b3d95f6a5a9e2aead', calls: messages },
  sha512: { returns: 64, fingerprint: '061a2efaed6caf2b77f2a62916f4f203', calls: messages },
  sha3_256: { returns: 32, fingerprint: '9b411e281446d1d9f03d284621ada5d0', calls: messages },
  shake256: { returns: 96, fingerprint: 'da9d70273e2ebffc9523e4d4243179c5', calls: () => [[pattern(32)], [small(1)]] },
  ed25519PublicKey: {
    returns: 32,
    fingerprint: '0340f37b710c79abc70878514a360df9',
    calls: () => [[pattern(32)], [small(1)]],
  },
  ed25519Sign: {
    returns: 64,
    fingerprint: '14c7d4a9ffbc24e4c8c509a0d4c8e0a5',
    calls: () => [
      [small(1), pattern(0)],
      [pattern(32), pattern(LONGEST_TESTED_BYTES)],
    ],
  },
  ed25519Verify: {
    returns: 'boolean',
    fingerprint: '1000000',
    calls: () => [
      signed(KEY, SIGNATURE, LONGEST_TESTED_BYTES - 1),
      signed(KEY, SIGNATURE, LONGEST_TESTED_BYTES),
      // The key is not on the curve.
      [small(2), pattern(32), bytes(SIGNATURE)],
      // These hold only with the cofactor: R has mixed order, then small order.
      signed(KEY, 'Q5IG6whfD7GAetUgumeMDoJFpOmOFZ0X0z7xKVEzt2NkgsQotZswRQbMFlw3sNL48qzE4_OaQpEbKwNITHEVDg'),
      signed(KEY, 'xxdqcD1N2E-6PAt2DRBnDyogU_osOczGTsf9d5KsA3rx86ydXnaxLAzLcmFaAM71np6K9xXwrCfrDDiALZk_Bg'),
      // R is the identity with a sign bit, which holds only if points are compared instead of encodings.
      signed(KEY, 'AQAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAICf_p1sv0htwyVVrvJJnhDSODrXiEDNpNpqaue8htgFBA'),
      // This holds only with the cofactor, or if k is not reduced.
      signed(
        KEY_WITH_TORSION,
        'LHvoarB0iLpD6OA9haZ2Jc-_mMhUTeTIdyQbeqr8f-Mg95wpPbvevxVrzUfcXo2MI_FiLOlmn8hg4i5p7C_TCA',
      ),
    ],
  },
  x25519PublicKey: {
    returns: 32,
    fingerprint: '6beda2abf7fc18531b1e20a27b34ae56',
    calls: () => [[pattern(32)], [small(1)]],
  },
  x25519: {
    returns: 32,
    fingerprint: '52411ba964f65a8d4ced54eba27a5816',
    calls: () => [
      // The keys have the highest bit set, are not reduced, and are on the twist.
      [pattern(32), pattern(32)],
      [small(1), nearPrime(9)],
      [pattern(32), small(2)],
    ],
  },
  ristrettoIsPoint: {
    returns: 'boolean',
    fingerprint: '11000000',
    calls: () => [
      [bytes(POINT)],
      [small(4)],
      // Other encodings of that element: with the highest bit, not reduced, and negative.
      [small(4).fill(0x80, 31)],
      [nearPrime(4)],
      [nearPrime(-4)],
      // No square root, a negative t, and y = 0.
      [small(8)],
      [small(2)],
      [nearPrime(-1)],
    ],
  },
  ristrettoFromHash: {
    returns: 32,
    fingerprint: 'd1d4ea72fb957aa0dc262440f33986c2',
    calls: () => [[pattern(64)], [new Uint8Array(64).fill(0xff)]],
  },
  ristrettoMultiplyBase: {
    returns: 32,
    fingerprint: '936ab7acfd5f1ecc09fb7d2324001fbb',
    calls: () => [[scalar()], [small(1)], [small(0)]],
  },
  ristrettoMultiply: {
    returns: 32,
    fingerprint: '6d4d24205828854b26abe1cd3f2bbeb1',
    calls: () => [
      [scalar(), bytes(POINT)],
      [small(3), bytes(NEGATED_POINT)],
      [small(0), bytes(POINT)],
    ],
  },
  ristrettoAdd: {
    returns: 32,
    fingerprint: '570c17eb9e530abbc402c5a306de20b1',
    calls: () => [small(4), bytes(POINT), bytes(NEGATED_POINT)].map((other) => [bytes(POINT), other]),
  },
  mlKemPublicKey: {
    returns: 1184,
    fingerprint: 'b01c5a83c33afb4fbdf56e22b75f8be6',
    calls: () => [[pattern(64)], [new Uint8Array(64)]],
  },
  mlKemEncapsulate: {
    returns: 1120,
    fingerprint: '3fc7e4890a0004850936ff44135b9b38',
    calls: () => [
      // The mask keeps each coefficient below the modulus.
      [pattern(1184).map((byte) => byte & 0xbb), pattern(32)],
      [new Uint8Array(1184).fill(1), small(1)],
    ],
  },
  mlKemDecapsulate: {
    returns: 32,
    fingerprint: '6c1ea10725fa6947c810cc34f669486f',
    calls: () => [
      [pattern(64), bytes(CIPHERTEXT)],
      [new Uint8Array(64), bytes(CIPHERTEXT)],
    ],
  },
};
