import { expect, it } from '@jest/globals';
import type { StatementId } from '@wardkeep/protocol/internal';
import { otherReleasesIn } from './findings.js';

const release = { claimId: 'claim' as StatementId, backupId: 'will' };
const size = { hasRecoverQuorum: (indexes: number[]) => indexes.length >= 2 };

it.each([
  ['t guardians', [1, 2], {}, [release]],
  ['one guardian twice', [1, 1], {}, []],
  ['t guardians, of an item on this device', [1, 2], { backups: [release] }, []],
])('decides whether to warn of a release reported by %s', (_, indexes, device, warned) => {
  const responses = indexes.map((index) => [index, { otherReleases: [release] }] as const);
  expect(otherReleasesIn(responses as never, { backups: [], ...device } as never, size as never)).toEqual(warned);
});
