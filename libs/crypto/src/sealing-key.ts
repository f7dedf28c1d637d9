/** Validation of X25519 and X-Wing public keys. */
import { requireLength } from './bytes.js';
import { CryptoError } from './errors.js';

const KEY_BYTES = 32;
const P = 2n ** 255n - 19n;

/** u-coordinates of all small-order points on the curve and its twist, in every encoding below 2²⁵⁵ (RFC 7748 §6.1). */
const SMALL_ORDER = new Set([
  0n,
  1n,
  325606250916557431795983626356110631294008115727848805560023387167927233504n,
  39382357235489614581723060781553021112529911719440698176882885853963445705823n,
  P - 1n,
  P,
  P + 1n,
]);

/**
 * Rejects a small-order X25519 key. Its shared secrets are all zero, so announcing one would make every sender fail.
 *
 * @throws CryptoError BYTES_MALFORMED, POINT_INVALID
 */
export function requireSealingKey(publicKey: Uint8Array): void {
  requireLength(publicKey, KEY_BYTES, 'sealing key');
  // X25519 ignores the highest bit.
  const u = publicKey.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n) & (2n ** 255n - 1n);
  if (SMALL_ORDER.has(u)) throw new CryptoError('POINT_INVALID', 'sealing key must not be of small order');
}

/** An ML-KEM-768 encapsulation key, then an X25519 public key. */
export const KEM_KEY_BYTES = 1216;
const COEFFICIENT_BYTES = 1152;
const MODULUS = 3329;

/**
 * Rejects an X-Wing key to which nobody could seal: by the modulus check of FIPS 203 §7.2, or for its X25519 half.
 *
 * @throws CryptoError BYTES_MALFORMED, POINT_INVALID
 */
export function requireKemKey(publicKey: Uint8Array): void {
  requireLength(publicKey, KEM_KEY_BYTES, 'x-wing key');
  const view = new DataView(publicKey.buffer, publicKey.byteOffset);
  // Three bytes hold two coefficients.
  for (let at = 0; at < COEFFICIENT_BYTES; at += 3) {
    if ((view.getUint16(at, true) & 0xfff) >= MODULUS || view.getUint16(at + 1, true) >> 4 >= MODULUS)
      throw new CryptoError('BYTES_MALFORMED', 'coefficients of an x-wing key must be reduced');
  }
  requireSealingKey(publicKey.subarray(-KEY_BYTES));
}
