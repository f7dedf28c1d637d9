/** Normalises a typed or scanned identity to its canonical form (docs/protocol/opening.md). */
import { utf8 } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../../errors.js';
import { CANONICAL_IDENTITY_MAXIMUM, canonicalWords, type CanonicalIdentity } from './canonical-identity.js';
import { parseDateOfBirth, type DateOfBirth } from './date-of-birth.js';
import type { IgnoredReason } from './ignored-words.js';
import { findMrzName, MRZ_NAME_PLACES } from './mrz-name.js';
import { readNameWords, requireNameLength, type NameWords } from './name-words.js';
import { CYRILLIC_LANGUAGES, type CyrillicLanguage } from './transliteration/cyrillic.js';

/** A person's identity as entered from their documents. */
export interface IdentityInput {
  /** From the visual or machine-readable zone. May be empty if the document has one name, under given names. */
  readonly surname: string;
  /** All given names. May be empty if the document shows one name, or `surname` holds the machine-readable line. */
  readonly givenNames: string;
  /** `YYYY-MM-DD`, with `XX` for an unknown day or month, as printed. */
  readonly dateOfBirth: string;
  /** The language (ISO 639-1) of a Cyrillic name. It changes the transliteration: compare with the Latin line. */
  readonly cyrillicLanguage?: CyrillicLanguage | undefined;
}

/** Advice for the user on what to compare with the document and what was ignored. Warnings never reject an identity. */
export const IDENTITY_WARNINGS = {
  /** A letter such as Ö, which states print in two ways. */
  TWO_SPELLINGS: 'states print some of these letters in either way; both count as this name',
  /** The name was typed in Cyrillic or Arabic letters. */
  SCRIPT_TRANSLITERATED: 'compare with the Latin line of the passport: many states transliterate otherwise',
  /** The name has letters without a transliteration. */
  OWN_SCRIPT: 'leave out titles, and always use this script: the same name in other letters finds no backup',
  /** As in `Md.Rafiq`. */
  WORDS_JOINED: 'a full stop without a space joins two words: add a space if they are separate names',
  /** The name would fill the machine-readable zone of an identity card or passport, which truncates it. */
  MRZ_TRUNCATES: 'type the full name of the visual zone: the machine-readable line has no room for all of it',
  /** The entered machine-readable line has no trailing filler. */
  MRZ_TRUNCATED: 'this line is full, so it may be cut short: type the full name as printed above it',
  /** A title or suffix, which the machine-readable zone leaves out unless it is legally part of the name. */
  TITLE_LEFT_OUT: 'titles and suffixes do not count',
  /** A birth or spouse's name, in brackets or after a marker such as née. */
  OTHER_NAME_LEFT_OUT: 'a name at birth or of a spouse, in brackets or after a word such as née, does not count',
  /** FNU, LNU or XXX. */
  PLACEHOLDER_LEFT_OUT: 'what papers print for a missing name (FNU, LNU, XXX) does not count',
} as const;

type IdentityWarning = keyof typeof IDENTITY_WARNINGS;

/** The result of {@link normalizeIdentity}. Two people who enter the same document get the same `canonical` value. */
export interface NormalizedIdentity {
  readonly canonical: CanonicalIdentity;
  /**
   * Display form for comparison with the passport: surname, given names and date, in A–Z or its own script. A name with two official
   * spellings shows both: `MUELLER / MULLER, ERIKA, 1974-08-12`.
   */
  readonly display: string;
  readonly dateOfBirth: DateOfBirth;
  readonly warnings: readonly IdentityWarning[];
}

const LEFT_OUT_WARNINGS = {
  title: 'TITLE_LEFT_OUT',
  'other-name': 'OTHER_NAME_LEFT_OUT',
  placeholder: 'PLACEHOLDER_LEFT_OUT',
} as const satisfies Record<IgnoredReason, IdentityWarning>;

/**
 * Normalises an identity, version 2.
 *
 * Names are transliterated as in the machine-readable zone (ICAO Doc 9303-3 §4.6, §6), and all words are sorted
 * together. The result does not depend on name order, case, accents, hyphens, apostrophes, the zone that was copied, a
 * state's spelling of letters such as Ö, titles, or a birth or spouse's name.
 *
 * Every other word matters: omitting a middle name gives another identity, and so does a truncated name (see
 * `isTruncationOf`).
 *
 * @param input - either field may hold a whole machine-readable line in place of both names
 * @param now - milliseconds since 1970
 * @throws ProtocolError IDENTITY_MALFORMED if there is no name, or a field is too long or has invalid characters
 * @throws ProtocolError IDENTITY_DATE_INVALID, IDENTITY_DATE_FUTURE unless the date is a real one from 1850-01-01 to
 *   today
 * @throws ProtocolError SCRIPT_NOT_SUPPORTED for a letter that is in no table, or for mixed scripts
 * @throws ProtocolError MRZ_MALFORMED if a machine-readable line is invalid, or the other field also has a name
 */
