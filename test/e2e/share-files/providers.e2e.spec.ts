// @tier full
// The real rclone against each habit of docs/operations/storage.md. Only SeaweedFS is the real server.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { ROOT } from '#scripts/processes.mjs';
import { describeWith } from '../../support/prerequisites.js';
import { agreeAll, type GuardianNode, RunningFederation, untilStage, waitFor, World } from '../harness/index.js';
import { AMAZON_S3, BACKBLAZE_B2, CLOUDFLARE_R2, type S3StandIn, startS3StandIn } from '../harness/s3-stand-in.js';
import { copiesOf, copyNow, setUpCopies, startS3 } from '../harness/storage-servers.js';
import { startLimitedWebdav, startRefusingProvider } from '../harness/storage-stand-ins.js';
import { wardkeepText } from '../support/wardkeep.js';

jest.setTimeout(300_000);

const FOLDER = 'Ana María/copies';
const OPENER = ['opening.md', 'wardkeep_open.py'];

const check = (node: GuardianNode, storage?: object) => node.post('/admin/v1/copies/check', { storage });
const survivalOf = (node: GuardianNode) => node.get('/admin/v1/survival');
const countedBy = async (node: GuardianNode) => (await copiesOf(node)).copies.map(({ name }) => name).sort();

describeWith(['rclone'], 'a node with the storage of a provider', () => {
  const servers: { stop(): Promise<void> }[] = [];
  let world: World;
  beforeAll(() => void (world = new World({ inProcess: true })));
  afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));
  afterAll(() => world.close());

  async function start<Server extends { stop(): Promise<void> }>(starting: Promise<Server>) {
    const server = await starting;
    const node = await world.makeNode();
    await node.start();
    servers.push(node, server);
    return { server, node };
  }

  /** Three more copies make at least one surplus, also around midnight. */
  async function rotate(node: GuardianNode): Promise<void> {
    for (let count = 0; count < 3; count++) await copyNow(node);
  }

  it.each([
    ['Backblaze B2', BACKBLAZE_B2, true],
    ['Amazon S3', AMAZON_S3, true],
    ['Amazon S3 and a key without rights to versions', { ...AMAZON_S3, mayDeleteVersions: false }, true],
    ['Cloudflare R2', CLOUDFLARE_R2, false],
  ])('leaves no version of a test file or a surplus copy with the habits of %s', async (_, habits, isSeen) => {
    const { server, node } = await start(startS3StandIn(habits));
    await setUpCopies(node, server.form(FOLDER));
    await rotate(node);
    const stored = server.stored(FOLDER).map(({ name }) => name);
    expect(stored.sort()).toEqual([...(await countedBy(node)), ...OPENER]);
    expect((await survivalOf(node)).trash).toEqual({ isSeen, hidden: [], undeleted: [] });
  });

  it('names the copies that its key could only hide, goes on copying, and deletes them once it may', async () => {
    const { server, node } = await start(startS3StandIn({ mayDeleteVersions: false }));
    const hidden = () => server.stored('').filter(({ name, isHidden }) => isHidden && name.endsWith('.wkshare'));
    await setUpCopies(node, server.form(''));
    await rotate(node);
    expect(hidden()).not.toEqual([]);
    expect((await survivalOf(node)).trash.undeleted.sort()).toEqual(
      hidden()
        .map(({ name }) => name)
        .sort(),
    );
    server.habits.mayDeleteVersions = true;
    await copyNow(node);
    expect(hidden()).toEqual([]);
    expect((await survivalOf(node)).trash).toEqual({ isSeen: true, hidden: [], undeleted: [] });
  });

  it('does not claim to see the trash if its key may not list versions', async () => {
    const { server, node } = await start(startS3StandIn({ mayListVersions: false }));
    await setUpCopies(node, server.form(FOLDER));
    await rotate(node);
    expect(await server.list(FOLDER)).toEqual([...(await countedBy(node)), ...OPENER]);
    expect((await survivalOf(node)).trash.isSeen).toBe(false);
  });

  it("does all its work with the guide's policy for Amazon, and ends its own killed uploads but no others", async () => {
    const guide = await readFile(join(ROOT, 'docs/operations/storage.md'), 'utf8');
    const { Statement } = JSON.parse(/```json\n(.*?)```/s.exec(guide)![1]!);
    const policy = Statement.flatMap(({ Action }: { Action: string[] }) => Action);
    const { server, node } = await start(startS3StandIn({ ...AMAZON_S3, keepsVersions: true, policy }));
    await setUpCopies(node, server.form(FOLDER));
    const own = `${FOLDER}/${(await countedBy(node))[0]!.replace(/^\d{4}/, '2021')}`;
    const others = [own.replace(/\.[0-9a-f]{8}/, '.00000000'), `${FOLDER}/film.mp4`];
    for (const path of [own, ...others]) server.unfinished.add(path);
    await rotate(node);
    expect([...server.unfinished]).toEqual(others);
    expect((await survivalOf(node)).trash).toEqual({ isSeen: true, hidden: [], undeleted: [] });
    server.habits.policy = policy.filter((action: string) => !action.includes('Multipart'));
    expect(await copyNow(node)).toMatch(/\.wkshare$/);
  });

  it('throws STORAGE_BUCKET_IN_ENDPOINT for an endpoint that includes the bucket', async () => {
    const { server, node } = await start(startS3StandIn(CLOUDFLARE_R2));
    const form = server.form(FOLDER);
    const wrong = { ...form, endpoint: `${form.endpoint}/${form.bucket}` };
    await expect(check(node, wrong)).rejects.toMatchObject({ code: 'STORAGE_BUCKET_IN_ENDPOINT' });
  });

  it("reports a WebDAV server's size limit as STORAGE_FILE_TOO_LARGE", async () => {
    const { server, node } = await start(startLimitedWebdav(1000));
    await expect(setUpCopies(node, server.form(FOLDER))).rejects.toThrow('no copy was made');
    expect((await copiesOf(node)).problem).toMatchObject({ code: 'STORAGE_FILE_TOO_LARGE' });
    expect((await survivalOf(node)).trash.isSeen).toBe(false);
  });

  const refusing = (reason: string, message: string) => ({ refusal: { code: 403, reason, message } });

  it.each([
    ['drive', 'STORAGE_GRANT_EXPIRED', 'an ended grant', { renewal: 400 }],
    ['drive', 'STORAGE_GRANT_EXPIRED', 'a revoked token', {}],
    ['dropbox', 'STORAGE_GRANT_EXPIRED', 'an ended grant', { renewal: 400 }],
    ['dropbox', 'STORAGE_BUSY', 'an outage', { renewal: 503 }],
    [
      'drive',
      'STORAGE_BUSY',
      'a rate limit',
      refusing('rateLimitExceeded', "Quota exceeded for quota metric 'Queries'"),
    ],
    ['drive', 'STORAGE_BUSY', 'a limit on downloads', refusing('downloadQuotaExceeded', 'Quota exceeded')],
    ['drive', 'STORAGE_FULL', 'a full account', refusing('storageQuotaExceeded', 'Storage quota has been exceeded')],
  ])('with a %s remote throws %s for %s', async (remote, code, _, habits) => {
    const { server, node } = await start(startRefusingProvider());
    Object.assign(server, habits);
    const [file, { PATH }] = [join(node.folder, 'node.json'), process.env];
    process.env.PATH = server.path;
    try {
      await node.stop();
      await writeFile(join(node.folder, 'rclone.conf'), server.config);
      const copies = { remote: `${remote}:wardkeep` };
      await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), copies }));
      await node.start();
      await expect(check(node)).rejects.toMatchObject({ code });
    } finally {
      await node.stop();
      process.env.PATH = PATH;
    }
  });

  describeWith(['weed'], 'SeaweedFS with versioning', () => {
    it('names a wrong endpoint, takes copies into a folder, and keeps no version of a surplus one', async () => {
      const { server, node } = await start(startS3({ isVersioned: true }));
      const form = server.form(FOLDER);
      const wrong = { ...form, endpoint: `${form.endpoint}/${form.bucket}` };
      await expect(check(node, wrong)).rejects.toMatchObject({ code: 'STORAGE_BUCKET_IN_ENDPOINT' });
      await setUpCopies(node, server.form(FOLDER));
      await rotate(node);
      expect(await server.listVersions(FOLDER)).toEqual([...(await countedBy(node)), ...OPENER]);
      expect((await survivalOf(node)).trash).toEqual({ isSeen: true, hidden: [], undeleted: [] });
    });
  });
});

