import { describe, expect, it } from '@jest/globals';
import fc from 'fast-check';
import { coded } from './testing/coded.js';
import { entropyFromWords, sixWords, wordsFromEntropy } from './words.js';

const about = [...Array.from({ length: 11 }, () => 'abandon'), 'about'];

describe('words', () => {
  it('round-trip any 16 bytes of entropy', () => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 16, maxLength: 16 }), (entropy) => {
        expect(entropyFromWords(wordsFromEntropy(entropy))).toEqual(new Uint8Array(entropy));
      }),
    );
  });

  it.each([
    ['an unknown word', [...about.slice(1), 'guardian1']],
    ['a bad checksum', [...about.slice(1), 'abandon']],
    ['eleven words', about.slice(1)],
    ['two words in one entry', ['abandon abandon', ...about.slice(1)]],
    ['upper case', about.map((word) => word.toUpperCase())],
  ])('throw WORDS_INVALID for %s', (_, words) => {
    expect(() => entropyFromWords(words)).toThrow(coded('WORDS_INVALID'));
  });

  it('throw BYTES_MALFORMED for input of the wrong length', () => {
    expect(() => wordsFromEntropy(new Uint8Array(32))).toThrow(coded('BYTES_MALFORMED'));
    expect(() => sixWords(new Uint8Array(16))).toThrow(coded('BYTES_MALFORMED'));
  });

  it('sixWords encodes exactly the first 66 bits of a digest', () => {
    const digest = new Uint8Array(32);
    expect(sixWords(digest)).toEqual(['abandon', 'abandon', 'abandon', 'abandon', 'abandon', 'abandon']);
    expect(sixWords(new Uint8Array(32).fill(255))).toEqual(['zoo', 'zoo', 'zoo', 'zoo', 'zoo', 'zoo']);
    digest[8] = 0x40;
    expect(sixWords(digest)[5]).toBe('ability');
    digest[8] = 0x3f;
    expect(sixWords(digest)[5]).toBe('abandon');
  });
});
