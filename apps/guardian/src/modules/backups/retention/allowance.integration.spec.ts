// @tier full
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { LIMITS } from '@wardkeep/protocol/internal';
import { codeOf, keyOf, textOf } from '../../../testing/claimants.fixture.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { DAY } from '../../../testing/heirs.fixture.js';
import { findRow, insertRow, updateRows } from '../../../testing/tables.js';
import { idOf, type OwnerNode, startOwnerNode } from '../../claims/status/owner-node.fixture.js';

describeOnBothEngines('when an owner key has retained versions', (databases) => {
  let { node, mail, ada, first } = {} as OwnerNode;
  let newest: OwnerNode['first'];
  beforeEach(async () => {
    ({ node, mail, ada } = await startOwnerNode(await databases.open()));
    first = newest = await node.enrol('bo');
  });
  afterEach(() => mail.stop());

  const renewAfter = (days: number, owner = 'bo') =>
    codeOf(async () => {
      node.clock.time += days * DAY;
      const { origin, backupVersion } = newest.manifest.body.header;
      newest = await node.enrol(owner, {}, { origin, backupVersion: backupVersion + 1, number: backupVersion + 1 });
    });
  const firstRow = async () => (await findRow(node.db, 'backups', { manifest_id: first.manifest.id }))!;

  /** Sets the quota to the size of some versions. */
  async function setQuota(versions: number): Promise<void> {
    const { stored_bytes: bytes } = (await findRow(node.db, 'backups', { manifest_id: newest.manifest.id }))!;
    const quota = { quota_bytes: Math.ceil(versions * bytes) };
    await node.db.write((tx) => updateRows(tx, 'owners', quota, { owner_key: textOf(keyOf('bo')) }));
  }

  async function fillAllowance(): Promise<void> {
    await setQuota(2.1);
    for (let week = 0; week <= 2 * LIMITS.retainedQuotas; week++) expect(await renewAfter(7)).toBe('ok');
    expect(await renewAfter(7)).toBe('QUOTA_EXCEEDED');
  }

  /** Adds backups of the same key and name, which were deleted just now. */
  async function addDeleted(count: number): Promise<void> {
    const row = { ...(await firstRow()), delete_at: node.clock.now() };
    await node.db.write(async (tx) => {
      for (let at = 0; at < count; at++)
        await insertRow(tx, 'backups', { ...row, manifest_id: `m${at}`, backup_id: `-${at}` });
    });
  }

  it('frees their quota after seven days', async () => {
    await setQuota(2.1);
    expect([await renewAfter(0), await renewAfter(6), await renewAfter(1)]).toEqual(['ok', 'QUOTA_EXCEEDED', 'ok']);
  });

  it('frees their slots after seven days', async () => {
    for (let count = 1; count < LIMITS.versionsPerBackup; count++) await renewAfter(0);
    expect([await renewAfter(6), await renewAfter(1)]).toEqual(['VERSIONS_TOO_MANY', 'ok']);
  });

  it('names the first moment at which a refused renewal succeeds', async () => {
    const retryAt = node.clock.now() + 7.5 * DAY;
    for (let count = 1; count < LIMITS.versionsPerBackup; count++) await renewAfter(0.5);
    const ninth = node.enrol('bo', {}, { origin: newest.manifest.body.header.origin, backupVersion: 9, number: 9 });
    await expect(ninth).rejects.toMatchObject({ code: 'VERSIONS_TOO_MANY', extras: { retryAt } });
    node.clock.time = retryAt - 1;
    expect(await renewAfter(0)).toBe('VERSIONS_TOO_MANY');
    node.clock.time = retryAt;
    expect(await renewAfter(0)).toBe('ok');
  });

  it('erases none when the allowance is full, and raises the allowance with the quota', async () => {
    await fillAllowance();
    expect(await node.retirement.sweep(node.clock.now())).toBe(0);
    await setQuota(2.3);
    expect(await renewAfter(0)).toBe('ok');
  });

  it('lets her recover and renew after a thief has filled the allowance', async () => {
    await fillAllowance();
    await ada.recover(newest, 'new');
    const outcomes = [await renewAfter(0, 'new'), await renewAfter(7, 'new'), await renewAfter(0, 'new')];
    expect(outcomes).toEqual(['ok', 'ok', 'QUOTA_EXCEEDED']);
  });

  it('stops counting deleted backups after seven days, and lists them last in a check-up', async () => {
    await addDeleted(100);
    expect([await codeOf(() => ada.addItem('bo')), await renewAfter(0)]).toEqual(['BACKUPS_TOO_MANY', 'ok']);
    expect((await node.backups.listOwned(node.db, textOf(keyOf('bo'))))[0]!.backup_id).toBe(idOf(first));
    node.clock.time += 7 * DAY;
    expect(await codeOf(() => ada.addItem('bo'))).toBe('ok');
  });

  it('counts no version that still has a date of erasure in its row', async () => {
    for (let count = 1; count < LIMITS.versionsPerBackup; count++) await renewAfter(7);
    await setQuota(2.1);
    await node.db.write((tx) => tx.execute(`UPDATE backups SET delete_at = delete_at + ${120 * DAY}`));
    expect(await renewAfter(0)).toBe('ok');
  });

  it('lets her renew however many versions she has closed', async () => {
    await addDeleted(LIMITS.backupsPerClaim);
    expect([await renewAfter(130), await renewAfter(7)]).toEqual(['ok', 'ok']);
  });

  it('lets her change her conditions, veto and close the backup with a full allowance', async () => {
    await fillAllowance();
    await node.db.write((tx) => tx.execute('UPDATE owners SET quota_bytes = 1'));
    const backupId = idOf(first);
    const { claim } = await ada.approvedClaim();
    const policy = { backupId, number: 99, paths: { recovery: { delaySeconds: 99 } }, plan: null, parcelDigests: [] };
    expect(await codeOf(() => node.sayAs('bo', 'policy', policy))).toBe('ok');
    expect(await codeOf(() => node.sayAs('bo', 'veto', { claimId: claim.id, backupId }))).toBe('ok');
    expect(await codeOf(() => node.sayAs('bo', 'deletion', { backupId, nonce: claim.id }))).toBe('ok');
  });

  it('keeps her backup and its staged renewal in a check-up, whatever else her key holds', async () => {
    const row = await firstRow();
    await node.db.write(async (tx) => {
      for (let at = 0; at < 70; at++) {
        const closed = { manifest_id: `m${at}`, backup_version: 2 + at, delete_at: 1 };
        await insertRow(tx, 'backups', { ...row, ...closed });
      }
      await insertRow(tx, 'backups', { ...row, manifest_id: 'staged', backup_version: 99, status: 'staged' });
    });
    const owned = () => node.backups.listOwned(node.db, textOf(keyOf('bo')));
    expect((await owned()).map((each) => each.manifest_id)).toContain('staged');
    await node.db.write(async (tx) => {
      await updateRows(tx, 'backups', { delete_at: null }, { manifest_id: 'm69' });
      for (let at = 0; at < 70; at++)
        await insertRow(tx, 'backups', {
          ...row,
          manifest_id: `t${at}`,
          backup_id: `+${at}`,
          staged_at: row.staged_at + 1,
        });
    });
    expect((await owned())[0]!.backup_id).toBe(idOf(first));
  });
});
