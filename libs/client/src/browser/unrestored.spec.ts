import { expect, it } from '@jest/globals';
import type { StatementId } from '@wardkeep/protocol/internal';
import { listUnrestored } from './unrestored.js';

const claim = { claimId: 'claim' as StatementId, status: 'released', sent: null, isPartlyRestored: true } as const;
const offline = () => Promise.reject(new Error('offline'));

it.each([
  [1, [2]],
  [3, []],
])('counts what a recovery has left after %i of 3 items', async (restored, counts) => {
  const progress = { restored, total: 3, isLockedOut: false, unavailable: [] };
  expect((await listUnrestored([claim], async () => ({ progress }))).map(({ count }) => count)).toEqual(counts);
});

it('reports an unknown count without the guardians, unless the recovery is finished', async () => {
  expect(await listUnrestored([claim], offline)).toEqual([{ claimId: 'claim', count: null }]);
  expect(await listUnrestored([{ ...claim, isFinished: true }], offline)).toEqual([]);
});
