import { describe, expect, it } from '@jest/globals';
import { coded } from './testing/coded.js';
import { sixWords, wordsFromEntropy } from './words.js';

describe('words', () => {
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
