/** Transliterates one word to A–Z with the tables of ICAO Doc 9303. */
import { ProtocolError } from '../../../errors.js';
import { ARABIC, SHADDA, TEH_MARBUTA } from './arabic.js';
import { transliterateCyrillic, type CyrillicLanguage } from './cyrillic.js';
import { LATIN, SECOND_SPELLINGS } from './latin.js';

/** A script that has a table in ICAO Doc 9303-3 section 6. */
export type TransliteratedScript = 'arabic' | 'cyrillic' | 'latin';

interface TransliteratedWord {
  /** Letters A–Z; empty when nothing of the word is encoded. */
  readonly letters: string;
  /** The alternative spelling; equal to `letters` if there is none. */
  readonly second: string;
  /** `null` when the word has no letter at all. */
  readonly script: TransliteratedScript | null;
}

const ADVICE = 'use one script, such as the Latin line of the document';
const REMOVABLE_MARK = /^[\p{Script=Inherited}\p{Script=Latin}\p{Script=Cyrillic}\p{Script=Arabic}]$/u;

interface Letter {
  readonly letters: string;
  readonly second: string;
  readonly script: TransliteratedScript;
}

/**
 * Transliterates one word by ICAO Doc 9303-3 section 6 and removes the combining marks that no table names.
 *
 * @param word - one word, upper case, in NFC, without punctuation
 * @param field - the field that the word was typed in, for the message
 * @param language - the language of a Cyrillic name, `null` when it is not known
 * @throws ProtocolError SCRIPT_NOT_SUPPORTED when a letter has no entry in the tables, or the word mixes scripts
 * @throws ProtocolError IDENTITY_MALFORMED when the word holds something that is no letter
 */
export function transliterateWord(word: string, field: string, language: CyrillicLanguage | null): TransliteratedWord {
  const characters = [...word];
  const lastLetter = characters.findLastIndex((character) => !/^\p{M}$/u.test(character));
  let letters = '';
  let second = '';
  let previous = '';
  let script: TransliteratedScript | null = null;
  for (const [at, character] of characters.entries()) {
    if (character === SHADDA) {
      letters += previous;
      second += previous;
      continue;
    }
    if (/^\p{M}$/u.test(character)) {
      if (!REMOVABLE_MARK.test(character)) throw unsupportedCharacter(character, field);
      continue;
    }
    const letter = findLetter(character, { language, isFirst: at === 0, isLast: at === lastLetter });
    if (letter === null) throw unsupportedCharacter(character, field);
    if (script !== null && letter.script !== script) {
      throw new ProtocolError(
        'SCRIPT_NOT_SUPPORTED',
        `${field} mixes ${script} and ${letter.script} letters in one word: ${ADVICE}`,
      );
    }
    script = letter.script;
    previous = letter.letters;
    letters += letter.letters;
    second += letter.second;
  }
  return { letters, second, script };
}

interface Place {
  readonly language: CyrillicLanguage | null;
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

/** Looks up a letter, dropping its marks one at a time until an entry matches: Ǟ is read as Ä, and Ễ as Ê. */
function findLetter(character: string, place: Place): Letter | null {
  const whole = findEntry(character, place);
  if (whole !== null) return whole;
  const parts = [...character.normalize('NFD')];
  for (let kept = parts.length - 1; kept > 0; kept -= 1) {
    const entry = findEntry(parts.slice(0, kept).join('').normalize('NFC'), place);
    if (entry !== null) return entry;
  }
  return null;
}

function findEntry(letter: string, { language, isFirst, isLast }: Place): Letter | null {
  const latin = /^[A-Z]$/.test(letter) ? letter : LATIN.get(letter);
  if (latin !== undefined) return { letters: latin, second: SECOND_SPELLINGS.get(letter) ?? latin, script: 'latin' };
  const cyrillic = transliterateCyrillic(letter, language, isFirst);
  if (cyrillic !== null) return { letters: cyrillic, second: cyrillic, script: 'cyrillic' };
  const marbuta = isLast ? TEH_MARBUTA.atEnd : TEH_MARBUTA.elsewhere;
  const arabic = letter === TEH_MARBUTA.letter ? marbuta : ARABIC.get(letter);
  return arabic === undefined ? null : { letters: arabic, second: arabic, script: 'arabic' };
}

function unsupportedCharacter(character: string, field: string): ProtocolError {
  if (/^[\p{L}\p{M}]$/u.test(character)) {
    return new ProtocolError(
      'SCRIPT_NOT_SUPPORTED',
      `${field} has characters that cannot be read as a name: ${ADVICE}`,
    );
  }
  const what = /^\p{N}$/u.test(character) ? 'a digit' : 'a character that is not allowed in a name';
  return new ProtocolError('IDENTITY_MALFORMED', `${field} has ${what}: ${ADVICE}`);
}
