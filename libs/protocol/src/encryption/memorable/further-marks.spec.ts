import { describe, expect, it } from '@jest/globals';
import { fromUtf8, systemRng } from '@wardkeep/crypto/internal';
import { foldingSalts, formForSalt } from './further-marks.js';
import { normalizeMemorable, normalizeMemorableText, requireDistinctMemorables } from './normalize-memorable.js';

const salt = foldingSalts(systemRng).bytes(16);
const formOf = (text: string, under: Uint8Array) => fromUtf8(formForSalt(normalizeMemorable(text), under).reveal());

describe('further marks in memorable information', () => {
  it.each([
    ['ሰማዩ ሰፊ ነው።', 'ሰማዩ ሰፊ ነው'],
    ['ሰማዩ፡ሰፊ፡ነው፡፡', 'ሰማዩ ሰፊ ነው'],
    ['ሰፊ ነው::', 'ሰፊ ነው'],
    ['ውሃ፣ዳቦ ፯፧', 'ውሃ, ዳቦ 7?'],
    ['နေကောင်း ၁၉ ။', 'နေကောင်း 19'],
    ['ផ្ទះ១២។', 'ផ្ទះ12'],
    ['मेरो घर २० |', 'मेरो घर 20'],
    ['আমার নদী৷', 'আমার নদী'],
    ['a::b | c.d', 'a:: b | c.d'],
    ['።', '።'],
  ])('%s locks a new path as %s, and an older one as before', (typed, folded) => {
    expect(formOf(typed, salt)).toBe(folded);
    expect(formOf(folded, salt)).toBe(folded);
    for (const at of [0, 3]) expect(formOf(typed, salt.with(at, 0))).toBe(normalizeMemorableText(typed));
  });

  it('are selected by a salt that is random after its prefix', () => {
    expect(fromUtf8(salt.subarray(0, 4))).toBe('wkm3');
    expect(salt).toHaveLength(16);
    expect(foldingSalts(systemRng).bytes(16)).not.toEqual(salt);
  });

  it('do not make the texts of two paths distinct', () => {
    const texts = ['ሰፊ ነው።', 'ሰፊ ነው'].map(normalizeMemorable);
    expect(() => requireDistinctMemorables(texts)).toThrow(expect.objectContaining({ code: 'MEMORABLE_REUSED' }));
  });
});
