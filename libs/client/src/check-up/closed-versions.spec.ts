import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { type BackupId, FederationSize } from '@wardkeep/protocol/internal';
import { buildFederation } from '@wardkeep/testing';
import { closedVersionsOf, olderVersionOf, type KeptReport } from './closed-versions.js';

const backupId = 'A'.repeat(22) as BackupId;
const deleted = { backupId, endsAt: 5 };
const EMPTY: KeptReport = { health: { backups: [] }, response: { takeOvers: [] } };
const HOLDS: KeptReport = { ...EMPTY, health: { backups: [{ backupId, held: true }] } };
const keeps = (requestedAt: number | null, signatures: number): KeptReport => ({
  ...HOLDS,
  response: { takeOvers: [], closed: [{ backupId, count: 1, upToVersion: 1, requestedAt, signatures }] },
});

describe('with three of four guardians', () => {
  let size: FederationSize;
  beforeAll(async () => {
    await cryptoReady();
    ({ size } = buildFederation({ guardians: 4 }).config);
  });

  it('reports a request and signatures only as far as three guardians do', () => {
    expect(closedVersionsOf(deleted, [keeps(7, 3), keeps(7, 3), keeps(null, 1), keeps(null, 0)], size)).toEqual({
      closed: { count: 1, requestedAt: null, signatures: 1, signaturesNeeded: 3 },
    });
    expect(closedVersionsOf(deleted, [keeps(7, 0), keeps(7, 0), keeps(7, 0)], size).closed?.requestedAt).toBe(7);
  });

  it('calls a deleted backup erased only once too few guardians can still have it', () => {
    expect(closedVersionsOf(deleted, [EMPTY, EMPTY, keeps(7, 3)], size)).toEqual({ isErased: true });
    expect(closedVersionsOf(deleted, [EMPTY, keeps(7, 3), keeps(7, 3)], size)).toEqual({});
    expect(closedVersionsOf(deleted, [], size)).toEqual({});
  });

  it('does not take a forgotten deletion, a take-over or a loss for an erasure', () => {
    const moved = { ...EMPTY, response: { takeOvers: [{ backupId, at: 1, approvals: 3 }] } };
    expect(closedVersionsOf(deleted, [HOLDS, HOLDS, HOLDS, HOLDS], size)).toEqual({});
    expect(closedVersionsOf(deleted, [moved, moved, moved, moved], size)).toEqual({});
    expect(closedVersionsOf({ backupId }, [EMPTY, EMPTY, EMPTY, EMPTY], size)).toEqual({});
  });
});

it.each([
  ['three guardians offer it', 3, undefined, { olderVersion: 1 }],
  ['only two hold it', 2, undefined, {}],
  ['they know that it was replaced', 4, [{ backupId: 'b', upToVersion: 1 }], {}],
])('names the version that opens in place of a lost one, or none, if %s', (_, holders, closed, expected) => {
  const backups = [{ backupId: 'b', backupVersion: 1, status: 'committed', held: true }];
  const reports = Array.from({ length: holders }, () => ({ health: { backups }, response: { closed } }));
  const own = { backupId: 'b', backupVersion: 2 };
  expect(olderVersionOf(own as never, reports as never, FederationSize.of(4, 3, 3))).toEqual(expected);
});