export function normalizeIdentity(input: IdentityInput, now: number): NormalizedIdentity {
  const language = readLanguage(input.cyrillicLanguage);
  const { surname: typedSurname, givenNames: typedGivenNames, mayBeTruncated } = namesOf(input);
  const isSurnameAlone = typedGivenNames.trim() !== '';
  const surname = readNameWords(typedSurname, { name: 'surname', language, isSurnameAlone });
  const givenNames = readNameWords(typedGivenNames, { name: 'givenNames', language, isSurnameAlone: false });
  const dateOfBirth = parseDateOfBirth(input.dateOfBirth, now);
  const names = [surname, givenNames];
  const hasName = names.some(({ words }) => words.length > 0);
  const words = names.flatMap((each) => (hasName ? each.words : each.titles));
  if (words.length === 0) throw new ProtocolError('IDENTITY_MALFORMED', 'surname or givenNames must have a name');
  // The same person's other documents may print 01 for an unknown day or month.
  const canonical = `v2|${canonicalWords(words)}|${dateOfBirth.replaceAll('XX', '01')}`;
  const { length } = utf8(canonical);
  if (length > CANONICAL_IDENTITY_MAXIMUM) {
    throw new ProtocolError(
      'IDENTITY_MALFORMED',
      `surname and givenNames must make at most ${CANONICAL_IDENTITY_MAXIMUM} bytes, got ${length}`,
    );
  }
  const displayed = hasName ? names.map(spellingsOf).filter((spellings) => spellings !== '') : [words.join(' ')];
  return {
    canonical: canonical as CanonicalIdentity,
    display: `${displayed.join(', ')}, ${dateOfBirth}`,
    dateOfBirth,
    warnings: warningsOf(names, words, mayBeTruncated),
  };
}

/** Returns the names as entered, or as parsed from a machine-readable line in either field. */
function namesOf({ surname, givenNames }: IdentityInput): Pick<IdentityInput, 'surname' | 'givenNames'> & {
  readonly mayBeTruncated: boolean;
} {
  requireNameLength(surname, 'surname');
  requireNameLength(givenNames, 'givenNames');
  const [inSurname, inGivenNames] = [findMrzName(surname), findMrzName(givenNames)];
  const line = inSurname ?? inGivenNames;
  if (line === null) return { surname, givenNames, mayBeTruncated: false };
  const other = inSurname === null ? surname : givenNames;
  if (other.trim() !== '' && surname !== givenNames) {
    throw new ProtocolError('MRZ_MALFORMED', 'a machine-readable line holds both names: leave the other field empty');
  }
  return line;
}

function spellingsOf({ shown, secondWords }: NameWords): string {
  const [first, second] = [shown.join(' '), secondWords.join(' ')];
  return first === second ? first : `${first} / ${second}`;
}

function warningsOf(names: readonly NameWords[], words: readonly string[], mayBeTruncated: boolean): IdentityWarning[] {
  const warnings: IdentityWarning[] = [];
  if (names.some(({ shown, secondWords }) => shown.join() !== secondWords.join())) warnings.push('TWO_SPELLINGS');
  if (names.some(({ hasJoinedWords }) => hasJoinedWords)) warnings.push('WORDS_JOINED');
  const isOwnScript = names.some(({ hasOwnScript }) => hasOwnScript);
  if (isOwnScript) warnings.push('OWN_SCRIPT');
  else if (names.some(({ scripts }) => [...scripts].some((script) => script !== 'latin'))) {
    warnings.push('SCRIPT_TRANSLITERATED');
  }
  if (mayBeTruncated) warnings.push('MRZ_TRUNCATED');
  else if (!isOwnScript && words.join('<').length + 1 >= MRZ_NAME_PLACES.identityCard) warnings.push('MRZ_TRUNCATES');
  const leftOut = new Set(names.flatMap((each) => [...each.leftOut]));
  return [...warnings, ...[...leftOut].map((reason) => LEFT_OUT_WARNINGS[reason])];
}

function readLanguage(language: CyrillicLanguage | undefined): CyrillicLanguage | null {
  if (language === undefined) return null;
  if (!CYRILLIC_LANGUAGES.includes(language)) {
    throw new ProtocolError(
      'IDENTITY_MALFORMED',
      `cyrillicLanguage must be one of ${CYRILLIC_LANGUAGES.join(', ')} or left out`,
    );
  }
  return language;
}
