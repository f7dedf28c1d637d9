import { expect, it } from '@jest/globals';
import { normalizeIdentity } from '@wardkeep/protocol/internal';
import { readableIdentity } from './readable-identity.js';

it.each([
  ['Ida', 'Berg', 'BERG, IDA, 1984-XX-XX'],
  ['مریم', 'رحیمی', '\u2068مریم رحیمی\u2069, 1984-XX-XX'],
])('shows %s %s in letters that she can check', (givenNames, surname, shown) => {
  const identity = { givenNames, surname, dateOfBirth: '1984-XX-XX' };
  expect(readableIdentity({ identity, display: normalizeIdentity(identity, Date.now()).display })).toBe(shown);
});
