// @tier ci
import { randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { openShareFile } from '@wardkeep/protocol/internal';
import { FakeClock } from '../../testing/fake-clock.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';
import { FederationService } from '../membership/federation.service.js';
import { ShareFileWriterService } from './share-file-writer.service.js';
import { ShareScheduleWorker } from './share-schedule.worker.js';

const PASSPHRASE = 'correct horse battery staple';
const HOUR = 3_600_000;

describe('when an operator creates share files', () => {
  let node: TestNode;
  let folder: string;
  const clock = new FakeClock(Date.UTC(2026, 0, 1));
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-shares-'));
    node = await startTestNode({ clock });
  });
  afterAll(async () => {
    await node.stop();
    await rm(folder, { recursive: true });
  });
  const console = (method: string, path: string, body?: unknown) =>
    node.call('console', method, `/admin/v1/share-file${path}`, body === undefined ? {} : { body });
  const schedule = (changes: object = {}) => ({
    schedule: { folder, everyHours: 24, keep: 2, passphrase: PASSPHRASE, ...changes },
  });
  const shareFiles = async () => (await readdir(folder)).filter((name) => name.includes('.wkshare'));
  const run = () => node.running.app.get(ShareScheduleWorker, { strict: false }).work();

  it('downloads a valid share file, and records when it was created', async () => {
    const nothing = { last: null, since: 0, schedule: null, problem: null };
    expect((await console('GET', '')).body).toMatchObject({ ...nothing, setup: { publicUrl: 'http://127.0.0.1:1' } });
    expect((await console('POST', '', { passphrase: 'short' })).body.code).toBe('BODY_INVALID');
    const answer = await console('POST', '', { passphrase: null });
    expect(answer.headers['content-disposition']).toContain('.wkshare');
    const text = answer.body as string;
    const chunks = (async function* () {
      yield await Promise.resolve(Buffer.from(text));
    })();
    const { header, rows } = await openShareFile(chunks, null);
    expect(header.place).toBeNull();
    let count = 0;
    for await (const row of rows) count += row.cells.length > 0 ? 1 : 0;
    expect(count).toBeGreaterThan(3);
    expect((await console('GET', '')).body.last).toEqual({ at: clock.now(), to: null, isOutdated: false });
  });

  it('throws FOLDER_UNUSABLE for a schedule whose folder is missing', async () => {
    const refused = await console('PUT', '/schedule', schedule({ folder: join(folder, 'none') }));
    expect([refused.status, refused.body.code]).toEqual([409, 'FOLDER_UNUSABLE']);
    expect((await console('GET', '')).body.schedule).toBeNull();
  });

  it('writes the first scheduled file at once and the next when due, and prunes old ones', async () => {
    const set = await console('PUT', '/schedule', schedule());
    expect(set.body).toMatchObject({ schedule: { folder, everyHours: 24, keep: 2 }, problem: null });
    expect(JSON.stringify(set.body)).not.toContain(PASSPHRASE);
    const torn = `.${(await shareFiles())[0]!}.999999999.${randomUUID()}`;
    await writeFile(join(folder, torn), 'of a process that was killed');
    const counts: number[] = [];
    for (const hours of [23, 1, 24, 24]) {
      clock.time += hours * HOUR;
      // A manual download does not postpone the scheduled file.
      await console('POST', '', { passphrase: null });
      await run();
      counts.push((await shareFiles()).filter((name) => name !== torn).length);
    }
    expect(counts).toEqual([1, 2, 2, 2]);
    const names = await shareFiles();
    expect(names).not.toContain(torn);
    expect(names.sort().map((name) => name.split('.').at(-2))).toEqual(['2026-01-03T00-00-00', '2026-01-04T00-00-00']);
    expect((await readFile(join(folder, names[0]!), 'latin1')).startsWith('age-encryption.org/v1')).toBe(true);
  });

  it.each([
    ['/opener', 'wardkeep_open.py'],
    ['/specification', 'opening.md'],
  ])('serves %s, and renews %s beside the scheduled files', async (route, name) => {
    const original = await readFile(new URL(`../../../../../docs/protocol/${name}`, import.meta.url), 'utf8');
    const { body, headers } = await console('GET', route);
    expect([body, headers['content-disposition']]).toEqual([original, `attachment; filename="${name}"`]);
    await writeFile(join(folder, name), 'of an earlier release');
    clock.time += 24 * HOUR;
    await run();
    expect(await readFile(join(folder, name), 'utf8')).toBe(original);
  });

  it('reports an opener that it cannot write, and does not repeat the share file', async () => {
    const opener = join(folder, 'wardkeep_open.py');
    await rm(opener);
    await mkdir(opener);
    const at = (clock.time += 24 * HOUR);
    await run();
    clock.time += HOUR;
    await run();
    const problem = expect.stringContaining('wardkeep_open.py could not');
    expect((await console('GET', '')).body).toMatchObject({ last: { at }, problem });
    await rm(opener, { recursive: true });
  });

  it('writes and prunes nothing on a superseded instance, and keeps a later generation’s files', async () => {
    const before = await shareFiles();
    const later = before[0]!.replace('generation1', 'generation2');
    await writeFile(join(folder, later), '');
    clock.time += 24 * HOUR;
    const federation = node.running.app.get(FederationService, { strict: false });
    const isSuperseded = jest.spyOn(federation, 'isSuperseded', 'get').mockReturnValue(true);
    await run();
    expect(await shareFiles()).toHaveLength(3);
    isSuperseded.mockRestore();
    await run();
    expect((await shareFiles()).filter((name) => !before.includes(name))).toContain(later);
    expect(await shareFiles()).toHaveLength(3);
    await rm(join(folder, later));
  });

  it.each([1, 2])('goes on after its clock was a year ahead, and keeps the %i files written last', async (keep) => {
    clock.time += HOUR;
    await console('PUT', '/schedule', schedule({ keep }));
    const start = clock.time;
    for (const days of [365, 1, 2]) {
      clock.time = start + days * 24 * HOUR;
      await run();
    }
    const named = (days: number) => new Date(start + days * 24 * HOUR).toISOString().slice(0, 19).replaceAll(':', '-');
    const times = (await shareFiles()).sort().map((name) => name.split('.').at(-2));
    expect(times).toEqual([1, 2].slice(-keep).map(named));
  });

  it('keeps a schedule off that was turned off during a run', async () => {
    clock.time += 24 * HOUR;
    const running = run();
    await console('PUT', '/schedule', { schedule: null });
    await running;
    expect((await console('GET', '')).body.schedule).toBeNull();
    clock.time += HOUR;
    expect((await console('PUT', '/schedule', schedule())).status).toBe(200);
  });

  it('reports a failed run until one succeeds', async () => {
    await rm(folder, { recursive: true });
    clock.time += 24 * HOUR;
    await run();
    expect((await console('GET', '')).body.problem).not.toBeNull();
    await mkdir(folder);
    await run();
    expect((await console('GET', '')).body.problem).toBeNull();
    await rm(folder, { recursive: true });
    clock.time += 24 * HOUR;
    await run();
    expect((await console('GET', '')).body.problem).toContain('no such file or folder');
    expect((await console('PUT', '/schedule', { schedule: null })).body).toMatchObject({
      schedule: null,
      problem: null,
    });
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-shares-'));
  });

  it('marks the last file outdated in a new epoch, and writes a scheduled one at once', async () => {
    await console('PUT', '/schedule', schedule());
    const writer = node.running.app.get(ShareFileWriterService, { strict: false });
    const epoch = jest.spyOn(writer, 'epoch').mockResolvedValue(2);
    expect((await console('GET', '')).body.last.isOutdated).toBe(true);
    clock.time += 1000;
    await run();
    expect(await shareFiles()).toHaveLength(2);
    epoch.mockRestore();
    expect((await console('GET', '')).body.last.isOutdated).toBe(false);
    for (const name of await shareFiles()) await rm(join(folder, name));
    await console('PUT', '/schedule', { schedule: null });
  });
});
