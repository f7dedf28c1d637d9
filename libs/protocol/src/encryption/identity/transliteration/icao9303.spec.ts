import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { CYRILLIC_LANGUAGES } from './cyrillic.js';
import { foldSpellings } from '../spellings.js';
import { SECOND_SPELLINGS } from './latin.js';
import { transliterateWord } from './transliterate-word.js';

interface CyrillicRow {
  unicode: string;
  general: string;
  exceptions?: Record<string, string>;
  asFirstCharacter?: { uk?: string };
}

function readVector(name: string): unknown {
  const url = new URL(`../../../../../../test/vectors/icao9303/${name}.json`, import.meta.url);
  return JSON.parse(readFileSync(url, 'utf8'));
}

const character = (unicode: string) => String.fromCodePoint(Number.parseInt(unicode, 16));
const lettersOf = (word: string, language: (typeof CYRILLIC_LANGUAGES)[number] | null = null) =>
  transliterateWord(word, 'surname', language).letters;

describe('ICAO Doc 9303-3 section 6.A (Latin)', () => {
  const { rows } = readVector('latin') as { rows: [string, string[]][] };

  it.each(rows)('gives U+%s its first recommended transliteration', (unicode, [first]) => {
    expect(lettersOf(character(unicode))).toBe(first);
  });

  it('has a permitted second spelling for every letter with alternative transliterations', () => {
    const choices = rows.filter(([, printed]) => printed.length > 1);
    expect(choices).toHaveLength(5);
    for (const [unicode, [, ...others]] of choices) expect(others).toContain(SECOND_SPELLINGS.get(character(unicode)));
    // Passports print these in two ways, although ICAO 9303 lists only one.
    const added = [...SECOND_SPELLINGS.keys()].filter(
      (letter) => !choices.some(([unicode]) => character(unicode) === letter),
    );
    expect(added).toEqual(['Đ', 'Ø', 'Ő', 'Ű']);
  });

  it.each(rows)('folds every spelling that the document allows for U+%s into one', (unicode, printed) => {
    const all = [...printed, transliterateWord(character(unicode), 'surname', null).second];
    for (const around of ['', 'K']) {
      expect(new Set(all.map((letters) => foldSpellings(`${around}${letters}${around}`))).size).toBe(1);
    }
  });

  it.each([
    ['Ǟ', 'AE'],
    ['Ấ', 'A'],
    ['Ệ', 'E'],
    ['Ṏ', 'O'],
    ['Ǖ', 'UE'],
    ['Ș', 'S'],
  ])('transliterates %s, which is not in the table, by its base letter', (letter, expected) => {
    expect(lettersOf(letter)).toBe(expected);
  });

  it.each(['Ə', 'Ɓ', 'Ƿ'])('rejects %s, which is not in the table and has no base letter', (letter) => {
    expect(() => lettersOf(letter)).toThrow(expect.objectContaining({ code: 'SCRIPT_NOT_SUPPORTED' }));
  });
});

describe('ICAO Doc 9303-3 section 6.B (Cyrillic)', () => {
  const { rows } = readVector('cyrillic') as { rows: CyrillicRow[] };

  it.each(rows)('gives U+$unicode its general transliteration $general', ({ unicode, general }) => {
    expect(lettersOf(`А${character(unicode)}`)).toBe(`A${general}`);
  });

  it.each(CYRILLIC_LANGUAGES)('gives every letter its transliteration for %s', (language) => {
    for (const { unicode, general, exceptions } of rows) {
      // The one declared deviation: Serbian Г stays G, where the document prints H.
      const isDeviation = language === 'sr' && unicode === '0413';
      const expected = isDeviation ? 'G' : (exceptions?.[language] ?? general);
      expect(lettersOf(`А${character(unicode)}`, language)).toBe(`A${expected}`);
    }
  });

  it('gives Ukrainian letters their own form as first character', () => {
    const initials = rows.filter((row) => row.asFirstCharacter?.uk !== undefined);
    expect(initials).toHaveLength(5);
    for (const { unicode, asFirstCharacter } of initials) {
      expect(lettersOf(`${character(unicode)}А`, 'uk')).toBe(`${asFirstCharacter?.uk ?? ''}A`);
    }
  });

  it('drops the soft sign and reads Ћ and Ѓ, which the document omits', () => {
    expect(lettersOf('ИГОРЬ')).toBe('IGOR');
    expect(lettersOf('ЋЋ')).toBe('CC');
    expect(lettersOf('ЃА')).toBe('GA');
  });

  it.each(['Қ', 'Ө', 'Ә', 'Ң', 'Ӏ'])('rejects %s, which is not in the table', (letter) => {
    expect(() => lettersOf(letter)).toThrow(expect.objectContaining({ code: 'SCRIPT_NOT_SUPPORTED' }));
  });
});

describe('ICAO Doc 9303-3 section 6.C (Arabic)', () => {
  const { rows, appendixB } = readVector('arabic') as { rows: [string, string][]; appendixB: [string, string][] };
  const ordinary = rows.filter(([unicode]) => unicode !== '0629' && unicode !== '0651');

  it.each([...ordinary, ...appendixB])('transliterates U+%s as %s', (unicode, printed) => {
    expect(lettersOf(`\u0628${character(unicode)}\u0628`)).toBe(`B${printed === '-' ? '' : printed}B`);
  });

  it('writes teh marbuta XAH at the end of a name component, XTA elsewhere (note 2)', () => {
    expect(lettersOf('\u0628\u0629')).toBe('BXAH');
    expect(lettersOf('\u0628\u0629\u064E')).toBe('BXAH');
    expect(lettersOf('\u0628\u0629\u0628')).toBe('BXTAB');
  });

  it('doubles the letter before shadda, also past a vowel sign (note 3)', () => {
    expect(lettersOf('عبّاس')).toBe('EBBAS');
    expect(lettersOf('فضّة')).toBe('FXDZXDZXAH');
    expect(lettersOf('عب\u064E\u0651اس')).toBe('EBBAS');
  });

  it('ignores a shadda with nothing before it', () => {
    expect(lettersOf('\u0651\u0628')).toBe('B');
  });
});
