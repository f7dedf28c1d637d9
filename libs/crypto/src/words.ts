/** BIP-39 encodings for values that people read aloud. */
import { entropyToMnemonic } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import { requireLength } from './bytes.js';

const TWELVE_WORDS_BYTES = 16;
const SIX = 6;
const BITS_PER_WORD = 11;

/**
 * Encodes 16 bytes as twelve English words, with BIP-39's 4-bit checksum.
 *
 * @throws CryptoError BYTES_MALFORMED
 */
export function wordsFromEntropy(entropy: Uint8Array): string[] {
  requireLength(entropy, TWELVE_WORDS_BYTES, 'entropy of twelve words');
  return entropyToMnemonic(new Uint8Array(entropy), wordlist).split(' ');
}

/**
 * Encodes the first 66 bits of a 32-byte digest as six words, without a checksum, for two people to compare.
 *
 * @throws CryptoError BYTES_MALFORMED
 */
export function sixWords(digest: Uint8Array): string[] {
  requireLength(digest, 32, 'digest of six words');
  let bits = 0n;
  for (const byte of digest.subarray(0, 9)) bits = (bits << 8n) | BigInt(byte);
  return Array.from({ length: SIX }, (_, i) => i).flatMap((i) => {
    const number = Number((bits >> BigInt(72 - BITS_PER_WORD * (i + 1))) & 2047n);
    return wordlist.slice(number, number + 1);
  });
}
