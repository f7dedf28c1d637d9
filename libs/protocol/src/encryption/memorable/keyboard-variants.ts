/**
 * Folds the marks, digits and letters that differ between keyboards.
 *
 * All lists are explicit, as in `case-folding.ts`, because properties such as Dash and Nd grow with Unicode versions.
 */

/** Each entry is a replacement and the characters that it replaces. */
export const SAME: readonly (readonly [written: string, typed: string])[] = [
  // Straight and curly apostrophes, single guillemets, primes, grave and acute as typed without a letter, modifier letters.
  [
    "'",
    '\u0060\u00B4\u02B9\u02BB\u02BC\u02BD\u02C8\u02CA\u02CB\u05F3\u2018\u2019\u201A\u201B\u2032\u2035\u2039\u203A\uA78C',
  ],
  ['"', '\u00AB\u00BB\u02BA\u02DD\u02EE\u05F4\u201C\u201D\u201E\u201F\u2033\u2036\u2E42\u301D\u301E\u301F'],
  // Hyphens and dashes of every script, the minus signs, and the bullet that some keyboards offer for a dash.
  [
    '-',
    '\u058A\u05BE\u1400\u1806\u2010\u2011\u2012\u2013\u2014\u2015\u2043\u207B\u208B\u2212\u2E17\u2E1A\u2E3A\u2E3B\u2E40\u2E5D' +
      '\u30A0\uFE31\uFE32\uFE58\uFE63\uFF0D\u{10D6E}\u{10EAD}',
  ],
  // The same key on a Japanese keyboard produces either, depending on the system.
  ['~', '\u301C'],
  // Full stops of other scripts, which phone keyboards insert automatically.
  ['.', '\u0589\u06D4\u0964\u3002\uFF61'],
  // Dotless ı, the Turkish lower case of `I`. The dot of İ is removed in `dropTypedExtras`.
  ['i', '\u0131'],
  // The Arabic comma, semicolon and question mark.
  [',', '\u060C'],
  [';', '\u061B'],
  ['?', '\u061F'],
  // Word processors turn 1/2 into ½, which NFKC expands with a fraction slash.
  ['/', '\u2044\u2215'],
  // Old and new Romanian keyboards have a cedilla and a comma on the same keys.
  ['\u0219', '\u015F'],
  ['\u021B', '\u0163'],
  // Greek capitals have no accents, so text typed in capitals cannot include them.
  ['α', 'ά'],
  ['ε', 'έ'],
  ['η', 'ή'],
  ['ι', 'ί'],
  ['ο', 'ό'],
  ['υ', 'ύ'],
  ['ω', 'ώ'],
  // Arabic and Persian keyboards have their own yeh and kaf on the same keys.
  ['\u06CC', '\u0649\u064A'],
  ['\u06A9', '\u0643'],
];

const WRITTEN: ReadonlyMap<string, string> = new Map(
  SAME.flatMap(([written, typed]) => [...typed].map((character) => [character, written] as const)),
);

/** The zero of each script that has decimal digits; its nine other digits follow it (General_Category Nd). */
export const ZEROS: readonly number[] = [
  0x0660, 0x06f0, 0x07c0, 0x0966, 0x09e6, 0x0a66, 0x0ae6, 0x0b66, 0x0be6, 0x0c66, 0x0ce6, 0x0d66, 0x0de6, 0x0e50,
  0x0ed0, 0x0f20, 0x1040, 0x1090, 0x17e0, 0x1810, 0x1946, 0x19d0, 0x1a80, 0x1a90, 0x1b50, 0x1bb0, 0x1c40, 0x1c50,
  0xa620, 0xa8d0, 0xa900, 0xa9d0, 0xa9f0, 0xaa50, 0xabf0, 0x104a0, 0x10d30, 0x10d40, 0x11066, 0x110f0, 0x11136, 0x111d0,
  0x112f0, 0x11450, 0x114d0, 0x11650, 0x116c0, 0x116d0, 0x116da, 0x11730, 0x118e0, 0x11950, 0x11bf0, 0x11c50, 0x11d50,
  0x11da0, 0x11de0, 0x11f50, 0x16130, 0x16a60, 0x16ac0, 0x16b50, 0x16d70, 0x1e140, 0x1e2f0, 0x1e4f0, 0x1e5f1, 0x1e950,
];

const DIGITS: ReadonlyMap<string, string> = new Map(
  ZEROS.flatMap((zero) =>
    Array.from({ length: 10 }, (_, digit) => [String.fromCodePoint(zero + digit), String(digit)] as const),
  ),
);

/** Idempotently folds keyboard-dependent quotes, dashes, full stops, digits and letters in well-formed text. */
export function foldTypedMarks(text: string): string {
  return Array.from(text, (character) => WRITTEN.get(character) ?? DIGITS.get(character) ?? character).join('');
}

/**
 * Removes the narrow and no-break spaces that French keyboards insert inside guillemets. Ordinary spaces are kept,
 * because in German « can close a quotation and precede a word.
 *
 * @param text - before white space is collapsed
 */
export function dropGuillemetSpaces(text: string): string {
  return text.replace(/([«‹])[\u00A0\u2009\u202F]|[\u00A0\u2009\u202F](?=[»›])/gu, '$1');
}

/**
 * Undoes automatic keyboard edits. Removes the dot of a lower-cased İ, a full stop at the end of a word and a space
 * before punctuation; collapses `--`; and puts one space after punctuation. Idempotent.
 *
 * @param text - folded text, with white space collapsed to U+0020
 */
export function dropTypedExtras(text: string): string {
  return text
    .replace(/i\p{M}+/gu, (letter) => letter.replaceAll('\u0307', ''))
    .replace(/-{2,}/g, '-')
    .replace(/ +(?=[.,;:!?])/g, '')
    .replace(/[,;:!?](?=[^ .,;:!?])/gu, '$& ')
    .replace(/\.+(?=[ ,;:!?]|$)/g, '');
}
