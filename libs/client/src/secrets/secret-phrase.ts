/** Generates secret phrases and finds typos in them (docs/protocol/inheritance.md). */
import { ENGLISH_MNEMONICS, type Rng, systemRng } from '@wardkeep/crypto/internal';
import { normalizeMemorableText, type PathHeader } from '@wardkeep/protocol/internal';

const WORDS = 8;
const LIST_SIZE = 2048;
/** x¹¹ + x² + 1, which is primitive over GF(2). */
const POLYNOMIAL = 0b1000_0000_0101;
/** A text with more unknown words than this is taken for a free-form phrase. */
const MAX_UNKNOWN_WORDS = 2;

/**
 * The result of {@link checkSecretPhrase}.
 * - `valid`: a generated phrase. `phrase` has no numbering, punctuation or abbreviations.
 * - `unknown-words`, `wrong-count`, `wrong-checksum`: probably a generated phrase with a mistake. `places` count from 1.
 * - `other`: a six-word or free-form phrase, which has no checksum. Use it as typed.
 */
export type SecretPhraseCheck =
  | { readonly status: 'valid'; readonly phrase: string }
  | { readonly status: 'unknown-words'; readonly places: readonly number[] }
  | { readonly status: 'wrong-count'; readonly count: number }
  | { readonly status: 'wrong-checksum' }
  | { readonly status: 'other' };

/** Horner's rule in GF(2¹¹). Each position has its own weight, so one wrong word or any swap of two changes the sum. */
function weightedSum(indexes: readonly number[]): number {
  return indexes.reduce((sum, index) => (sum << 1) ^ (sum >= LIST_SIZE / 2 ? POLYNOMIAL : 0) ^ index, 1);
}

/**
 * Generates a secret phrase for an inheritance path: seven random English BIP-39 words (77 bits) and a check word.
 *
 * @example
 * ```ts
 * const phrase = generateSecretPhrase();
 * await enrol(context, { identity, memorable, secrets, inheritance: { phrase } });
 * ```
 */
export function generateSecretPhrase(rng: Rng = systemRng): string {
  const bytes = rng.bytes(2 * (WORDS - 1));
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const random = Array.from({ length: WORDS - 1 }, (_, at) => view.getUint16(2 * at) % LIST_SIZE);
  bytes.fill(0);
  return [...random, weightedSum([...random, 0])].map((index) => ENGLISH_MNEMONICS.words[index]).join(' ');
}

/**
 * Checks a typed secret phrase on the device, so that a typo costs no guess. A free-form phrase can look like a mistyped
 * one, so let the user go on with the text as typed after showing the mistake.
 *
 * @example
 * ```ts
 * const check = checkSecretPhrase(typed);
 * if (check.status === 'wrong-checksum') warn('One word is wrong, or two are swapped.');
 * else await recover(context, { memorable: typed });
 * ```
 */
export function checkSecretPhrase(typed: string): SecretPhraseCheck {
  const tokens = typed.normalize('NFKC').match(/[\p{L}\p{M}]+/gu) ?? [];
  const words = tokens.map((token) => ENGLISH_MNEMONICS.find(token));
  const known = words.filter((word) => word !== null);
  const places = words.flatMap((word, at) => (word === null ? [at + 1] : []));
  if (Math.abs(words.length - WORDS) > 1 || places.length > MAX_UNKNOWN_WORDS) return { status: 'other' };
  if (words.length !== WORDS) return { status: 'wrong-count', count: words.length };
  if (places.length > 0) return { status: 'unknown-words', places };
  const sum = weightedSum(known.map((word) => ENGLISH_MNEMONICS.words.indexOf(word)));
  return sum === 0 ? { status: 'valid', phrase: known.join(' ') } : { status: 'wrong-checksum' };
}

/** The text that a new version is encrypted with: the bare words of a generated phrase, and any other phrase as typed. */
export function canonicalPhrase(typed: string): string {
  const check = checkSecretPhrase(typed);
  return check.status === 'valid' ? check.phrase : typed;
}

/**
 * The distinct texts to try on a path, the likeliest first. Some backups are encrypted under a generated phrase as it
 * was given, numbering included.
 *
 * @throws ProtocolError as `normalizeMemorableText`
 */
export function textsToTry(unlock: PathHeader['unlock'], typed: string): readonly [string, ...string[]] {
  if (unlock !== 'phrase') return [typed];
  const canonical = canonicalPhrase(typed);
  return normalizeMemorableText(canonical) === normalizeMemorableText(typed) ? [typed] : [canonical, typed];
}
