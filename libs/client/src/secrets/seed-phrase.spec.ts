import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { checkSeedPhrase, mayBeForeign } from './seed-phrase.js';
import { loadWordLists } from './word-lists.js';

const PHRASE = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
const WORDS = PHRASE.split(' ');
const numbered = WORDS.map((word, at) => `${String(at + 1)}. ${word}`);
const byRows = [0, 1, 2, 3, 4, 5].flatMap((row) => [numbered[row], numbered[row + 6]]);
const SPANISH = 'ligero vista talar yogur venta queso yacer trozo ligero vista talar zafiro';

describe('when a seed phrase is typed', () => {
  it.each([
    ['with any spaces and case', `  ${PHRASE.toUpperCase().replaceAll(' ', '\n ')} `],
    ['as a numbered list', numbered.join(' ')],
    ['as a numbered list without spaces', numbered.join('\n').replaceAll('. ', ')')],
    ['in two numbered columns, copied row by row', byRows.join('\t')],
    ['with commas and quotes', `“${WORDS.join(', ')}.”`],
    ['with invisible marks', WORDS.join(' \u200B')],
    ['by four letters of each word', WORDS.map((word) => word.slice(0, 4)).join(' ')],
  ])('accepts it %s', (_, text) => {
    expect(checkSeedPhrase(text)).toEqual({ status: 'valid', words: WORDS });
  });

  it('names the words that are not in the word list, with their positions', () => {
    expect(checkSeedPhrase(PHRASE.replace('sausage', 'sausge'))).toMatchObject({
      status: 'unknown-words',
      unknown: [{ place: 6, word: 'sausge' }],
    });
    expect(checkSeedPhrase(byRows.join(' ').replace('sausage', 'sausge'))).toMatchObject({
      unknown: [{ place: 6, word: 'sausge' }],
    });
  });

  it('keeps the typed order if a number is missing or repeated', () => {
    expect(checkSeedPhrase('2. legal 1. winner thank').words).toEqual(['legal', 'winner', 'thank']);
    expect(checkSeedPhrase('2. legal 2. winner').words).toEqual(['legal', 'winner']);
  });

  it('reports a wrong word count', () => {
    expect(checkSeedPhrase('legal winner thank')).toEqual({
      status: 'wrong-count',
      words: ['legal', 'winner', 'thank'],
    });
  });

  it('reports a wrong checksum', () => {
    expect(checkSeedPhrase(PHRASE.replace('yellow', 'year'))).toMatchObject({ status: 'wrong-checksum' });
  });

  it('reports blank input as empty', () => {
    expect(checkSeedPhrase(' \n')).toEqual({ status: 'empty', words: [] });
    expect(checkSeedPhrase('1. ')).toEqual({ status: 'empty', words: [] });
  });
});

describe('when more than a seed is typed', () => {
  it.each(['73059184#!', '7', '!!!', '.', 'Tr0ub4dor &3', 'zoo', 'my dog Rex', '🔑'])(
    'reports %s after it',
    (extra) => {
      for (const seed of [PHRASE, numbered.join('\n')]) {
        expect(checkSeedPhrase(`${seed}\r\n${extra}\n`)).toEqual({
          status: 'extra',
          words: WORDS,
          seed,
          extra,
          passphrase: extra,
        });
      }
    },
  );

  it.each([
    [`${PHRASE}1984`, { status: 'extra', extra: '1984' }],
    [`73059184#!\n${PHRASE}`, { status: 'stray', stray: '73059184#!' }],
    [PHRASE.replace('wave', '42 wave'), { status: 'stray', stray: '42' }],
    [PHRASE.replace('wave', 'wave$'), { status: 'stray', stray: '$' }],
    [`${PHRASE} legal winer thank`, { status: 'unknown-words' }],
    [`${PHRASE} legal winner thank year wave`, { status: 'wrong-count' }],
    [`${PHRASE} `.repeat(100), { status: 'too-long' }],
  ])('does not accept %#', (text, expected) => expect(checkSeedPhrase(text)).toMatchObject(expected));

  it('accepts nothing after the seed but white space', async () => {
    const extra = fc.string({ unit: 'grapheme', minLength: 1 }).filter((text) => /[^\s\p{Cf}]/u.test(text));
    const holds = fc.property(extra, (text) => checkSeedPhrase(`${PHRASE} ${text}`).status !== 'valid');
    await expect(fc.assert(holds, { seed: 1, numRuns: 300 })).resolves.toBeUndefined();
  });
});

describe('when the seed is from Electrum', () => {
  const ELECTRUM = 'ocean ladder mirror cabin velvet orbit maple tunnel harbor lemon arrive wagon';

  it('recognises it, and reports a passphrase after it', () => {
    expect(checkSeedPhrase(ELECTRUM)).toEqual({ status: 'electrum', words: ELECTRUM.split(' ') });
    expect(checkSeedPhrase(`${ELECTRUM}\n1234`)).toMatchObject({ status: 'extra', extra: '1234' });
  });
});

describe('when it is in another language', () => {
  it('suspects another word list, but not because of a single typo', () => {
    expect(mayBeForeign(SPANISH)).toBe(true);
    expect(mayBeForeign(PHRASE.replace('sausage', 'sausge'))).toBe(false);
  });

  it.each([
    [SPANISH, SPANISH],
    ['枪疫霉尝俩闹饿贤枪疫霉卿', '枪 疫 霉 尝 俩 闹 饿 贤 枪 疫 霉 卿'],
    [
      'implorer visage sonnette voyage veloce pourpre volaille tribunal implorer visage sonnette voyelle',
      'implorer visage sonnette voyage véloce pourpre volaille tribunal implorer visage sonnette voyelle',
    ],
  ])('accepts %s', async (text, phrase) => {
    expect(checkSeedPhrase(text, await loadWordLists())).toEqual({ status: 'valid', words: phrase.split(' ') });
  });

  it('reports unknown words against the best-matching word list', async () => {
    expect(checkSeedPhrase(SPANISH.replace('queso', 'qeso'), await loadWordLists())).toMatchObject({
      unknown: [{ place: 6, word: 'qeso' }],
    });
  });
});
