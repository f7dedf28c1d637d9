// @tier ci
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { parseInvite } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { FederationService } from '../modules/membership/federation.service.js';
import { OwnInstanceWorker } from '../modules/federation/instances/own-instance.worker.js';
import { AnnouncementRepository } from '../modules/membership/announcement.repository.js';
import { ReadinessGuardService } from '../modules/peers/readiness-guard.service.js';
import { loadConfig, type NodeConfig } from '../platform/config/node-config.js';
import type { Tx } from '../platform/database/index.js';
import { openDatabase } from '../platform/database/open-database.js';
import { SqliteConnection } from '../platform/database/sqlite-connection.js';
import { KeySource } from '../platform/keystore/index.js';
import { deleteRows, insertRow } from '../testing/tables.js';
import {
  eventually,
  FederationNode,
  isActing,
  type NodeFederation,
  startFederationWithHome,
} from '../testing/test-federation.js';
import { backUpNode } from './back-up-node.js';
import { openOwn } from './offline-node.js';
import { restoreNode } from './restore-node.js';

const PASSPHRASE = 'correct horse battery staple';

describe('when a guardian is restored from its share file', () => {
  let federation: NodeFederation;
  let first: FederationNode;
  let second: FederationNode;
  let restored: FederationNode;
  let folder: string;
  let file: string;
  /** The second guardian's share file, unencrypted. */
  let other: string;

  beforeAll(async () => {
    federation = await startFederationWithHome(3);
    [first, second] = federation.nodes as [FederationNode, FederationNode];
    folder = join(first.folder, '..', 'shares');
    await mkdir(folder);
    await first.admin('POST', '/invites', { label: 'for my sister' });
  });
  afterAll(async () => {
    await restored?.stop();
    await federation.stop();
  });

  const restore = async (where: string, change: object = {}) => {
    const port = await findFreePort();
    const host = '127.0.0.1';
    const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
    const request = { options: { folder: where }, file, passphrase: PASSPHRASE, node, replace: null, isCheck: false };
    return { port, report: await restoreNode({ ...request, ...change }) };
  };
  const codeOf = (work: Promise<unknown>): Promise<string> =>
    work.then(
      () => 'none',
      (error: unknown) => (error as { code?: string }).code ?? 'no code',
    );

  it('writes the share file of a running node under its default name, and never overwrites', async () => {
    const config = await loadConfig({ folder: first.folder });
    const made = await backUpNode(config, folder, PASSPHRASE);
    file = made.file;
    expect(file).toBe(join(folder, 'test-guardian-1-epoch1-share1of3.wkshare'));
    expect(made.header).toMatchObject({
      guardian: 'Guardian 1',
      place: { index: 1, epoch: 1, generation: 1, guardians: 3 },
    });
    expect(await codeOf(backUpNode(config, folder, PASSPHRASE))).toBe('FILE_EXISTS');
    expect(await readdir(folder)).toHaveLength(1);
    expect((await readFile(file)).includes('for my sister')).toBe(false);
  });

  it('throws KEYS_MISSING for a backup without a database, and creates none', async () => {
    const bare = join(folder, '..', 'bare');
    await mkdir(bare);
    await copyFile(join(first.folder, 'node.json'), join(bare, 'node.json'));
    expect(await codeOf(backUpNode(await loadConfig({ folder: bare }), folder, PASSPHRASE))).toBe('KEYS_MISSING');
    expect(await readdir(bare)).toEqual(['node.json']);
  });

  it('only verifies the file with --check', async () => {
    const target = join(folder, '..', 'nowhere');
    const done: Record<string, number> = {};
    const onProgress = (step: string, share: number): void => {
      done[step] = share;
    };
    const { report } = await restore(target, { isCheck: true, onProgress });
    expect(done).toEqual({ write: 1, check: 0 });
    expect(report).toMatchObject({ folder: null, versions: 0, damaged: 0, header: { guardian: 'Guardian 1' } });
    expect(await codeOf(readdir(target))).toBe('ENOENT');
  });

  it('throws SHARE_OF_OTHER_GUARDIAN over another guardian, and ALREADY_RUNNING over a running node', async () => {
    await expect(restore(second.folder)).rejects.toMatchObject({
      code: 'ALREADY_RUNNING',
      message: expect.stringContaining('another restore'),
    });
    await second.stop();
    expect(await codeOf(restore(second.folder))).toBe('SHARE_OF_OTHER_GUARDIAN');
    expect(await codeOf(restore(second.folder, { replace: 'Guardian 3' }))).toBe('SHARE_OF_OTHER_GUARDIAN');
    await second.start();
    await eventually(() => isActing(second));
  });

  it('keeps root.key.next and writes a complete share file while a restore is in progress', async () => {
    await second.stop();
    const next = join(second.folder, 'root.key.next');
    await copyFile(join(first.folder, 'root.key'), next);
    const config = await loadConfig({ folder: second.folder });
    // Blocks writes, as a running restore's transaction does.
    const database = new SqliteConnection(config.database.provider === 'sqlite' ? config.database.path : '');
    database.run("CREATE TRIGGER busy BEFORE INSERT ON settings BEGIN SELECT RAISE(ABORT, 'busy'); END");
    other = (await backUpNode(config, join(folder, 'other'), null)).file;
    database.run('DROP TRIGGER busy');
    database.close();
    expect(await readFile(next)).toEqual(await readFile(join(first.folder, 'root.key')));
    const { report } = await restore('', { file: other, passphrase: null, isCheck: true });
    expect(report.header.guardian).toBe('Guardian 2');
    await second.start();
    expect(await readdir(second.folder)).not.toContain('root.key.next');
    await eventually(() => isActing(second));
  });

  it('needs --replace over another guardian’s database, even without its node.json', async () => {
    const target = join(folder, '..', 'half');
    await mkdir(target);
    await second.stop();
    await copyFile(join(second.folder, 'guardian.db'), join(target, 'guardian.db'));
    await second.start();
    expect(await codeOf(restore(target))).toBe('SHARE_OF_OTHER_GUARDIAN');
    expect(await codeOf(restore(target, { replace: 'Guardian 2' }))).toBe('none');
    // The guardian's own database needs no --replace, as after an interrupted restore.
    await rm(join(target, 'node.json'));
    expect(await codeOf(restore(target))).toBe('none');
  });

  describe('and its shares are verified', () => {
    let target: string;
    let config: NodeConfig;
    beforeAll(async () => {
      target = join(folder, '..', 'compared');
      await restore(target, { file: other, passphrase: null });
      config = await loadConfig({ folder: target });
    });

    const nameOf = async (): Promise<string[]> => {
      const { header } = await backUpNode(config, join(folder, randomUUID()), null);
      return [(await loadConfig({ folder: target })).file.name, header.guardian];
    };
    const change = async (unit: (tx: Tx) => Promise<unknown>): Promise<void> => {
      const database = await openDatabase(config.database);
      await database.write(unit);
      await database.close();
    };

    it('keeps the existing node if the restore fails during verification', async () => {
      const onProgress = (step: string): void => {
        if (step === 'check') throw new Error('killed');
      };
      expect(await codeOf(restore(target, { replace: 'Guardian 2', onProgress }))).toBe('no code');
      expect(await nameOf()).toEqual(['Guardian 2', 'Guardian 2']);
    });

    it('throws KEY_FILE_INVALID if the new root key disappears, and succeeds when rerun', async () => {
      const onProgress = (): void => {
        rmSync(join(target, 'root.key.next'), { force: true });
      };
      expect(await codeOf(restore(target, { replace: 'Guardian 2', onProgress }))).toBe('KEY_FILE_INVALID');
      expect(await codeOf(restore(target, { replace: 'Guardian 2' }))).toBe('none');
      expect(await nameOf()).toEqual(['Guardian 1', 'Guardian 1']);
    });

    it('accepts a share file written while an instance claim was pending', async () => {
      const database = await openDatabase(config.database);
      const { keystore } = (await openOwn(config, database))!;
      await database.write((tx) => keystore.createSigningKey(tx, { epoch: 1, generation: 2 }, 1));
      await database.close();
      const { file: claiming } = await backUpNode(config, join(folder, 'claiming'), null);
      expect(await codeOf(restore(target, { file: claiming, passphrase: null }))).toBe('none');
      expect(await codeOf(restore(target))).toBe('SHARE_SUPERSEDED');
    });

    it('throws SHARE_DAMAGED over an existing guardian, and only reports damage on a new machine', async () => {
      const bytes = new Uint8Array(1);
      const without = { manifest_id: 'a', backup_id: 'a', backup_version: 1, status: 'committed', owner_key: 'a' };
      const lookup = { lookup_tag: bytes, lookup_sealed: bytes, lookup_epoch: 1 };
      const policy = { policy: '', policy_id: 'a', policy_number: 1 };
      await change((tx) =>
        insertRow(tx, 'backups', { ...without, ...lookup, ...policy, manifest: '', stored_bytes: 0, staged_at: 1 }),
      );
      const damaged = { file: (await backUpNode(config, join(folder, 'damaged'), null)).file, passphrase: null };
      await change((tx) => deleteRows(tx, 'backups', {}));
      expect(await codeOf(restore(target, damaged))).toBe('SHARE_DAMAGED');
      expect((await backUpNode(config, join(folder, 'still sound'), null)).header.backups).toBe(0);
      const { report } = await restore(join(folder, '..', 'damaged'), damaged);
      expect(report).toMatchObject({ versions: 1, damaged: 1 });
    });
  });

  it('becomes active on another machine, and the old running instance reports itself superseded', async () => {
    const target = join(folder, '..', 'restored');
    const { port, report } = await restore(target);
    expect(report.opensAtStart).toBe(true);
    restored = new FederationNode(target, port, {});
    await restored.start();
    await eventually(() => isActing(restored));
    const { invites } = await restored.admin('GET', '/invites');
    expect(invites.map(({ label }: { label: string }) => label)).toContain('for my sister');
    await eventually(async () => (await first.admin('GET', '/federation')).superseded);
    expect(await isActing(first)).toBe(false);
    const refused = await first.call('console', 'POST', '/admin/v1/invites', { body: {} });
    expect([refused.status, refused.body.code]).toEqual([409, 'INSTANCE_SUPERSEDED']);
    await eventually(async () => {
      const { peers } = await second.admin('GET', '/federation');
      return peers.find(({ index }: { index: number }) => index === 1).urls[0] === `http://127.0.0.1:${port}`;
    });
    const { code } = await second.admin('POST', '/invites', { label: 'after the restore' });
    expect(parseInvite(code).guardianUrls).toContain(`http://127.0.0.1:${port}`);
    const [mailed] = await second
      .get(AnnouncementRepository)
      .listAddresses(await second.get(FederationService).current());
    expect(mailed?.urls).toEqual([`http://127.0.0.1:${port}`]);
  });

  it('throws SHARE_SUPERSEDED over a later restore, unless --replace is given', async () => {
    await restored.stop();
    expect(await codeOf(restore(restored.folder))).toBe('SHARE_SUPERSEDED');
    // Only the last line is altered, so the restore fails at its very end.
    const { file: plain } = await backUpNode(
      await loadConfig({ folder: restored.folder }),
      join(folder, 'plain'),
      null,
    );
    const altered = join(folder, 'altered');
    await writeFile(altered, (await readFile(plain, 'utf8')).replace(/"rows":\d+/, '"rows":1'));
    const replacing = { file: altered, passphrase: null, replace: 'Guardian 1' };
    expect(await codeOf(restore(restored.folder, replacing))).toBe('SHARE_FILE_ALTERED');
    await restored.start();
    await eventually(() => isActing(restored));
    await restored.stop();
    await restore(restored.folder, { replace: 'Guardian 1' });
    await restored.start();
    await eventually(() => isActing(restored));
    const { instances } = await second.admin('GET', '/federation');
    expect(instances).toEqual([{ guardian: 1, generation: 3, isAttended: false }]);
  });

  it('never lets the superseded instance claim a generation by itself after a rollback', async () => {
    await first.stop();
    const database = new SqliteConnection(join(first.folder, 'guardian.db'));
    database.run("UPDATE settings SET value = '0' WHERE key LIKE 'starts/%'");
    database.close();
    await first.start();
    const membership = await first.get(FederationService).current();
    await eventually(() => first.get(ReadinessGuardService).missing(membership).length === 0);
    await first.get(OwnInstanceWorker).work();
    expect(await first.admin('GET', '/federation')).toMatchObject({ acting: false, putBack: null, superseded: true });
    expect(await isActing(restored)).toBe(true);
  });

  it('keeps a passphrase key source and writes no key file, whether or not a restore fails', async () => {
    await restored.stop();
    const config = await loadConfig({ folder: restored.folder });
    const { file: own } = await backUpNode(config, join(folder, 'own'), null);
    const cut = join(folder, 'cut');
    await writeFile(cut, (await readFile(own)).subarray(0, -100));
    const source = new KeySource(config, systemRng);
    const secret = 'nine herons over the old mill';
    await source.change([], { kind: 'passphrase', passphrase: secret });
    await source.verify({ nonce: (await source.describe()).change?.nonce ?? '', secret });
    const restoreFrom = (taken: string) => restore(restored.folder, { file: taken, passphrase: null });
    for (const work of [
      async () => expect(await codeOf(restoreFrom(cut))).toBe('SHARE_FILE_TRUNCATED'),
      async () => expect((await restoreFrom(own)).report.opensAtStart).toBe(false),
    ]) {
      await work();
      expect((await readdir(restored.folder)).filter((name) => name.startsWith('root.key'))).toEqual([]);
      expect(await source.describe()).toMatchObject({ kind: 'passphrase', keyFileLeft: false });
    }
    (await source.open([secret])).wipe();
  });

  it('leaves no root key behind when it fails on an empty machine', async () => {
    const target = join(folder, '..', 'empty');
    const request = { file: join(folder, 'cut'), passphrase: null };
    expect(await codeOf(restore(target, request))).toBe('SHARE_FILE_TRUNCATED');
    expect((await readdir(target)).filter((name) => name.startsWith('root.key'))).toEqual([]);
  });
});
