import { describe, expect, it } from '@jest/globals';
import { hidesText } from './fields.js';
import { normalizePassphrase } from '../input/passphrase.js';

/* Stored passphrases and signed texts follow these patterns, whose lookbehind Safari 15 cannot run. */
const INVISIBLE =
  /(?!(?<=[\p{M}\p{Script=Arabic}\p{Extended_Pictographic}\p{Emoji_Modifier}])[\u200c\u200d][\p{L}\p{Extended_Pictographic}]|(?<=\p{Extended_Pictographic})\ufe0f|\ufe0f\u20e3)\p{Default_Ignorable_Code_Point}/gu;
const SHAPING =
  /(?<=[\p{M}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Mongolian}\p{Extended_Pictographic}\p{Emoji_Modifier}])[\u200c\u200d](?=[\p{L}\p{M}\p{Extended_Pictographic}])|(?<=\p{Extended_Pictographic})\ufe0f/gu;

const CHARACTERS = ['q', 'ب', '❤', '👩', '\u{1f3fd}', '\u200d', '\ufe0f', '\u20e3', '\u061c', '\u{e0100}'];
const textsOf = (length: number): string[] =>
  length === 0 ? [''] : textsOf(length - 1).flatMap((text) => CHARACTERS.map((next) => text + next));

function withoutInvisible(text: string): string {
  const shorter = text.replace(INVISIBLE, '');
  return shorter === text ? text : withoutInvisible(shorter);
}

describe('in every sequence of five letters, emoji, joiners and selectors', () => {
  it('a passphrase keeps the characters that the pattern keeps', () => {
    expect(textsOf(5).filter((text) => normalizePassphrase(text) !== withoutInvisible(text))).toEqual([]);
  });

  it('a signed text may have the characters that the pattern allows', () => {
    const isHiding = (text: string): boolean => /\p{Default_Ignorable_Code_Point}/u.test(text.replace(SHAPING, ''));
    expect(textsOf(5).filter((text) => hidesText(text) !== isHiding(text))).toEqual([]);
  });
});
