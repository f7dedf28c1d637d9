/** Detects text whose letters became question marks, as every non-ASCII letter does in a pipe of Windows PowerShell 5. */
import { ProtocolError } from '../errors.js';
import { parseTextFile } from './text-file.js';

export const LOST_LETTERS_CAUSE =
  'Windows PowerShell 5 turns non-English letters into ? in a pipe: type the text, or use a file saved as UTF-8';

/**
 * @returns `certain` for a word of question marks; `possible` for one beside a letter, as a password may also have
 */
export function findLostLetters(text: string): 'certain' | 'possible' | null {
  if (/\P{ASCII}/u.test(text)) return null;
  if (/\?{5}|(?:^|\s)\?{2,4}[.,!]?(?:\s|$)/.test(text)) return 'certain';
  return /\?[a-z]|[a-z]\?/i.test(text) ? 'possible' : null;
}

/**
 * Parses a file or pipe with text that its owner must type later.
 *
 * @throws ProtocolError as `parseTextFile`; PASSPHRASE_INVALID if letters were certainly lost
 */
export function parseNewSecretFile(bytes: Uint8Array, what: string): string {
  const text = parseTextFile(bytes, what);
  if (findLostLetters(text) !== 'certain') return text;
  throw new ProtocolError(
    'PASSPHRASE_INVALID',
    `${what} has question marks in place of letters. ${LOST_LETTERS_CAUSE}`,
  );
}

/** What Windows-1252 shows for the later bytes of a letter in UTF-8: signs that no name has, and those that one can have. */
const NEVER_IN_NAMES = '\u0080-\u009F¡-©¬®-³µ¶¸¹¼-¿€‚ƒ†‡ˆ‰‹•˜™›';
const LATER_BYTE = `[${NEVER_IN_NAMES}\u00A0-\u00BF„…ŠŒŽ‘’“”–—šœžŸ]`;

/**
 * A question mark or U+FFFD in place of a letter, or the characters of one that was read as Windows-1252. Misread Latin letters
 * begin with Ã, Ä or Å, as in MUÃ‘OZ, and Vietnamese ones with áº or á». SEPPÄLÄ–KOSKI is whole, though. Other letters need a
 * surer sign, because LÍŠKA is whole too.
 */
const DAMAGED_LETTER = new RegExp(
  `[?\uFF1F\uFFFD]|(?!Ä–[A-Z])(?:[ÃÄÅ]|á[º»])${LATER_BYTE}|[Â-ï]${LATER_BYTE}?[${NEVER_IN_NAMES}]`,
  'u',
);

/**
 * Refuses a name that has lost a letter on its way here. Normalisation drops punctuation, so `Garc?a` would be stored as
 * GARCA, where nobody looks for García. Only for a name that is newly stored: a claim must still find one that was.
 *
 * @throws ProtocolError IDENTITY_MALFORMED
 */
export function requireWholeName(name: { readonly surname: string; readonly givenNames: string }): void {
  for (const field of ['surname', 'givenNames'] as const) {
    const [damage] = DAMAGED_LETTER.exec(name[field].normalize('NFC')) ?? [];
    if (damage === undefined) continue;
    const cause = damage === '?' ? LOST_LETTERS_CAUSE : 'Type the name, or use a file saved as UTF-8';
    throw new ProtocolError('IDENTITY_MALFORMED', `${field} has “${damage}” in place of a letter. ${cause}`);
  }
}
