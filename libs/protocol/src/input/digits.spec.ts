import { expect, it } from '@jest/globals';
import { toAsciiDigits } from './digits.js';

it('reads the decimal digits of every numbering system that the engine can write', () => {
  const written = Intl.supportedValuesOf('numberingSystem')
    .filter((system) => system !== 'hanidec')
    .map((numberingSystem) => (9_876_543_210).toLocaleString('en', { numberingSystem, useGrouping: false }));
  expect(new Set(written).size).toBeGreaterThan(60);
  expect(new Set(written.map(toAsciiDigits))).toEqual(new Set(['9876543210']));
});

it('keeps letters, marks and numerals that are not decimal digits', () => {
  const text = '\0a é ٪ ½ ² Ⅳ ፲ 三 \ud800';
  expect(toAsciiDigits(text)).toBe(text);
});
