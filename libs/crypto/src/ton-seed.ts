/** Recognises the seeds of TON wallets, which use the English word list of BIP-39 but another check. */
import { hmac } from '@noble/hashes/hmac.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { utf8 } from './bytes.js';

const WORDS = 24;
const ROUNDS = 390;

/** Whether the words are a TON seed without a password. One in 256 random phrases of 24 words is. */
export function isTonSeed(words: readonly string[]): boolean {
  if (words.length !== WORDS) return false;
  const entropy = hmac(sha512, utf8(words.join(' ')), new Uint8Array(0));
  const [version] = pbkdf2(sha512, entropy, utf8('TON seed version'), { c: ROUNDS, dkLen: 1 });
  entropy.fill(0);
  return version === 0;
}
