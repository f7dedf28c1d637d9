// @tier ci
import { readFileSync } from 'node:fs';
import { describe, expect, it } from '@jest/globals';
import { encodeHex } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import {
  MEMORABLE_MAXIMUM_BYTES,
  normalizeMemorable,
  normalizeMemorableText,
  requireDistinctMemorables,
} from './normalize-memorable.js';

const frozen = JSON.parse(
  readFileSync(new URL('../../../../../test/vectors/wardkeep/memorable.json', import.meta.url), 'utf8'),
) as { version: number; vectors: { typed: string; utf8: string }[] };

const withCode = (code: string) => expect.objectContaining({ name: 'ProtocolError', code });

describe('normalizeMemorable', () => {
  it.each(frozen.vectors)('matches the frozen bytes for $typed', ({ typed, utf8 }) => {
    expect(frozen.version).toBe(2);
    expect(encodeHex(normalizeMemorable(typed).reveal())).toBe(utf8);
  });

  it.each([
    ['white space around it', '  my first car \n', 'my first car'],
    ['every kind of white space within', 'my\u00A0first\t\r\n\u3000car', 'my first car'],
    ['case', 'My FIRST Car', 'my first car'],
    ['width', '１２３４', '1234'],
    ['a byte order mark', '\uFEFFmy first car', 'my first car'],
    ['composition', 'cafe\u0301', 'café'],
    ['a spacing accent that folds to a space', 'a \u00A8', 'a \u0308'],
  ])('normalises %s', (_, typed, expected) => {
    expect(normalizeMemorableText(typed)).toBe(expected);
  });

  it.each([
    [
      'straight and curly apostrophes',
      "grandma's",
      'grandma’s',
      'grandma‘s',
      'grandma‛s',
      'grandma`s',
      'grandma´s',
      'grandmaʼs',
    ],
    ['the apostrophe of full width, prime and guillemet', "l'eau", 'l＇eau', 'l′eau', 'l‹eau'],
    [
      'straight and curly quotes',
      'the "big" one',
      'the “big” one',
      'the „big“ one',
      'the «big» one',
      'the ＂big＂ one',
    ],
    ['Hebrew geresh and gershayim', 'צה"ל ג\'', 'צה״ל ג׳'],
    [
      'dashes of every kind',
      'a-b',
      'a‐b',
      'a‑b',
      'a‒b',
      'a–b',
      'a—b',
      'a―b',
      'a−b',
      'a--b',
      'a---b',
      'a－b',
      'a﹣b',
      'a⁃b',
      'a־b',
    ],
    ['an ellipsis', 'wait...what', 'wait…what', 'wait．．．what'],
    ['digits of other scripts', '2026', '٢٠٢٦', '۲۰۲۶', '२०२६', '２０２６', '๒๐๒๖', '𝟚𝟘𝟚𝟞'],
    ['full-width forms', 'Route 66!', 'Ｒｏｕｔｅ　６６！'],
    [
      'other spaces',
      'first car',
      'first\u00A0car',
      'first\u202Fcar',
      'first\u2009car',
      'first\u3000car',
      'first\u205Fcar',
    ],
    [
      'a final full stop, as auto-inserted for two spaces',
      'first car',
      'first car.',
      'first car. ',
      'first car  ',
      'first car .',
      'first car...',
      'first car…',
    ],
    [
      'an auto-inserted full stop inside the text',
      'first car it was blue',
      'first car. it was blue',
      'First car. It was blue.',
    ],
    ['the full stops of other scripts', 'मेरी गाड़ी', 'मेरी गाड़ी।', 'मेरी गाड़ी.'],
    ['the full stop of Japanese and Chinese keyboards', '天気', '天気。', '天気｡'],
    ['the full stop of Urdu and Armenian keyboards', 'گھر', 'گھر۔', 'گھر։'],
    ['a space before punctuation, from French or autocomplete', 'qui?', 'qui ?', 'qui\u202F?', 'qui\u00A0?'],
    ['a space after punctuation, which phones add', 'tulip,rose!yes', 'tulip, rose! yes', 'tulip ,  rose ! yes'],
    [
      'the spaces that a French keyboard puts into quotes',
      'le "bateau" bleu',
      'le «\u00A0bateau\u00A0» bleu',
      'le «\u202Fbateau\u202F» bleu',
      'le »bateau« bleu',
    ],
    ['Arabic punctuation', 'بیت, شارع; أين?', 'بیت، شارع؛ أين؟'],
    ['Greek capitals, which have no accents', 'οδός Αθηνών', 'ΟΔΟΣ ΑΘΗΝΩΝ', 'ΟΔΌΣ ΑΘΗΝΏΝ'],
    ['a fraction that was typed as three characters', '1/2 mile', '½ mile', '1⁄2 mile'],
    ['old and new Romanian keyboards', 'ţară şi ŢARĂ', 'țară și Țară'],
    [
      'zero-width marks',
      'tulip',
      'tu\u200Blip',
      'tu\u200Clip',
      'tu\u200Dlip',
      '\uFEFFtulip',
      'tu\u2060lip',
      'tu\u00ADlip',
    ],
    ['bidi marks', 'tulip 7', '\u200Etulip\u200F 7', '\u202Atulip\u202C 7', '\u2066tulip\u2069 7', 'tulip\u061C 7'],
    ['dotted and dotless i', 'ispanak', 'ISPANAK', 'İSPANAK', 'ıspanak', 'i\u0307spanak'],
    ['final sigma', 'οδος', 'οδοσ', 'ΟΔΟΣ'],
    ['sharp s', 'straße', 'STRASSE', 'STRAẞE'],
    ['Persian and Arabic yeh and kaf', 'کتابی', 'كتابي', 'كتابى'],
    ['the wave dash and the full-width tilde', '海〜山', '海～山'],
  ])('treats as equal: %s', (_, first, ...others) => {
    const expected = normalizeMemorableText(first);
    for (const other of others) expect([other, normalizeMemorableText(other)]).toEqual([other, expected]);
  });

  it.each([
    ['accents', 'cafe', 'café'],
    ['an apostrophe and none', 'its', "it's"],
    ['a single and a double quote', "'a'", '"a"'],
    ['a hyphen and a space', 'well-known', 'well known'],
    ['a full stop within a word or number', '1.5', '15'],
    ['a question and a statement', 'who?', 'who'],
    ['an exclamation mark', 'go!', 'go'],
  ])('treats as different: %s', (_, one, other) => {
    expect(normalizeMemorableText(one)).not.toBe(normalizeMemorableText(other));
  });

  it('does not depend on the locale of the device', () => {
    expect('I'.toLocaleLowerCase('tr')).toBe('ı');
    expect(normalizeMemorableText('I'.toLocaleLowerCase('tr'))).toBe(normalizeMemorableText('I'));
    expect(normalizeMemorableText('i'.toLocaleUpperCase('tr'))).toBe(normalizeMemorableText('i'));
  });

  it('does not reveal the secret in toString or JSON', () => {
    expect(`${normalizeMemorable('tulip').toString()}${JSON.stringify(normalizeMemorable('tulip'))}`).not.toContain(
      'tulip',
    );
  });

  it('accepts 1024 bytes, counted after normalisation, and rejects one more', () => {
    expect(normalizeMemorable(` ${'a'.repeat(MEMORABLE_MAXIMUM_BYTES)} `).length).toBe(1024);
    expect(() => normalizeMemorable('a'.repeat(MEMORABLE_MAXIMUM_BYTES + 1))).toThrow(withCode('MEMORABLE_TOO_LONG'));
    expect(() => normalizeMemorable('é'.repeat(513))).toThrow(withCode('MEMORABLE_TOO_LONG'));
    expect(() => normalizeMemorable(' '.repeat(100_000))).toThrow(withCode('MEMORABLE_TOO_LONG'));
  });

  it.each([
    ['an empty string', ''],
    ['white space', ' \t\n\u2003'],
    ['invisible characters', '\u200B\u2060\uFE0F'],
    ['Hangul fillers', '\u3164\uFFA0'],
    ['full stops only', ' . … '],
  ])('throws MEMORABLE_EMPTY for %s', (_, typed) => {
    expect(() => normalizeMemorable(typed)).toThrow(withCode('MEMORABLE_EMPTY'));
  });

  it.each(['\u0000', '\u0007', '\u001B', '\u007F', '\u009F'])(
    'throws MEMORABLE_CONTROL_CHARACTER for %j',
    (control) => {
      expect(() => normalizeMemorable(`a${control}b`)).toThrow(withCode('MEMORABLE_CONTROL_CHARACTER'));
    },
  );

  it.each([
    ['a lone surrogate', '\uD83D'],
    ['an unassigned code point', '\u0378'],
    ['a noncharacter', '\uFFFF'],
  ])('throws MEMORABLE_MALFORMED for %s', (_, typed) => {
    expect(() => normalizeMemorable(`a${typed}`)).toThrow(withCode('MEMORABLE_MALFORMED'));
  });

  it('does not include the secret in the error message', () => {
    expect(() => normalizeMemorable('tulip\u0000')).toThrow(
      expect.objectContaining({ message: expect.not.stringContaining('tulip') }),
    );
  });
});

