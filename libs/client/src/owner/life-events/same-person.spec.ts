import { expect, it } from '@jest/globals';
import { findMisspeltName } from './same-person.js';

const NOW = Date.UTC(2030, 0, 1);
const ANNA = { surname: 'García', givenNames: 'Anna', dateOfBirth: '1974-08-12' };
const MARRIED = { ...ANNA, surname: 'Berg' };

it.each([
  ['a slip in the name', { ...ANNA, surname: 'Garcai' }, ANNA],
  ['a swapped day and month', { ...ANNA, dateOfBirth: '1974-12-08' }, ANNA],
  ['the same name without its accent', { ...ANNA, surname: 'GARCIA' }, undefined],
  ['a spouse', { ...ANNA, givenNames: 'Lars', dateOfBirth: '1971-02-03' }, undefined],
])('judges %s', (_, typed, expected) => {
  expect(findMisspeltName([{}, { identity: ANNA }], typed, NOW)).toEqual(expected);
});

it('accepts any name that an item has, or is about to get', () => {
  expect(findMisspeltName([{ identity: ANNA }, { identity: MARRIED }], MARRIED, NOW)).toBeUndefined();
  expect(findMisspeltName([{ identity: ANNA, newIdentity: MARRIED }], MARRIED, NOW)).toBeUndefined();
});
