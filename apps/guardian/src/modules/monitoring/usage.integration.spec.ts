import { setImmediate } from 'node:timers/promises';
import { expect, it, jest } from '@jest/globals';
import type { NewRow, Tx } from '../../platform/database/index.js';
import { parametersOf } from '../../platform/database/reader.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow } from '../../testing/tables.js';
import { InvitesRepository } from '../federation/invites/invites.repository.js';
import { StoredCountsRepository } from './metrics/stored-counts.repository.js';
import { UsageRepository } from './usage.repository.js';

/** A committed backup whose ids, owner and identity all follow from a number. */
async function insertBackup(tx: Tx, number: number, columns: Partial<NewRow<'backups'>> = {}): Promise<void> {
  const [id, tag] = [String(number), new Uint8Array([number])];
  await insertRow(tx, 'owners', { owner_key: id, invite_id: null, quota_bytes: 1, created_at: 1 });
  const ids = { manifest_id: id, backup_id: id, backup_version: 1, policy_id: id, policy_number: 1, owner_key: id };
  const content = { manifest: '', policy: '', lookup_tag: tag, lookup_sealed: tag, lookup_epoch: 1, stored_bytes: 5 };
  await insertRow(tx, 'backups', { ...ids, ...content, status: 'committed', staged_at: 1, ...columns });
}

describeOnBothEngines('figures and invites', (databases) => {
  it('count nothing in an empty database', async () => {
    const figures = new UsageRepository(await databases.open());
    const { byInvite, ...counts } = await figures.count();
    expect(Object.values(counts)).toEqual(Array.from({ length: 9 }, () => 0));
    expect(byInvite).toEqual([]);
  });

  it.each([1, 2, 200])('count a person once, whatever keys and backups she has had, in ranges of %i', async (size) => {
    const database = await databases.open();
    await database.write(async (tx) => {
      for (const [owner, invite] of [
        ['a', 'i'] as const,
        ['b', 'i'] as const,
        ['c', null] as const,
        ['d', null] as const,
        ['e', 'i'] as const,
      ]) {
        await insertRow(tx, 'owners', { owner_key: owner, invite_id: invite, quota_bytes: 1, created_at: 1 });
      }
      // A recovery has replaced key a by b. One person holds c and d, and e has not finished enrolling.
      const versions = [
        ['a', 1, 'superseded'],
        ['b', 1, 'committed'],
        ['b', 1, 'committed'],
        ['c', 2, 'committed'],
        ['d', 2, 'committed'],
        ['e', 3, 'staged'],
      ] as const;
      for (const [at, [owner_key, person, status]] of versions.entries()) {
        const [id, tag] = [String(at), new Uint8Array([person])];
        const ids = { manifest_id: id, backup_id: id, backup_version: 1, policy_id: id, policy_number: 1 };
        const content = {
          manifest: JSON.stringify({ suite: owner_key === 'd' ? 'wardkeep-1' : 'wardkeep-2' }),
          policy: '',
          lookup_sealed: tag,
          lookup_epoch: 1,
          stored_bytes: 5,
          staged_at: 1,
        };
        await insertRow(tx, 'backups', { ...ids, ...content, owner_key, status, lookup_tag: tag });
      }
    });
    const usage = await new UsageRepository(database).count(size);
    expect(usage).toMatchObject({ owners: 2, backups: 4, suite2Backups: 3, storedBytes: 30, stagedVersions: 1 });
    expect(await new StoredCountsRepository(database).countSuites()).toEqual([
      ['wardkeep_backups', 1, 'wardkeep-1'],
      ['wardkeep_backups', 3, 'wardkeep-2'],
    ]);
    expect(new Set(usage.byInvite)).toEqual(
      new Set([
        { inviteId: 'i', owners: 1, backups: 2, storedBytes: 10 },
        { inviteId: null, owners: 1, backups: 2, storedBytes: 10 },
      ]),
    );
  });

  it('count a backup once while it keeps a version under a former name', async () => {
    const database = await databases.open();
    await database.write(async (tx) => {
      await insertBackup(tx, 1);
      await insertBackup(tx, 2, { backup_id: '1', backup_version: 2, owner_key: '1' });
      await insertBackup(tx, 3, { backup_id: '1', backup_version: 3, owner_key: '1', status: 'staged' });
      await insertRow(tx, 'absent_parcels', { manifest_id: '2', guardian_index: 3, parcel: '' });
      await insertRow(tx, 'absent_parcels', { manifest_id: '2', guardian_index: 4, parcel: '' });
    });
    expect(await new UsageRepository(database).count(1)).toMatchObject({
      backups: 1,
      committedVersions: 2,
      underHeld: 1,
      byInvite: [{ backups: 1 }],
    });
  });

  it('give way to other work between ranges', async () => {
    const database = await databases.open();
    await database.write(async (tx) => {
      for (let number = 1; number <= 25; number++) await insertBackup(tx, number);
    });
    const reads = jest.spyOn(database, 'all');
    const counting = new UsageRepository(database).count(10);
    await setImmediate();
    // A range takes three queries: its end, its totals and its invites.
    expect(reads.mock.calls.length).toBeLessThanOrEqual(3);
    expect(await counting).toMatchObject({ owners: 25, backups: 25, byInvite: [{ owners: 25, storedBytes: 125 }] });
    expect(reads).toHaveBeenCalledTimes(9);
  });

  if (databases.provider === 'sqlite')
    it('read only the versions of one range in a query, and look their owners and successors up by key', async () => {
      const database = await databases.open();
      await database.write(async (tx) => {
        for (let number = 1; number <= 5; number++) await insertBackup(tx, number);
      });
      const reads = jest.spyOn(database, 'all');
      await new UsageRepository(database).count(2);
      const steps = new Set<string>();
      for (const [query] of reads.mock.calls.slice(3, 6)) {
        const compiled = query.compile();
        const plan = await database.query(`EXPLAIN QUERY PLAN ${compiled.sql}`, parametersOf(compiled), {
          detail: 'text',
        });
        for (const { detail } of plan)
          if (/^(SCAN|SEARCH)/.test(detail)) steps.add(detail.replace(/ USING [^(]+/, ' '));
      }
      expect([...steps].sort()).toEqual([
        'SEARCH b (lookup_tag>? AND lookup_tag<?)',
        'SEARCH b (lookup_tag>?)',
        'SEARCH newer (backup_id=? AND backup_version>?)',
        'SEARCH o (owner_key=?) LEFT-JOIN',
      ]);
    });

  it('list invites with the newest first, and revoke one once', async () => {
    const database = await databases.open();
    const invites = new InvitesRepository(database);
    const unset = { revokedAt: null, label: null, identityDigest: null };
    const row = { issuerIndex: 1, uses: 3, used: 0, quotaBytes: 2 ** 40, expiresAt: 9, ...unset };
    await database.write(async (tx) => {
      await invites.insert(tx, { ...row, inviteId: 'old', createdAt: 1 }, 'token 1');
      await invites.insert(tx, { ...row, inviteId: 'new', createdAt: 2 }, 'token 2');
      await invites.insert(tx, { ...row, inviteId: 'copied', createdAt: 3 }, 'token 1');
      await invites.revoke(tx, 'old', 5);
      await invites.revoke(tx, 'old', 6);
    });
    expect(await invites.list({ limit: 500 })).toEqual([
      { ...row, inviteId: 'new', createdAt: 2 },
      { ...row, inviteId: 'old', createdAt: 1, revokedAt: 5 },
    ]);
    expect((await invites.find('new'))?.quotaBytes).toBe(2 ** 40);
    expect(await invites.find('copied')).toBeNull();
  });
});
