// @tier ci
import { describe, expect, it } from '@jest/globals';
import { ENGLISH_MNEMONICS, type Rng } from '@wardkeep/crypto/internal';
import { checkSecretPhrase, generateSecretPhrase } from './secret-phrase.js';

/** Frozen: phrases on paper must stay valid. */
const PHRASE = 'acquire edit melt solve basket first option tragic';
const WORDS = PHRASE.split(' ');
const statusOf = (words: readonly string[]): string => checkSecretPhrase(words.join(' ')).status;

describe('when a secret phrase is generated', () => {
  it('matches the frozen vector', () => {
    const rng: Rng = { bytes: (length) => Uint8Array.from({ length }, (_, at) => at * 17) };
    expect(generateSecretPhrase(rng)).toBe(PHRASE);
  });

  it('is new and valid every time', () => {
    const phrases = Array.from({ length: 200 }, () => generateSecretPhrase());
    expect(new Set(phrases).size).toBe(200);
    for (const phrase of phrases) expect(checkSecretPhrase(phrase)).toEqual({ status: 'valid', phrase });
  });
});

describe('when a typed secret phrase is checked', () => {
  it.each([
    ['capitals and commas', WORDS.join(', ').toUpperCase()],
    ['numbered lines', WORDS.map((word, at) => `${at + 1}. ${word}`).join('\r\n')],
    ['four letters of each word', WORDS.map((word) => word.slice(0, 4)).join('-')],
  ])('reads %s', (_, typed) => expect(checkSecretPhrase(typed)).toEqual({ status: 'valid', phrase: PHRASE }));

  it('detects every single wrong word', () => {
    const wrong = WORDS.flatMap((right, at) =>
      ENGLISH_MNEMONICS.words.filter((word) => word !== right).map((word) => statusOf(WORDS.with(at, word))),
    );
    expect(new Set(wrong)).toEqual(new Set(['wrong-checksum']));
  });

  it('detects every swap of two words', () => {
    const swapped = WORDS.flatMap((first, a) =>
      WORDS.slice(0, a).map((second, b) => statusOf(WORDS.with(a, second).with(b, first))),
    );
    expect(new Set(swapped)).toEqual(new Set(['wrong-checksum']));
  });

  it('names the positions of misspelt words, and reports a wrong word count', () => {
    expect(checkSecretPhrase(WORDS.with(2, 'xqzt').join(' '))).toEqual({ status: 'unknown-words', places: [3] });
    expect(checkSecretPhrase(WORDS.slice(1).join(' '))).toEqual({ status: 'wrong-count', count: 7 });
  });

  it.each(['', WORDS.slice(2).join(' '), 'el barco azul se hundió en un invierno', '4711'])(
    'leaves the older or free-form phrase "%s" as typed',
    (typed) => expect(checkSecretPhrase(typed)).toEqual({ status: 'other' }),
  );
});
