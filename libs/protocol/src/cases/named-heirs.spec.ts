import { expect, it } from '@jest/globals';
import { heirsAtDate } from './named-heirs.js';

const names = (at: number, ...named: (string | null)[]) => ({
  backupId: 'a',
  at,
  notBefore: at,
  notAfter: at,
  conditions: { named },
});
const acts = [names(1, 'Ben'), names(10, 'Cara'), { ...names(15), conditions: null }, names(20, 'Cara', 'Thief')];

it('shows whom a date makes the heir and whom it removes, for the items that it changes', () => {
  expect(heirsAtDate({ acts }, 19)).toEqual([{ backupId: 'a', heirs: ['Cara'], removed: ['Thief'] }]);
  expect(heirsAtDate({ acts }, 5)).toEqual([{ backupId: 'a', heirs: ['Ben'], removed: ['Cara', 'Thief'] }]);
  expect(heirsAtDate({ acts }, 20)).toEqual([]);
});

it('removes nobody if another key has named heirs since', () => {
  expect(heirsAtDate({ acts, otherKeys: [names(30, 'Dina')] }, 5)).toEqual([
    { backupId: 'a', heirs: ['Dina'], removed: [] },
  ]);
});

it('does not take two unreadable names for one person', () => {
  expect(heirsAtDate({ acts: [names(1, null), names(10, null)] }, 5)).toMatchObject([{ removed: [null] }]);
});
