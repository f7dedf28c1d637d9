import { expect, it } from '@jest/globals';
import { dealingsToCheck } from './check-order.js';

const dealing = (dealer: number) => ({ id: `by ${dealer}`, dealer });

/** Guardian 1's order for a batch that five guardians have dealt. */
function start(checks: Record<number, number[]> = {}) {
  const record = { certificate: null as unknown };
  const batch = {
    dealings: new Map([4, 2, 5, 1, 3].map((dealer) => [`by ${dealer}`, dealing(dealer)])),
    checked: new Map(Object.entries(checks).map(([dealer, by]) => [`by ${dealer}`, new Set(by)])),
    selected: null as unknown,
  };
  const order = dealingsToCheck(record as never, batch as never, 1 as never);
  return { record, batch, order, rest: () => [...order].map(({ dealer }) => dealer) };
}

it('tries every dealing once while there is no selection', () => {
  expect(start().rest()).toEqual([1, 2, 3, 4, 5]);
});

it('follows the other recipients, and skips its own checks', () => {
  const { batch, order, rest } = start({ 2: [1, 2, 3], 3: [4], 5: [2, 3] });
  expect(order.next().value.dealer).toBe(5);
  batch.checked.set('by 4', new Set([2, 3]));
  expect(rest()).toEqual([4, 3, 1]);
});

it('drops the dealings that a selection leaves out during a check', () => {
  const { batch, order, rest } = start();
  order.next();
  batch.selected = { dealings: [1, 4, 5].map(dealing) };
  expect(rest()).toEqual([4, 5]);
});

it('has nothing to check in a selected batch after the decision', () => {
  const { record, batch, rest } = start();
  batch.selected = { dealings: [1, 4, 5].map(dealing) };
  record.certificate = { decision: 'commit' };
  expect(rest()).toEqual([]);
});
