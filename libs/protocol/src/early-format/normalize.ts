/**
 * Version 1 of both normalisers. Their output is hashed into stored backups, so it must never change. The transliteration and
 * case-folding tables are shared with version 2, whose backups freeze them too.
 */
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { parseDateOfBirth } from '../encryption/identity/date-of-birth.js';
import { requireNameLength } from '../encryption/identity/name-words.js';
import type { IdentityInput } from '../encryption/identity/normalize-identity.js';
import { CYRILLIC_LANGUAGES, type CyrillicLanguage } from '../encryption/identity/transliteration/cyrillic.js';
import { LATIN } from '../encryption/identity/transliteration/latin.js';
import { transliterateWord } from '../encryption/identity/transliteration/transliterate-word.js';
import { foldCompatibilityCase } from '../encryption/memorable/case-folding.js';
import { isProtocolError, ProtocolError } from '../errors.js';

const SEPARATOR = /[\p{White_Space}\p{Pd}\u2212,\u060C\u3001\uFF0C<\uFF1C]+/u;
const OMITTED = /[\p{P}\p{Cf}\u02B9-\u02BF\u02C8\u02CA\u02CB\u0060\u00B4]+/gu;

const toCapitals = (text: string): string => text.normalize('NFC').toUpperCase().normalize('NFC');

const expandCompatibility = (character: string): string =>
  LATIN.has(character) || !/^[\p{L}\p{Nl}]$/u.test(character) ? character : character.normalize('NFKC');

function wordsOf(text: string, field: string, language: CyrillicLanguage | null): string[] {
  requireNameLength(text, field);
  return toCapitals([...toCapitals(text)].map(expandCompatibility).join(''))
    .split(SEPARATOR)
    .map((component) => transliterateWord(component.replace(OMITTED, '').normalize('NFC'), field, language).letters)
    .filter((letters) => letters !== '')
    .map((letters) => letters.replace(/N(?:XX)+/g, 'N').replace(/U(?:XX)+/g, 'UE'));
}

/**
 * Normalises an identity, version 1. Unlike version 2 it keeps titles and birth names, and tells MUELLER from MULLER.
 *
 * @param now - milliseconds since 1970
 * @returns `v1|WORD WORD…|YYYY-MM-DD`; personal data, never to be logged
 * @throws ProtocolError IDENTITY_MALFORMED, IDENTITY_DATE_INVALID, IDENTITY_DATE_FUTURE, SCRIPT_NOT_SUPPORTED
 */
export function normalizeEarlyIdentity(input: IdentityInput, now: number): string {
  const language = input.cyrillicLanguage ?? null;
  if (language !== null && !CYRILLIC_LANGUAGES.includes(language))
    throw new ProtocolError('IDENTITY_MALFORMED', `cyrillicLanguage must be one of ${CYRILLIC_LANGUAGES.join(', ')}`);
  const words = [...wordsOf(input.surname, 'surname', language), ...wordsOf(input.givenNames, 'givenNames', language)];
  if (words.length === 0) throw new ProtocolError('IDENTITY_MALFORMED', 'surname or givenNames must have a name');
  // Version 1 had owners type 01 for an unknown day or month.
  const dateOfBirth = parseDateOfBirth(input.dateOfBirth, now).replaceAll('XX', '01');
  return `v1|${words.toSorted().join(' ')}|${dateOfBirth}`;
}

/** Whether a backup of the early format could have this identity. Version 1 accepted some names that version 2 rejects. */
export function isEarlyIdentity(input: IdentityInput, now: number): boolean {
  try {
    normalizeEarlyIdentity(input, now);
    return true;
  } catch (error) {
    if (isProtocolError(error)) return false;
    throw error;
  }
}

const WHITE_SPACE = /[\u0009-\u000D\u0020\u0085\u00A0\u1680\u2000-\u200A\u2028\u2029\u202F\u205F\u3000]+/gu;
const MAX_TYPED_LENGTH = 8192;

/**
 * Normalises memorable information, version 1: NFKC, case folded, trimmed, white space collapsed. Unlike version 2 it keeps
 * punctuation and digits as typed.
 *
 * @returns UTF-8; wipe it
 * @throws ProtocolError MEMORABLE_EMPTY, MEMORABLE_TOO_LONG, MEMORABLE_CONTROL_CHARACTER, MEMORABLE_MALFORMED
 */
export function normalizeEarlyMemorable(text: string): SecretBytes {
  if (text.length > MAX_TYPED_LENGTH)
    throw new ProtocolError('MEMORABLE_TOO_LONG', 'memorable information is too long');
  const spaced = text.replace(WHITE_SPACE, ' ');
  if (/\p{Cc}/u.test(spaced))
    throw new ProtocolError('MEMORABLE_CONTROL_CHARACTER', 'memorable information must have no control characters');
  if (/[\p{Cs}\p{Cn}]/u.test(spaced))
    throw new ProtocolError('MEMORABLE_MALFORMED', 'memorable information has an unknown character');
  const bytes = utf8(foldCompatibilityCase(spaced).replace(WHITE_SPACE, ' ').trim());
  if (bytes.length === 0) throw new ProtocolError('MEMORABLE_EMPTY', 'memorable information must not be empty');
  const secret = SecretBytes.from(bytes);
  bytes.fill(0);
  return secret;
}
