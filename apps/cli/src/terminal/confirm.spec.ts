import { expect, it } from '@jest/globals';
import { fingerprintLines } from '../membership/config.view.js';
import { matchesWords } from './confirm.js';

const WORDS = 'legal winner thank year wave sausage worth useful legal winner thank yellow'.split(' ');

it('reads a fingerprint as the command prints it, and takes no other for it', () => {
  expect(matchesWords(WORDS, fingerprintLines(WORDS).join('\n'))).toBe(true);
  expect(matchesWords(WORDS, WORDS.map((word, at) => `${String(at + 1)}: ${word}`).join(' '))).toBe(true);
  expect(matchesWords(WORDS, fingerprintLines(WORDS.with(11, 'zoo')).join('\n'))).toBe(false);
});
