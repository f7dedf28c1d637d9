import { expect, it } from '@jest/globals';
import { findAge } from './age.js';

it.each([
  ['1984-05-12', 42],
  ['1984-05-13', 41],
  ['1984-xx-XX', 42],
  ['2026-05-12', 0],
  ['2026-05-13', null],
  ['0019-05-12', null],
  ['1984-05', null],
])('findAge of %s on 12 May 2026 is %s', (date, age) => expect(findAge(date, Date.UTC(2026, 4, 12))).toBe(age));
