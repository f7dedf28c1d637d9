import { expect, it } from '@jest/globals';
import { describeOnBothEngines } from '../../testing/databases.js';
import { insertRow } from '../../testing/tables.js';
import { InvitesRepository } from '../federation/invites/invites.repository.js';
import { StoredCountsRepository } from './metrics/stored-counts.repository.js';
import { UsageRepository } from './usage.repository.js';

describeOnBothEngines('figures and invites', (databases) => {
  it('count nothing in an empty database', async () => {
    const figures = new UsageRepository(await databases.open());
    expect(Object.values(await figures.count())).toEqual(Array.from({ length: 9 }, () => 0));
    expect(await figures.countByInvite()).toEqual([]);
  });

  it('count a person once, whatever keys and backups she has had', async () => {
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
    const figures = new UsageRepository(database);
    expect(await figures.count()).toMatchObject({ owners: 2, backups: 4, suite2Backups: 3 });
    expect(await new StoredCountsRepository(database).countSuites()).toEqual([
      ['wardkeep_backups', 1, 'wardkeep-1'],
      ['wardkeep_backups', 3, 'wardkeep-2'],
    ]);
    expect(new Set(await figures.countByInvite())).toEqual(
      new Set([
        { inviteId: 'i', owners: 1, backups: 2, storedBytes: 10 },
        { inviteId: null, owners: 1, backups: 2, storedBytes: 10 },
      ]),
    );
  });

  it('list invites with the newest first, and revoke one once', async () => {
    const database = await databases.open();
    const invites = new InvitesRepository(database);
    const row = { issuerIndex: 1, uses: 3, used: 0, quotaBytes: 2 ** 40, expiresAt: 9, revokedAt: null, label: null };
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
