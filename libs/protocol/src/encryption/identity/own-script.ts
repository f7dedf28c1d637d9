/** Reads a name that ICAO Doc 9303 cannot transliterate, in its own letters (docs/adr/claims.md). */
import { compile, OWN_LETTERS, OWN_REWRITES, OWN_SHIFTS, rewrite } from './own-script-tables.js';

/** Apostrophes and invisible characters. All other punctuation ends a word. */
const OMITTED = /[\p{Cf}'`\u00B4\u02B9-\u02BF\u05F3\u2018\u2019]/gu;

function shift(character: string): string {
  const point = character.codePointAt(0) ?? 0;
  const run = OWN_SHIFTS.find(([from, length]) => point >= from && point < from + length);
  return run === undefined ? character : String.fromCodePoint(point - run[0] + run[2]);
}

const isWithin = (ranges: string, text: string): boolean =>
  text.search(compile(`^[${ranges.replace(/(\w+) ?/g, '\\u{$1}')}]+$`)) === 0;

/**
 * @param component - in capitals, with its punctuation
 * @returns null unless all letters are of one listed script
 */
export function findOwnWords(component: string): { readonly words: readonly string[]; readonly script: string } | null {
  const letters = Array.from(component.replace(OMITTED, '').replace(/\p{P}/gu, ' ').normalize('NFD'), shift);
  const words = rewrite(letters.join(''), OWN_REWRITES).normalize('NFC').match(/[^ ]+/g) ?? [];
  // A leading vowel sign betrays a legacy font such as Zawgyi, whose text no other phone would produce.
  if (words.some((word) => /^\p{M}/u.test(word))) return null;
  const [script] = Object.entries(OWN_LETTERS).find(([, ranges]) => isWithin(ranges, words.join(''))) ?? [];
  return script === undefined ? null : { words, script };
}
