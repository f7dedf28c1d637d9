import { expect, it } from '@jest/globals';
import { buildFederation } from '@wardkeep/testing';
import { agreedPending } from './pending-for-heirs.js';

const { size } = buildFederation({ guardians: 3 }).config;
const saying = (...dates: number[]) => ({
  heirs: dates.map((from) => ({ digest: 'eva', from })),
  looserFrom: dates[0] ?? null,
});

it.each([
  ['t guardians', [saying(7), saying(8), undefined], saying(7)],
  ['all, of whom one postpones it', [saying(7), saying(8), saying(999)], saying(8)],
  ['one guardian', [saying(7), saying(), undefined], null],
  ['one guardian twice', [saying(7, 7), saying(), saying()], null],
])('combines a date reported by %s', (_, reports, expected) => {
  expect(agreedPending(reports, size)).toEqual(expected);
});
