import { expect, it } from '@jest/globals';
import { namesOwnerAsHeir } from './own-heir.js';

const NOW = Date.UTC(2026, 0, 1);
const ANNA = { surname: 'Löwe', givenNames: 'Anna', dateOfBirth: '1974-08-12' };
const DAUGHTER = { ...ANNA, dateOfBirth: '2001-02-03' };

it('finds the owner among her heirs in another spelling, but not a namesake', () => {
  expect(namesOwnerAsHeir(ANNA, [DAUGHTER, { ...ANNA, surname: 'LÖWE ' }], NOW)).toBe(true);
  expect(namesOwnerAsHeir(ANNA, [DAUGHTER], NOW)).toBe(false);
});

it('knows both names of a backup during a change of name, and none that it does not remember', () => {
  const married = { ...ANNA, surname: 'Berg' };
  const backup = { identity: ANNA, newIdentity: married };
  expect([ANNA, married, DAUGHTER].map((heir) => namesOwnerAsHeir(backup, [heir], NOW))).toEqual([true, true, false]);
  expect(namesOwnerAsHeir({}, [ANNA], NOW)).toBe(false);
});
