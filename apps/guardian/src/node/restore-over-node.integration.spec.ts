// @tier ci
import { copyFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { OwnCardService } from '../modules/membership/own-card.service.js';
import { enrolOn } from '../modules/reshare/enrolled.fixture.js';
import { loadConfig } from '../platform/config/node-config.js';
import { SqliteConnection } from '../platform/database/sqlite-connection.js';
import { type FederationNode, type NodeFederation, startTestFederation } from '../testing/test-federation.js';
import { backUpNode } from './back-up-node.js';
import { restoreNode } from './restore-node.js';

const NAME = 'Guardian 1';

describe('a restore over an existing node', () => {
  let federation: NodeFederation;
  let first: FederationNode;
  let count = 0;
  /** Share files of guardian 1, before and after a renewal and a second enrolment, and one of guardian 2. */
  let [older, newer, foreign] = ['', '', ''];
  /** A share file of guardian 3 from before it made its keys for a reshare. */
  let beforeReshare: string;

  const newPath = (): string => join(dirname(first.folder), `path-${String(count++)}`);
  const backUp = async (folder: string) => backUpNode(await loadConfig({ folder }), newPath(), null);
  const restore = (folder: string, file: string, replace: string | null = null) =>
    restoreNode({ options: { folder }, file, passphrase: null, node: {}, replace, isCheck: false });
  const backupsIn = async (folder: string): Promise<number> => (await backUp(folder)).header.backups;
  const copyOfNode = async (): Promise<string> => {
    const folder = newPath();
    await mkdir(folder);
    for (const name of ['node.json', 'root.key', 'guardian.db'])
      await copyFile(join(first.folder, name), join(folder, name));
    return folder;
  };
  const runSql = (folder: string, sql: string): void => {
    const database = new SqliteConnection(join(folder, 'guardian.db'));
    database.run(`${sql}; PRAGMA wal_checkpoint(TRUNCATE)`);
    database.close();
  };
  const overwrite = async (folder: string, findOffset: (bytes: Buffer) => number): Promise<void> => {
    const bytes = await readFile(join(folder, 'guardian.db'));
    const offset = findOffset(bytes);
    await writeFile(join(folder, 'guardian.db'), bytes.fill(0xff, offset, offset + 16));
  };
  const breakHeader = (folder: string): Promise<void> => overwrite(folder, () => 0);

  beforeAll(async () => {
    federation = await startTestFederation(3, undefined, { openEnrolment: true });
    const { nodes } = federation;
    first = nodes[0]!;
    const enrolled = await enrolOn(nodes);
    older = (await backUp(first.folder)).file;
    await enrolOn(nodes, { after: enrolled });
    await enrolOn(nodes);
    beforeReshare = (await backUp(nodes[2]!.folder)).file;
    await nodes[2]!.get(OwnCardService).prepareNextEpoch(2);
    for (const node of nodes) await node.stop();
    newer = (await backUp(first.folder)).file;
    foreign = (await backUp(nodes[1]!.folder)).file;
  });
  afterAll(() => federation?.stop());

  it('throws SHARES_WOULD_BE_LOST with the count, and destroys newer shares only with --replace', async () => {
    const folder = await copyOfNode();
    for (const replace of [null, 'Guardian 2'])
      await expect(restore(folder, older, replace)).rejects.toMatchObject({
        code: 'SHARES_WOULD_BE_LOST',
        message: expect.stringMatching(/shares of 2 backup versions .* --replace "Guardian 1"$/),
      });
    expect(await backupsIn(folder)).toBe(3);
    expect(await restore(folder, older, NAME)).toMatchObject({ versions: 1, oldDatabase: null });
  });

  it("throws KEYS_WOULD_BE_LOST during a reshare, unless the file has the next epoch's keys", async () => {
    const { folder } = federation.nodes[2]!;
    await expect(restore(folder, beforeReshare)).rejects.toMatchObject({
      code: 'KEYS_WOULD_BE_LOST',
      message: expect.stringMatching(/reshare to epoch 2 .* --replace "Guardian 3"$/),
    });
    expect(await restore(folder, (await backUp(folder)).file)).toMatchObject({ versions: 3 });
    expect(await restore(folder, beforeReshare, 'Guardian 3')).toMatchObject({ versions: 3 });
  });

  it('needs no --replace when the file has every share of the node', async () => {
    expect(await restore(await copyOfNode(), newer)).toMatchObject({ versions: 3, damaged: 0, oldDatabase: null });
  });

  it('does not count versions that the file records as deleted', async () => {
    const later = await copyOfNode();
    runSql(later, "UPDATE backups SET status = 'deleted'; DELETE FROM backup_parts");
    expect(await restore(await copyOfNode(), (await backUp(later)).file)).toMatchObject({ versions: 0 });
  });

  it.each([
    ['has a broken header', 'DATABASE_UNAVAILABLE', breakHeader],
    [
      'has a broken page that opening does not read',
      'DATABASE_UNAVAILABLE',
      (folder: string) => {
        const database = new SqliteConnection(join(first.folder, 'guardian.db'));
        const [table] = database.query("SELECT rootpage FROM sqlite_master WHERE name = 'payloads'");
        database.close();
        return overwrite(folder, (bytes) => (Number(table?.rootpage) - 1) * bytes.readUInt16BE(16));
      },
    ],
    [
      'is of a later version',
      'DATABASE_NEWER',
      async (folder: string) =>
        runSql(folder, "UPDATE _prisma_migrations SET migration_name = '9_later' WHERE rowid = 1"),
    ],
  ])('moves a database that %s aside, only with --replace', async (_, code, spoil) => {
    const folder = await copyOfNode();
    await spoil(folder);
    await writeFile(join(folder, 'guardian.db.before-9_later'), 'snapshot');
    const spoiled = await readFile(join(folder, 'guardian.db'));
    const message = expect.stringContaining('--replace "Guardian 1"');
    await expect(restore(folder, older)).rejects.toMatchObject({ code, message });

    const oldDatabase = String((await restore(folder, older, NAME)).oldDatabase);
    expect(dirname(oldDatabase)).toBe(folder);
    expect(spoiled.equals(await readFile(join(oldDatabase, 'guardian.db')))).toBe(true);
    expect(await readdir(oldDatabase)).toContain('guardian.db.before-9_later');
    expect(await readdir(oldDatabase)).not.toContain('root.key');
    expect(await backupsIn(folder)).toBe(1);
  });

  it('leaves a damaged database in place when the share file is truncated', async () => {
    const [folder, truncated] = [await copyOfNode(), newPath()];
    await breakHeader(folder);
    await writeFile(truncated, (await readFile(foreign)).subarray(0, -100));
    await expect(restore(folder, truncated, NAME)).rejects.toMatchObject({ code: 'SHARE_FILE_TRUNCATED' });
    const names = (await readdir(folder)).filter((name) => !/^(node\.lock|guardian\.db-)/.test(name));
    expect(names.sort()).toEqual(['guardian.db', 'node.json', 'root.key']);
  });

  it("keeps the old root key with the moved database when the file is another guardian's", async () => {
    const folder = await copyOfNode();
    await breakHeader(folder);
    const oldDatabase = String((await restore(folder, foreign, NAME)).oldDatabase);
    expect(await readFile(join(oldDatabase, 'root.key'))).toEqual(await readFile(join(first.folder, 'root.key')));
    expect((await backUp(folder)).header.guardian).toBe('Guardian 2');
  });
});
