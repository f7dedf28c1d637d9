/** Recognises the seeds of Electrum 2.0 and later, which use the BIP-39 word lists but another check. */
import { hmac } from '@noble/hashes/hmac.js';
import { sha512 } from '@noble/hashes/sha2.js';
import { encodeHex, utf8 } from './bytes.js';

/** Electrum's seed versions: standard, segwit, and the two-factor form of each. */
const VERSION = /^(?:01|10[012])/;
const SPACE_WITHIN_CJK = /([\p{sc=Han}\p{sc=Hiragana}]) (?=[\p{sc=Han}\p{sc=Hiragana}])/gu;

/** Whether the words carry an Electrum seed version. About one in 200 random phrases does, so ask the owner to confirm. */
export function isElectrumSeed(words: readonly string[]): boolean {
  const text = words.join(' ').normalize('NFKD').toLowerCase().replace(/\p{M}/gu, '').replace(SPACE_WITHIN_CJK, '$1');
  return VERSION.test(encodeHex(hmac(sha512, utf8('Seed version'), utf8(text))));
}
