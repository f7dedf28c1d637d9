// @tier full
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { openShareFile, readShareFileHeader, type RescueSheet } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { describeWith } from '../../support/prerequisites.js';
import { type GuardianNode, waitFor, World } from '../harness/index.js';
import {
  copiesOf,
  copyNow,
  setCopies,
  setUpCopies,
  startS3,
  startWebdav,
  STORAGE_SECRET,
  type StorageServer,
  waitForCopy,
} from '../harness/storage-servers.js';

const FOLDER = 'Ana María/copies';
let world: World;
// Tests usually keep their nodes in /dev/shm, which is the separate disk here.
beforeAll(() => withEnvironment({ TMPDIR: '/tmp' }, async () => void (world = new World({ inProcess: true }))));
afterAll(() => world.close());

async function startNode(): Promise<GuardianNode> {
  const node = await world.makeNode();
  await node.start();
  return node;
}

const check = (node: GuardianNode, storage?: object) => node.post('/admin/v1/copies/check', { storage });

async function withEnvironment(changes: Record<string, string>, work: () => Promise<void>): Promise<void> {
  const before = { ...process.env };
  Object.assign(process.env, changes);
  try {
    await work();
  } finally {
    for (const name of Object.keys(changes)) Reflect.deleteProperty(process.env, name);
    Object.assign(process.env, before);
  }
}

const SERVERS = [
  { title: 'WebDAV', programs: ['rclone'], start: startWebdav, secret: 'password', address: 'url' },
  { title: 'S3', programs: ['rclone', 'weed'], start: startS3, secret: 'secretAccessKey', address: 'endpoint' },
];

for (const { title, programs, start, secret, address } of SERVERS)
  describeWith(programs, `copies in ${title} storage`, () => {
    let server: StorageServer;
    let node: GuardianNode;
    let sheet: RescueSheet;

    beforeAll(async () => {
      server = await start();
      node = await startNode();
      sheet = await setUpCopies(node, server.form(FOLDER));
    });
    afterAll(() => server?.stop());

    it('stores a file that the sheet opens to its end, beside the opener and its specification', async () => {
      const name = await waitForCopy(node);
      expect(await server.list(FOLDER)).toEqual([name, 'opening.md', 'wardkeep_open.py']);
      const { rows } = await openShareFile(Readable.from([await server.download(FOLDER, name)]), sheet);
      const tables = [];
      for await (const { table } of rows) tables.push(table.name);
      expect(tables).toContain('node_keys');
    });

    it('fetches the start of the newest copy for a drill', async () => {
      const { head } = await node.post('/admin/v1/copies/head');
      expect(await readShareFileHeader(Buffer.from(head, 'base64url'), sheet)).toMatchObject({ guardian: node.name });
    });

    it('deletes surplus copies, and ignores rclone options in its own environment', async () => {
      await withEnvironment({ RCLONE_DRY_RUN: 'true' }, async () => {
        for (let count = 0; count < 3; count++) await copyNow(node);
      });
      const names = (await copiesOf(node)).copies.map(({ name }) => name);
      // Midnight may fall between two of the four.
      expect([2, 3]).toContain(names.length);
      expect((await server.list(FOLDER)).slice(0, -2)).toEqual(names.sort());
    });

    it('throws STORAGE_REFUSED for a wrong secret, and keeps the settings that work', async () => {
      const storage = { ...server.form(FOLDER), [secret]: `${STORAGE_SECRET}x` };
      await expect(setCopies(node, { storage })).rejects.toMatchObject({ code: 'STORAGE_REFUSED' });
      expect(await check(node)).toBeNull();
      expect(node.readLog()).not.toContain('s3cret');
    });

    it('throws STORAGE_UNREACHABLE for a closed port and for an untrusted certificate', async () => {
      const closed = { ...server.form(''), [address]: `https://127.0.0.1:${await findFreePort()}` };
      await expect(check(node, closed)).rejects.toMatchObject({ code: 'STORAGE_UNREACHABLE' });
      await withEnvironment({ SSL_CERT_DIR: '' }, () =>
        expect(check(node)).rejects.toMatchObject({ code: 'STORAGE_UNREACHABLE' }),
      );
    });

    it('accepts the top level as the folder', async () => {
      expect(await check(node, server.form(''))).toBeNull();
    });

    it('throws RCLONE_MISSING, and says how to get it', () =>
      withEnvironment({ PATH: node.folder }, async () => {
        expect((await copiesOf(node)).hasRclone).toBe(false);
        await expect(check(node)).rejects.toThrow(/RCLONE_MISSING.*apt install rclone/);
      }));
  });

describeWith(['rclone'], 'storage in node.json', () => {
  let node: GuardianNode;
  let disk: string;

  async function configure(copies: object): Promise<void> {
    const path = join(node.folder, 'node.json');
    await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), copies }));
    await node.stop();
    await node.start();
  }

  async function countEdits(): Promise<number> {
    const { entries } = await node.get('/admin/v1/audit');
    return entries.filter(({ who }: { who: string }) => who === 'node.json').length;
  }

  beforeAll(async () => {
    node = await startNode();
    disk = await mkdtemp('/dev/shm/wardkeep-');
  });
  afterAll(() => rm(disk, { recursive: true }));

  it('throws STORAGE_NOT_MOUNTED for a missing folder and an empty mount point, and writes nothing', async () => {
    const folder = world.path('mount-point');
    await configure({ folder });
    await expect(setUpCopies(node)).rejects.toMatchObject({ code: 'STORAGE_NOT_MOUNTED' });
    await mkdir(folder);
    await expect(setUpCopies(node)).rejects.toMatchObject({ code: 'STORAGE_NOT_MOUNTED' });
    expect(await readdir(folder)).toEqual([]);
  });

  it('copies to another file system, and throws STORAGE_IN_NODE_FILE for a form', async () => {
    await configure({ folder: disk });
    await setUpCopies(node);
    expect(await readdir(disk)).toContain(await waitForCopy(node));
    const storage = { kind: 'webdav', url: 'https://127.0.0.1:0', folder: '', user: 'a', password: 'b' };
    await expect(setCopies(node, { storage })).rejects.toMatchObject({ code: 'STORAGE_IN_NODE_FILE' });
  });

  describe('with a remote', () => {
    const define = (folder: string, more = '') =>
      writeFile(join(node.folder, 'rclone.conf'), `[far]\ntype = alias\nremote = ${join(disk, folder)}\n${more}`);

    it('audits an edit of node.json or of the remote, but not a renewed token', async () => {
      await define('first');
      await configure({ remote: 'far:' });
      await waitFor('the edit to be noticed', async () => (await countEdits()) === 1);
      await waitForCopy(node);
      await define('first', 'token = renewed\n');
      await copyNow(node);
      expect(await countEdits()).toBe(1);
      await define('second');
      const name = await copyNow(node);
      expect(await countEdits()).toBe(2);
      expect(await readdir(join(disk, 'second'))).toContain(name);
      expect((await copiesOf(node)).copies).toMatchObject([{ name }]);
    });

    it('throws STORAGE_FAILED if the remote is not defined', async () => {
      await rm(join(node.folder, 'rclone.conf'));
      await expect(check(node)).rejects.toMatchObject({ code: 'STORAGE_FAILED' });
    });
  });
});
