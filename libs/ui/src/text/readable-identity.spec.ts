import { expect, it } from '@jest/globals';
import { readableIdentity } from './readable-identity.js';

it.each([
  ['Ida', 'Berg', 'BERG, IDA, 1984-XX-XX'],
  ['مریم', 'رحیمی', '\u2068مریم رحیمی\u2069, 1984-XX-XX'],
])('shows %s %s in letters that she can check', (givenNames, surname, shown) => {
  const identity = { givenNames, surname, dateOfBirth: '1984-XX-XX' };
  expect(readableIdentity({ identity, display: 'BERG, IDA, 1984-XX-XX' })).toBe(shown);
});
