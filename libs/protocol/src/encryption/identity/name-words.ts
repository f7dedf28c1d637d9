/** Splits a name field into transliterated words. */
import { ProtocolError } from '../../errors.js';
import { canNormalize, TOO_NEW } from '../../input/engine-unicode.js';
import { findIgnoredReason, withoutOtherNames, type IgnoredReason } from './ignored-words.js';
import type { CyrillicLanguage } from './transliteration/cyrillic.js';
import { LATIN } from './transliteration/latin.js';
import { transliterateWord } from './transliteration/transliterate-word.js';
import { findOwnWords } from './own-script.js';

/** Maximum length of a name field, in UTF-16 code units. */
export const NAME_FIELD_MAXIMUM = 200;

/** The words of one name field in the letters of the machine-readable zone, in the order typed. */
export interface NameWords {
  readonly words: readonly string[];
  /** The alternative spelling that some states print; equal to `shown` if there is none. */
  readonly secondWords: readonly string[];
  /** Titles, which are used only if there is no other name. */
  readonly titles: readonly string[];
  /** The words to show. They differ from `words` only for a name in its own script, which is shown unfolded. */
  readonly shown: readonly string[];
  readonly hasOwnScript: boolean;
  /** Whether a full stop without a space has made one word of two. */
  readonly hasJoinedWords: boolean;
  readonly scripts: ReadonlySet<string>;
  /** The kinds of words that were ignored. */
  readonly leftOut: ReadonlySet<IgnoredReason>;
}

interface NameField {
  /** The field's name, for error messages. */
  readonly name: string;
  /** The language of a Cyrillic name, `null` when it is not known. */
  readonly language: CyrillicLanguage | null;
  /** Whether the field holds only a surname, with the given names in the other field. */
  readonly isSurnameAlone: boolean;
}

/** White_Space, every dash, the commas, and the filler of the machine-readable zone end a name component (§4.6). */
const SEPARATOR = /[\p{White_Space}\p{Pd}\u2212,\u060C\u3001\uFF0C<\uFF1C]+/u;

/**
 * Characters that are dropped (§4.6 omits all punctuation without replacement): punctuation, modifier letters and
 * accents typed as apostrophes, and invisible format characters.
 */
const OMITTED = /[\p{P}\p{Cf}\u02B9-\u02BF\u02C8\u02CA\u02CB\u0060\u00B4]+/gu;

/**
 * Transliterates one name field to words of A–Z, following ICAO Doc 9303-3 sections 4.6 and 6. Other
 * living scripts keep their own letters.
 *
 * @throws ProtocolError IDENTITY_MALFORMED if the field has a character that no name contains
 * @throws ProtocolError SCRIPT_NOT_SUPPORTED if a letter is in no table, or the field mixes scripts
 */
export function readNameWords(text: string, { name, language, isSurnameAlone }: NameField): NameWords {
  if (!canNormalize(text)) throw new ProtocolError('IDENTITY_MALFORMED', `${name} ${TOO_NEW}`);
  const typed = toCapitals([...toCapitals(text)].map(expandCompatibility).join(''));
  const capitals = withoutOtherNames(typed, isSurnameAlone);
  const leftOut = new Set<IgnoredReason>(capitals === typed ? [] : ['other-name']);
  const scripts = new Set<string>();
  const shown: string[] = [];
  let [hasOwnScript, hasJoinedWords] = [false, false];
  const [words, secondWords, titles]: [string[], string[], string[]] = [[], [], []];
  for (const component of capitals.split(SEPARATOR)) {
    const read = readComponent(component, name, language);
    if ('words' in read) {
      hasOwnScript = true;
      scripts.add(read.script);
      words.push(...read.words);
      // Many phones have no font for Georgian capitals.
      const text = read.script === 'georgian' ? read.words.join(' ') : component.replace(/\p{Cf}/gu, '');
      shown.push(text);
      secondWords.push(text);
      continue;
    }
    const { letters, second, script } = read;
    if (letters === '') continue;
    const reason = findIgnoredReason(component, letters);
    if (reason !== null) leftOut.add(reason);
    if (reason === 'title') titles.push(letters);
    if (reason !== null) continue;
    if (script !== null) scripts.add(script);
    hasJoinedWords ||= /\p{L}\.\p{L}/u.test(component);
    words.push(letters);
    shown.push(letters);
    secondWords.push(second);
  }
  // Many passports print a name twice, as in `ИВАНОВ / IVANOV`. Using both would produce a different identity.
  if (scripts.size > 1) {
    throw new ProtocolError(
      'SCRIPT_NOT_SUPPORTED',
      `${name} mixes ${[...scripts].join(' and ')} letters: use one script, such as the Latin line of the document`,
    );
  }
  return { words, secondWords, titles, shown, hasOwnScript, hasJoinedWords, scripts, leftOut };
}

/** Transliteration comes first, so that every name that has one keeps its lookup id. */
function readComponent(component: string, name: string, language: CyrillicLanguage | null) {
  try {
    return transliterateWord(component.replace(OMITTED, '').normalize('NFC'), name, language);
  } catch (error) {
    const own = error instanceof ProtocolError ? findOwnWords(component) : null;
    if (own === null) throw error;
    return own;
  }
}

/** Rejects an overlong name field before any work is done on it. */
export function requireNameLength(text: string, name: string): void {
  if (text.length > NAME_FIELD_MAXIMUM) {
    throw new ProtocolError(
      'IDENTITY_MALFORMED',
      `${name} must be at most ${NAME_FIELD_MAXIMUM} characters, got ${text.length}`,
    );
  }
}

/** Upper case without a locale: `i` gives I everywhere, also on a device set to Turkish. */
function toCapitals(text: string): string {
  return text.normalize('NFC').toUpperCase().normalize('NFC');
}

/** Full-width letters, ligatures and digraphs (Ａ, ﬁ, ǅ, Arabic presentation forms) are read as the letters they stand for. */
function expandCompatibility(character: string): string {
  if (LATIN.has(character) || !/^[\p{L}\p{Nl}]$/u.test(character)) return character;
  return character.normalize('NFKC');
}