describeWith(['rclone'], 'a reshare with storage that hides deleted files', () => {
  let federation: RunningFederation;
  let servers: S3StandIn[];
  /** Hidden in the first guardian's folder, but not hers. */
  let foreign: string;

  const oldOn = (at: number) =>
    servers[at]!.stored(FOLDER).flatMap(({ name }) => (name.includes('.keys1.') ? name : []));
  const deleteOld = (at: number, ...args: string[]) =>
    wardkeepText(['guardian', 'delete-old-files', '--dir', federation.nodes[at]!.folder, ...args]);

  beforeAll(async () => {
    const keys = [{}, { mayDeleteVersions: false }, { mayListVersions: false }];
    servers = await Promise.all(keys.map((habits) => startS3StandIn(habits)));
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    const { nodes } = federation;
    for (const [at, node] of nodes.entries()) await setUpCopies(node, servers[at]!.form(FOLDER));
    const [own = ''] = oldOn(0);
    foreign = own.replace(/\.[0-9a-f]{8}/, '.00000000');
    // What the rotation of an earlier release left, on more than one page of a listing.
    const rotated = ['2021', '2022', '2023', '2024'].map((year) => own.replace(/^\d{4}/, year));
    for (const name of [foreign, ...rotated]) {
      servers[0]!.put(FOLDER, name, Buffer.from('shares'));
      servers[0]!.hide(FOLDER, name);
    }
    await untilStage(nodes, await agreeAll(nodes, { reason: 'routine' }), 'done');
  }, 300_000);
  afterAll(async () => {
    await federation?.close();
    await Promise.all(servers.map((server) => server.stop()));
  });

  const untilNoneOn = (at: number) =>
    waitFor('the clean-up', async () => (await survivalOf(federation.nodes[at]!)).oldFiles === null, 180_000);

  describe('and a key that may', () => {
    it("delete versions leaves none of the old epoch, also of earlier releases, except another guardian's", async () => {
      await untilNoneOn(0);
      expect(oldOn(0)).toEqual([foreign]);
      expect((await deleteOld(0)).stdout).not.toContain('cannot see');
    });

    it('not delete versions goes on showing the files, and throws STORAGE_KEEPS_VERSIONS until it may', async () => {
      const node = federation.nodes[1]!;
      await waitFor('the offer', async () => (await survivalOf(node)).oldFiles.isOffered, 180_000);
      expect((await survivalOf(node)).oldFiles.remote.sort()).toEqual(oldOn(1).sort());
      expect((await deleteOld(1)).stdout).toContain(`${oldOn(1)[0]} (hidden version)`);
      expect((await deleteOld(1, '--yes')).stderr).toContain('STORAGE_KEEPS_VERSIONS');
      servers[1]!.habits.mayDeleteVersions = true;
      expect((await deleteOld(1, '--yes')).stdout).toContain('Deleted:');
      expect(oldOn(1)).toEqual([]);
    });

    it('not list versions says that it cannot see them', async () => {
      await untilNoneOn(2);
      expect(oldOn(2)).not.toEqual([]);
      expect((await deleteOld(2)).stdout).toContain("cannot see its storage's trash");
    });
  });
});
