import { afterEach, describe, expect, it } from '@jest/globals';
import { normalizeIdentity } from '../encryption/identity/normalize-identity.js';
import { normalizeMemorableText } from '../encryption/memorable/normalize-memorable.js';
import { canNormalize, isNonStarter } from './engine-unicode.js';

const { normalize, toLowerCase } = String.prototype;
const ALL = Array.from({ length: 0x30000 }, (_, codePoint) => String.fromCodePoint(codePoint)).join('');

/** An engine passes unknown characters through, and combines nothing across them. */
function forget(characters: string): void {
  const around = (original: typeof normalize) =>
    function (this: string, form?: string) {
      return this.replace(new RegExp(`[^${characters}]+`, 'gu'), (part) => original.call(part, form));
    };
  Object.assign(String.prototype, { normalize: around(normalize), toLowerCase: around(toLowerCase) });
}
afterEach(() => void Object.assign(String.prototype, { normalize, toLowerCase }));

describe('an engine with current Unicode data', () => {
  it('refuses no assigned character', () => {
    expect(canNormalize(ALL.replace(/\p{Cn}/gu, ''))).toBe(true);
  });

  it('has no combining class that the table lacks', () => {
    const marks = ALL.match(/\p{M}/gu)!.filter((mark) => mark.normalize('NFD') === mark);
    const reordered = marks.filter((mark) => `\u0345${mark}\u0334`.normalize('NFD').startsWith('\u0345') === false);
    expect(reordered.length).toBeGreaterThan(900);
    expect(marks.filter((mark) => isNonStarter(mark.codePointAt(0)!))).toEqual(reordered);
  });
});

describe('an engine whose normaliser is older than its regular expressions', () => {
  it.each([
    ['compatibility character', '\u32ff', '\u32ff'],
    ['capital letter', '\u1c90', '\u1c90'],
    ['combining mark', '\u1abf', 'a\u1abf\u0308'],
    ['composition', '\u{11930}-\u{11938}', '\u{11935}\u{11930}'],
  ])('refuses memorable information with an unknown %s', (_, unknown, text) => {
    expect(normalizeMemorableText(text)).not.toBe(text);
    forget(unknown);
    expect(() => normalizeMemorableText(text)).toThrow(expect.objectContaining({ code: 'MEMORABLE_MALFORMED' }));
    expect(normalizeMemorableText('Cafe\u0301 🛶')).toBe('caf\u00e9 🛶');
  });

  it('refuses a name with an unknown mark', () => {
    const read = () =>
      normalizeIdentity({ surname: 'Mu\u1abf\u0308ller', givenNames: 'Jo', dateOfBirth: '1980-01-02' }, Date.now());
    expect(read().canonical).toContain('LLER');
    forget('\u1abf');
    expect(read).toThrow(expect.objectContaining({ code: 'IDENTITY_MALFORMED' }));
  });
});
