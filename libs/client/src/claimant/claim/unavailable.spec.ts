// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { EPOCHS } from '@wardkeep/testing';
import { deviceOf } from '../../federation/epoch-transition.fixture.js';
import { claimStatus } from '../claim-status.js';
import { openedClaim, storeBackup, type StoredBackup } from '../opened-claim.fixture.js';
import { recover } from '../recover.js';
import { MEMORABLE } from '../recovery/releasing-nodes.fixture.js';

let kept: StoredBackup;
let opened: Awaited<ReturnType<typeof openedClaim>>;
let backupId: string;
let t: number;
const device = () => deviceOf(opened.store, opened.nodes.transport);
const runRecover = () => recover(device(), { memorable: MEMORABLE, afterwards: 'nothing' });

beforeAll(async () => {
  kept = await storeBackup(EPOCHS[0]![1]);
  t = kept.federation.config.size.recoverThreshold;
});
beforeEach(async () => {
  opened = await openedClaim(kept);
  ({ backupId } = (await claimStatus(device())).backups[0]!);
});

/** Changes the responses of the first `count` guardians in one way, and those of the rest in another. */
function respond(route: 'queryClaim' | 'release', count: number, first: object, rest: object = {}): void {
  for (const [at, { index }] of kept.federation.guardians.entries())
    opened.nodes.corrupt(index, route, async (honest) => ({
      ...((await honest()) as object),
      ...(at < count ? first : rest),
    }));
}
const lost = (reason: string) => ({ backups: [], unavailable: [{ backupId, reason }] });

describe('when guardians cannot offer a backup', () => {
  it.each([
    ['deleted', 'BACKUP_NOT_FOUND'],
    ['renamed', 'BACKUP_NOT_FOUND'],
    ['left-behind', 'BACKUP_NOT_FOUND'],
    ['after-release', 'BACKUP_NOT_FOUND'],
    ['damaged', 'BACKUP_DAMAGED'],
  ])('reports “%s” from t guardians, but not from fewer who repeat it', async (reason, code) => {
    const entry = { backupId, reason };
    respond('queryClaim', t - 1, { backups: [], unavailable: [entry, entry] }, { backups: [] });
    expect(await claimStatus(device())).not.toHaveProperty('unavailable');
    respond('queryClaim', t, lost(reason), { backups: [] });
    expect((await claimStatus(device())).unavailable).toEqual([entry]);
    await expect(runRecover()).rejects.toMatchObject({ code, unavailable: reason });
  });

  it('reports no damage while t guardians offer the backup', async () => {
    respond('queryClaim', t, {}, lost('damaged'));
    expect(await claimStatus(device())).not.toHaveProperty('unavailable');
  });

  it('ignores a reason from a later release', async () => {
    respond('queryClaim', Infinity, lost('unheard-of'));
    expect(await claimStatus(device())).not.toHaveProperty('unavailable');
  });

  it('throws BACKUP_DAMAGED if every guardian’s payload is damaged', async () => {
    respond('release', Infinity, { payload: new Uint8Array(3) });
    await expect(runRecover()).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  });

  it('reports a name as not searched only if t guardians do', async () => {
    const told = (...unconfirmedNames: number[]) => ({ heirs: { joins: [], backups: [], unconfirmedNames } });
    respond('queryClaim', t - 1, told(1, 1, 1), told());
    expect(await claimStatus(device())).not.toHaveProperty('unconfirmedNames');
    respond('queryClaim', t, told(2, 0), told());
    expect((await claimStatus(device())).unconfirmedNames).toEqual([0, 2]);
  });

  it.each([{ isDeclined: true }, { releasedToOtherAt: 5 }])(
    'reports %j of an item only if t guardians do',
    async (note) => {
      const item = { backupId, committedAt: 1, missing: 'NOT_MATCHED', at: null, joined: null, together: null };
      const told = (more: object) => ({ backups: [], heirs: { joins: [], backups: [{ ...item, ...more }] } });
      respond('queryClaim', t - 1, told(note), told({}));
      expect((await claimStatus(device())).heirs).toEqual([item]);
      respond('queryClaim', t, told(note), told({}));
      expect((await claimStatus(device())).heirs).toEqual([{ ...item, ...note }]);
    },
  );

  it('gives the time for a new claim only if t guardians do, rounded up to the minute', async () => {
    const item = { backupId, committedAt: 1, missing: 'EXECUTOR_NOT_NAMED', at: null, joined: null, together: null };
    const told = (more: object) => ({ backups: [], heirs: { joins: [], backups: [{ ...item, ...more }] } });
    respond('queryClaim', t - 1, told({ claimAgainAt: 60_001 }), told({}));
    expect((await claimStatus(device())).heirs).toEqual([item]);
    respond('queryClaim', t, told({ claimAgainAt: 60_001 }), told({}));
    expect((await claimStatus(device())).heirs).toEqual([{ ...item, claimAgainAt: 120_000 }]);
  });
});

describe('when the claim has expired for a backup that guardians still list', () => {
  it.each([
    [0, ['expired']],
    [1, []],
  ])('with t − %i such reports gives the reasons %j', async (fewer, reasons) => {
    respond('queryClaim', t - fewer, { unavailable: [{ backupId, reason: 'expired' }] });
    const { unavailable = [] } = await claimStatus(device());
    expect(unavailable.map(({ reason }) => reason)).toEqual(reasons);
  });
});

describe('when an heir’s claim covers two items with different waits', () => {
  const will = {
    backupId: 'Q'.repeat(22),
    committedAt: 1,
    missing: 'DELAY_NOT_OVER',
    at: 9,
    joined: null,
    together: null,
  };
  const progress = (missing: string | null) => ({
    joins: [],
    backups: [{ ...will, backupId, missing, at: null }, will],
  });

  it('gives the date of the later one while the other is ready', async () => {
    respond('queryClaim', Infinity, { heirs: progress(null) });
    const failure = { code: 'NOT_APPROVED', standing: { heirs: [will] } };
    await expect(recover(device(), { backup: will.backupId })).rejects.toMatchObject(failure);
  });

  it('neither shows an expired one as waiting nor picks it', async () => {
    for (const { index } of kept.federation.guardians)
      opened.nodes.corrupt(index, 'queryClaim', async (honest) => {
        const response = (await honest()) as { backups: object[] };
        const backups = response.backups.map((each) => ({ ...each, status: 'waiting' }));
        return { ...response, backups, delayEndsAt: null, heirs: progress('CLAIM_EXPIRED') };
      });
    expect((await claimStatus(device())).backups).toEqual([]);
    await expect(runRecover()).rejects.toMatchObject({ code: 'NOT_APPROVED' });
  });
});
