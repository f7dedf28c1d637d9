import { expect, it } from '@jest/globals';
import { heirsAtDate } from './named-heirs.js';

const names = (at: number, ...named: (string | null)[]) => ({
  backupId: 'a',
  at,
  notBefore: at,
  notAfter: at,
  conditions: { named },
});
const NOTHING_BACK = { restored: [], undoesDeletion: false };
const acts = [names(1, 'Ben'), names(10, 'Cara'), { ...names(15), conditions: null }, names(20, 'Cara', 'Thief')];

it('shows whom a date makes the heir and whom it removes, for the items that it changes', () => {
  expect(heirsAtDate({ acts, otherKeys: [] }, 19)).toEqual([
    { backupId: 'a', heirs: ['Cara'], removed: ['Thief'], ...NOTHING_BACK },
  ]);
  expect(heirsAtDate({ acts, otherKeys: [] }, 5)).toEqual([
    { backupId: 'a', heirs: ['Ben'], removed: ['Cara', 'Thief'], restored: ['Ben'], undoesDeletion: false },
  ]);
  expect(heirsAtDate({ acts, otherKeys: [] }, 20)).toEqual([]);
});

it('keeps the first heirs of an item that was enrolled after the date', () => {
  expect(heirsAtDate({ acts: [names(10, 'Cara')], otherKeys: [] }, 5)).toEqual([
    { backupId: 'a', heirs: ['Cara'], removed: [], ...NOTHING_BACK },
  ]);
  expect(heirsAtDate({ acts, otherKeys: [] }, 0)).toEqual([
    { backupId: 'a', heirs: ['Ben'], removed: ['Cara', 'Thief'], restored: ['Ben'], undoesDeletion: false },
  ]);
});

it('removes nobody if another key has named heirs since', () => {
  expect(heirsAtDate({ acts, otherKeys: [names(30, 'Dina')] }, 5)).toEqual([
    { backupId: 'a', heirs: ['Dina'], removed: [], ...NOTHING_BACK },
  ]);
});

it('counts no conditions of another key that the case has voided already', () => {
  const otherKeys = [
    { ...names(30, 'Dina'), isVoid: true },
    { ...names(30, 'Dina'), backupId: 'b', isVoid: true },
  ];
  expect(heirsAtDate({ acts, otherKeys }, 5)).toEqual([
    { backupId: 'a', heirs: ['Ben'], removed: ['Cara', 'Thief', 'Dina'], restored: ['Ben'], undoesDeletion: false },
  ]);
});

it('does not take two unreadable names for one person', () => {
  expect(heirsAtDate({ acts: [names(1, null), names(10, null)], otherKeys: [] }, 5)).toMatchObject([
    { removed: [null] },
  ]);
});

it('shows an heir who was struck out and comes back, although nobody is removed', () => {
  expect(heirsAtDate({ acts: [names(1, 'Ben', 'Cara'), names(10, 'Cara')], otherKeys: [] }, 5)).toEqual([
    { backupId: 'a', heirs: ['Ben', 'Cara'], removed: [], restored: ['Ben'], undoesDeletion: false },
  ]);
});

it('shows a deletion that the date undoes, on that item only', () => {
  const history = {
    acts: [names(1, 'Ben'), { ...names(10), kind: 'deletion', conditions: null }, { ...names(12), backupId: 'b' }],
    otherKeys: [],
  };
  expect(heirsAtDate(history, 5)).toMatchObject([
    { backupId: 'a', heirs: ['Ben'], restored: [], undoesDeletion: true },
    { backupId: 'b', undoesDeletion: false },
  ]);
  expect(heirsAtDate(history, 10)).toMatchObject([{ backupId: 'b' }]);
});
