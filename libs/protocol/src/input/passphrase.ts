/**
 * Passphrases of nodes, share files, operators and exported devices. The rule: the text that a person sees opens it
 * later when typed, or it is rejected now with the cause (docs/reference/input.md).
 */
import { ProtocolError } from '../errors.js';
import { findDocumentFormat, WRONG_ENCODING } from './text-file.js';

const INVISIBLE = /\p{Default_Ignorable_Code_Point}/gu;
const BEFORE_JOINER = /[\p{M}\p{Script=Arabic}\p{Extended_Pictographic}\p{Emoji_Modifier}]/u;
const JOINER = /^[\u200c\u200d][\p{L}\p{Extended_Pictographic}]/u;

/** Whether the invisible character at this index shapes a cursive script or an emoji, and so is seen and typed. */
function isShaping(text: string, at: number): boolean {
  // A neighbour has up to two code units. `/[…]$/u` cannot find it: the V8 of Node.js 26 misses one that has two.
  const before = Array.from(text.slice(Math.max(0, at - 2), at)).at(-1) ?? '';
  const rest = text.slice(at, at + 3);
  if (rest.startsWith('\ufe0f')) return rest[1] === '\u20e3' || /\p{Extended_Pictographic}/u.test(before);
  return JOINER.test(rest) && BEFORE_JOINER.test(before);
}

/**
 * Returns a passphrase as a keyboard produces it: NFC, without invisible characters or white space at its ends, and
 * with plain spaces, quotes, hyphens and letters where editors substitute typographic ones. NFKC would also change
 * characters that keyboards have, such as º, and `age -d` would then reject the typed passphrase.
 */
export function normalizePassphrase(text: string): string {
  const typed = text
    .replace(INVISIBLE, (character, at: number) => (isShaping(text, at) ? character : ''))
    .replace(/[\t\p{Zs}]/gu, ' ')
    .replace(/[\u2018-\u201b]/g, "'")
    .replace(/[\u201c-\u201f]/g, '"')
    .replace(/[\u2010-\u2015\u2212]/g, '-')
    .replace(/[\u2026\ufb00-\ufb06]/g, (ligature) => ligature.normalize('NFKC'))
    .trim()
    .normalize('NFC');
  // Removing or composing a character can leave a joiner with nothing to shape.
  return typed === text ? text : normalizePassphrase(typed);
}

/** Returns why a new passphrase could not be typed again, as in "has more than one line: …"; null if it could. */
export function findPassphraseFault(text: string): string | null {
  const typed = normalizePassphrase(text);
  const format = findDocumentFormat(typed);
  if (format !== null) return `is ${format}: save it as plain text`;
  if (typed === '') return 'is empty';
  if (/[\0\ufffd\p{Cs}]/u.test(typed)) return WRONG_ENCODING;
  if (/[\n\r\u0085\u2028\u2029]/.test(typed)) return 'has more than one line: put it on a single line';
  return /\p{Cc}/u.test(typed) ? 'contains a control character: remove it' : null;
}

/**
 * Parses a passphrase that is being chosen.
 *
 * @returns the text to encrypt with
 * @throws ProtocolError PASSPHRASE_INVALID
 */
export function parseNewPassphrase(text: string, what = 'passphrase'): string {
  const fault = findPassphraseFault(text);
  if (fault !== null) throw new ProtocolError('PASSPHRASE_INVALID', `${what} ${fault}`);
  return normalizePassphrase(text);
}

/**
 * The texts to try for an existing passphrase: normalised, then unchanged. Share files, device exports and operators'
 * password hashes exist whose passphrase was not normalised.
 */
export function passphraseForms(text: string): string[] {
  return [...new Set([normalizePassphrase(text), text])];
}
