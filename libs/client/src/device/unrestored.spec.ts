import { expect, it } from '@jest/globals';
import type { FederationId, StatementId } from '@wardkeep/protocol/internal';
import type { SentDetails } from '../claimant/claim/sent-details.js';
import { listUnrestored } from './unrestored.js';

const claim = {
  federationId: 'valley' as FederationId,
  claimId: 'claim' as StatementId,
  status: 'released',
  sent: { display: 'KELLER, ANNA' } as SentDetails,
  isPartlyRestored: true,
} as const;
const offline = () => Promise.reject(new Error('offline'));

it.each([
  [1, [2]],
  [3, []],
])('counts what a recovery has left after %i of 3 items', async (restored, counts) => {
  const progress = { restored, total: 3, isLockedOut: false, unavailable: [] };
  expect((await listUnrestored([claim], async () => ({ progress }))).map(({ count }) => count)).toEqual(counts);
});

it('reports the items of another device once all of the first are restored', async () => {
  const progress = { restored: 1, total: 1, others: ['a', 'b'], isLockedOut: false, unavailable: [] };
  expect(await listUnrestored([claim], async () => ({ progress }))).toEqual([
    { claimId: 'claim', count: 0, others: 2 },
  ]);
});

it('counts what an expired claim left behind, until a later one has finished', async () => {
  const expired = { ...claim, status: 'expired' } as const;
  const statusOf = async () => ({ progress: { restored: 1, total: 2, isLockedOut: false, unavailable: [] } });
  expect(await listUnrestored([expired], statusOf)).toMatchObject([{ count: 1 }]);
  expect(await listUnrestored([expired, { ...claim, isFinished: true }], statusOf)).toEqual([]);
});

it('reports an unknown count without the guardians, unless the recovery is finished', async () => {
  expect(await listUnrestored([claim], offline)).toEqual([{ claimId: 'claim', count: null }]);
  expect(await listUnrestored([{ ...claim, isFinished: true }], offline)).toEqual([]);
});
