import { describe, expect, it } from '@jest/globals';
import { FederationSize, type GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { BatchRecord } from './batch-record.js';
import { shortfallOf } from './waits.js';

const SIZE = FederationSize.of(5, 3, 3);
const NEXT = [1, 2, 6, 7] as GuardianIndex[];

/** A batch that three guardians have dealt, each to those who acknowledge it. */
function dealtTo(number: number, recipients: readonly number[]): BatchRecord {
  const manifestIds = [`first of ${String(number)}`, `second of ${String(number)}`] as StatementId[];
  const batch = new BatchRecord(`batch ${String(number)}` as StatementId, number, manifestIds, 0, SIZE, NEXT);
  const dealings = ([1, 2, 3] as GuardianIndex[]).map((dealer) => {
    const id = `${batch.id} by ${String(dealer)}` as StatementId;
    batch.dealt.addDealing(dealer, id);
    for (const recipient of recipients) batch.dealt.acknowledge(dealer, recipient as GuardianIndex);
    return { id, dealer, root: '' };
  });
  batch.selected = { id: `selection ${String(number)}` as StatementId, dealings };
  return batch;
}
const shortfall = (...batches: readonly BatchRecord[]) =>
  shortfallOf({ batches: new Map(batches.map((batch) => [batch.id, batch])), membership: { size: SIZE } as never });

describe('the shortfall of a reshare before the freeze', () => {
  it('is empty while all new guardians can compute their shares', () => {
    expect(shortfall(dealtTo(1, NEXT), dealtTo(2, NEXT))).toEqual({ missing: [], leftBehind: 0 });
  });

  it('lists new guardians that lack a selected dealing', () => {
    expect(shortfall(dealtTo(1, [1, 2, 6]), dealtTo(2, [1, 6, 7])).missing).toEqual([2, 7]);
  });

  it('ignores a batch that is still being dealt', () => {
    const batch = dealtTo(1, []);
    batch.selected = null;
    expect(shortfall(batch).missing).toEqual([]);
  });

  it('counts a backup that fewer than t guardians can deal, adding up reports across batches', () => {
    const [one, other] = [dealtTo(1, NEXT), dealtTo(2, NEXT)];
    const [lost] = one.manifestIds as [StatementId];
    one.lacking.set(1 as GuardianIndex, new Set(one.manifestIds));
    one.lacking.set(2 as GuardianIndex, new Set([lost]));
    expect(shortfall(one, other).leftBehind).toBe(0);
    other.lacking.set(3 as GuardianIndex, new Set([lost]));
    expect(shortfall(one, other).leftBehind).toBe(1);
  });
});
