// @tier full
// The real rclone and real servers, behind a web server that answers in their place. Unknown is not lost.
import { rm, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { StorageClient } from '@wardkeep/guardian/dist/modules/share-files/copies/storage.client.js';
import { send } from '@wardkeep/guardian/dist/modules/share-files/copies/storage.js';
import { describeWith } from '../../support/prerequisites.js';
import { type GuardianNode, World } from '../harness/index.js';
import { copiesOf, copyNow, setUpCopies, startS3, startWebdav } from '../harness/storage-servers.js';
import { startProxy } from '../harness/storage-stand-ins.js';

jest.setTimeout(120_000);

const SERVERS = [
  { title: 'WebDAV', programs: ['rclone'], start: startWebdav },
  { title: 'S3', programs: ['rclone', 'weed'], start: startS3 },
];

for (const { title, programs, start } of SERVERS)
  describeWith(programs, `copies in ${title} storage behind a proxy`, () => {
    let world: World;
    let node: GuardianNode;
    let server: Awaited<ReturnType<typeof startProxy>>;

    const drill = () => node.post('/admin/v1/copies/head');
    async function evidence() {
      const { copies, vanished, doubts } = await copiesOf(node);
      return { copies: copies.map(({ name }) => name), vanished, doubts };
    }

    beforeAll(async () => {
      world = new World({ inProcess: true });
      server = await startProxy(await start());
      node = await world.makeNode();
      await node.start();
      await setUpCopies(node, server.form('ada'));
    });
    afterEach(() => void (server.intercept = () => null));
    afterAll(async () => {
      await world.close();
      await server?.stop();
    });

    it.each([
      [403, 'STORAGE_REFUSED'],
      [503, 'STORAGE_BUSY'],
      [404, 'STORAGE_FAILED'],
    ])('still count after a drill in which reading one got %i, which throws %s', async (status, code) => {
      const before = await evidence();
      server.intercept = ({ url }) => (url!.endsWith('.wkshare') ? status : null);
      await expect(drill()).rejects.toMatchObject({ code });
      expect(await evidence()).toEqual(before);
    });

    it.each([404, 200])('still count after a drill and a listing in which every request got %i', async (status) => {
      const before = await evidence();
      server.intercept = () => status;
      await expect(drill()).rejects.toMatchObject({ code: expect.stringMatching(/^STORAGE_/) });
      await expect(copyNow(node)).rejects.toThrow('no copy was made');
      expect(await evidence()).toEqual(before);
    });

    it('still count after one 404', async () => {
      const { copies } = await evidence();
      const statuses = [404];
      server.intercept = () => statuses.pop() ?? null;
      const name = await copyNow(node);
      expect(await evidence()).toEqual({ copies: [name, ...copies], vanished: null, doubts: [] });
    });

    if (title === 'S3')
      it('go in one request also above 200 MiB, so that a killed upload leaves no parts', async () => {
        const [path, bytes] = [world.path('large'), 201 * 2 ** 20];
        await writeFile(path, '');
        await truncate(path, bytes);
        const writes: unknown[] = [];
        server.intercept = ({ method, headers }) => {
          if (method === 'PUT' || method === 'POST') writes.push(Number(headers['content-length']));
          return null;
        };
        const storage = new StorageClient({ folder: '/' } as never).open(server.form('large'));
        await send(storage, path, 'file', new AbortController().signal);
        expect(writes).toEqual([bytes]);
      });

    if (title === 'WebDAV')
      it('are reported and replaced if their folder is really gone', async () => {
        const { copies } = await evidence();
        await rm(join((server as typeof server & { root: string }).root, 'ada'), { recursive: true });
        const name = await copyNow(node);
        expect(await evidence()).toMatchObject({ copies: [name], vanished: { count: copies.length } });
      });
  });
