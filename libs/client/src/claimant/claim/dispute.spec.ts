import { expect, it } from '@jest/globals';
import { buildFederation } from '@wardkeep/testing';
import { disputeIn } from './dispute.js';

const { size } = buildFederation({ guardians: 3 }).config;

it.each<[string, (number | null | undefined)[], object]>([
  ['ignores one guardian who invents a dispute', [undefined, undefined, 5], {}],
  ['ignores one who hides it', [null, null, undefined], { dispute: { endsAt: null } }],
  ['ignores one who invents an override', [null, null, 5], { dispute: { endsAt: null } }],
  ['ignores one who hides the override', [5, 5, null], { dispute: { endsAt: 5 } }],
  ['ignores one early date', [5, 5, 1], { dispute: { endsAt: 5 } }],
  ['ignores one late date', [5, 5, 9], { dispute: { endsAt: 5 } }],
])('%s', (_, ends, expected) => {
  const views = ends.map((endsAt) => (endsAt === undefined ? {} : { dispute: { endsAt } }));
  expect(disputeIn(views, size)).toEqual(expected);
});