describe('properties of normalizeMemorableText', () => {
  const text = fc
    .string({ unit: 'grapheme', minLength: 1, maxLength: 40 })
    .filter((typed) => !/\p{Cc}/u.test(typed) && /(?!\p{Default_Ignorable_Code_Point})[\p{L}\p{N}]/u.test(typed));

  it('is idempotent', async () => {
    await fc.assert(
      fc.property(text, (typed) => {
        const once = normalizeMemorableText(typed);
        expect(normalizeMemorableText(once)).toBe(once);
        expect(once).toBe(once.trim().normalize('NFKC'));
      }),
    );
  });

  it('does not depend on composition or white space', async () => {
    await fc.assert(
      fc.property(text, (typed) => {
        const once = normalizeMemorableText(typed);
        expect(normalizeMemorableText(typed.normalize('NFD'))).toBe(once);
        expect(normalizeMemorableText(`\n ${typed.replaceAll(' ', ' \u2003 ')}\u00A0`)).toBe(once);
      }),
    );
  });

  it('does not depend on the case of letters that have both', async () => {
    const letter = fc.constantFrom(...Array.from('abcdefghijklmnopqrstuvwxyzäöüßñçåøæþðłéбгдђżșğ αβγδέϊος'));
    const word = fc.string({ unit: letter, minLength: 1, maxLength: 20 }).filter((typed) => typed.trim() !== '');
    await fc.assert(
      fc.property(word, (typed) => {
        expect(normalizeMemorableText(typed.toUpperCase())).toBe(normalizeMemorableText(typed));
      }),
    );
  });
});

describe('when a keyboard substitutes characters', () => {
  const everyCharacter = Array.from({ length: 0x20000 }, (_, at) => at)
    .filter((codePoint) => codePoint < 0xd800 || codePoint > 0xdfff)
    .map((codePoint) => String.fromCodePoint(codePoint));

  it('folds the decimal digits of every script that this runtime knows', () => {
    const digits = everyCharacter.filter((character) => /^\p{Nd}$/u.test(character));
    expect(digits.length).toBeGreaterThan(600);
    expect(digits.filter((digit) => !/^[0-9]$/.test(normalizeMemorableText(digit)))).toEqual([]);
  });

  it('folds every dash that this runtime knows', () => {
    // Wave dashes are typed deliberately: no keyboard substitutes one for a hyphen.
    const dashes = everyCharacter.filter(
      (character) => /^\p{Pd}$/u.test(character) && !/[\u301C\u3030]/.test(character),
    );
    expect(dashes.length).toBeGreaterThan(20);
    expect(dashes.filter((dash) => normalizeMemorableText(`a${dash}b`) !== 'a-b')).toEqual([]);
  });

  it('folds every quotation mark that this runtime knows', () => {
    const quotes = everyCharacter.filter((character) => /^[\p{Pi}\p{Pf}]$/u.test(character) && character < '\u2E00');
    expect(quotes.length).toBeGreaterThanOrEqual(10);
    expect(quotes.filter((quote) => !/^a['"]b$/.test(normalizeMemorableText(`a${quote}b`)))).toEqual([]);
  });

  it('folds every space that this runtime knows to U+0020', () => {
    const spaces = everyCharacter.filter((character) => /^\p{Zs}$/u.test(character));
    expect(spaces.filter((space) => normalizeMemorableText(`a${space}b`) !== 'a b')).toEqual([]);
  });

  /** Automatic substitutions by keyboards, editors and messengers. */
  const substitutions: readonly (readonly [name: string, change: (text: string) => string])[] = [
    ['curls apostrophes', (text) => text.replaceAll("'", '’')],
    ['curls quotes', (text) => text.replace(/"([^"]*)"/g, '“$1”').replaceAll('"', '”')],
    ['lengthens dashes', (text) => text.replaceAll('--', '—').replaceAll(' - ', ' – ')],
    ['turns three full stops into an ellipsis', (text) => text.replaceAll('...', '…')],
    // Not before a typed full stop, where the user would see both.
    ['puts a full stop for two spaces', (text) => text.replaceAll(/(?<=\w) {2}(?! *[.．…])/g, '. ')],
    ['ends with a space', (text) => `${text} `],
    ['ends with a full stop', (text) => `${text}.`],
    ['ends with a full stop and a space', (text) => `${text}. `],
    ['puts no-break spaces before punctuation', (text) => text.replaceAll(/ ?([;:!?])/g, '\u202F$1')],
    ['puts a space after punctuation', (text) => text.replaceAll(/([,;:!?])(?=[^\s,;:!?.])/g, '$1 ')],
    ['begins with a capital', (text) => text.slice(0, 1).toUpperCase() + text.slice(1)],
    ['adds bidi marks', (text) => `\u2068${text}\u2069\u200F`],
    [
      'writes full-width forms',
      (text) => text.replace(/[!-~]/g, (mark) => String.fromCharCode(mark.charCodeAt(0) + 0xfee0)),
    ],
    ['writes Arabic digits', (text) => text.replace(/[0-9]/g, (digit) => String.fromCharCode(0x660 + Number(digit)))],
    ['decomposes to NFD', (text) => text.normalize('NFD')],
  ];
  const typed = fc
    .string({ unit: fc.constantFrom(...Array.from('abciısz019 \'"-.,!?;:éüñßσςاकي私')), minLength: 1, maxLength: 40 })
    .filter((text) => /(?!\p{Default_Ignorable_Code_Point})[\p{L}\p{N}]/u.test(text));

  it.each(substitutions)(
    'is unaffected by a keyboard that %s, alone or after another substitution',
    async (_, change) => {
      await fc.assert(
        fc.property(typed, fc.constantFrom(...substitutions), (text, [, other]) => {
          const once = normalizeMemorableText(text);
          expect(normalizeMemorableText(change(text))).toBe(once);
          expect(normalizeMemorableText(change(other(text)))).toBe(once);
          expect(normalizeMemorableText(change(once))).toBe(once);
        }),
        { numRuns: 500 },
      );
    },
  );
});

describe('requireDistinctMemorables', () => {
  it('accepts distinct values, and throws MEMORABLE_REUSED if two normalise to the same', () => {
    const [tulip, rose] = [normalizeMemorable('tulip'), normalizeMemorable('rose')];
    expect(() => requireDistinctMemorables([tulip, rose])).not.toThrow();
    expect(() => requireDistinctMemorables([tulip, rose, normalizeMemorable(' TULIP')])).toThrow(
      withCode('MEMORABLE_REUSED'),
    );
  });
});
