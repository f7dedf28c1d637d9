// @tier full
import { isPostgresTested, type PostgresServer, startPostgres } from '@wardkeep/testing/postgres';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { SmallDisk } from '../../faults/small-disk.js';
import { describeWithSmallDisk } from '../../support/prerequisites.js';
import {
  kill,
  runGuardian,
  spawnGuardian,
  startGuardian,
  type Started,
} from '../support/interrupted/guardian-command.js';

const PASSWORD = 'topsecret';
let folder: string;
let server: PostgresServer | null = null;
const createDatabase = (name: string): Promise<string> => server!.createDatabase(name);
const running: Started[] = [];

beforeAll(async () => {
  if (isPostgresTested()) server = await startPostgres();
});
afterAll(() => server?.stop());
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-interrupted-'));
});
afterEach(async () => {
  for (const { child } of running.splice(0)) await kill(child);
  await rm(folder, { recursive: true, force: true });
});

const dir = (): string => join(folder, 'node');
const initArgs = (...more: readonly string[]): string[] => {
  const named = ['--name', 'A', '--url', 'http://127.0.0.1:1'].filter((option) => !more.includes(option));
  return ['init', '--dir', dir(), ...(more.includes('--name') || more.includes('--url') ? [] : named), ...more];
};
const start = async (environment?: Readonly<Record<string, string>>): Promise<Started> => {
  const node = await startGuardian(dir(), environment);
  running.push(node);
  return node;
};
const startFailure = async (environment?: Readonly<Record<string, string>>): Promise<string> =>
  (await runGuardian(['start', '--dir', dir(), '--admin-port', '0', '--public-port', '0'], environment)).json.code;

describe('when init gets invalid options', () => {
  it.each([
    ['DATABASE_UNAVAILABLE', [], { DATABASE_URL: `postgresql://u:${PASSWORD}@127.0.0.1:1/none` }],
    ['DATABASE_URL_INVALID', [], { DATABASE_URL: `postgresql://u:p@${PASSWORD}/word@127.0.0.1/none` }],
    ['DATABASE_URL_INVALID', [], { DATABASE_URL: `mysql://u:${PASSWORD}@127.0.0.1/none` }],
    ['DATABASE_URL_INVALID', [], { DATABASE_URL: `postgresql://u:${PASSWORD}@127.0.0.1/none?schema=other` }],
    ['CONFIG_INVALID', ['--name', 'A\u202eB', '--url', 'http://127.0.0.1:1'], {}],
    ['CONFIG_INVALID', ['--name', 'A', '--url', `http://u:${PASSWORD}@127.0.0.1:1`], {}],
    ['CONFIG_INVALID', ['--name', 'A', '--url', 'nonsense'], {}],
    ['PATH_INVALID', ['--tls-cert', '/none', '--tls-key', '/none'], {}],
    ['TLS_INVALID', ['--tls-cert', '/etc/hostname', '--tls-key', '/etc/hostname'], {}],
  ])('throws %s, creates nothing, and succeeds when repeated with valid options', async (code, more, environment) => {
    const { code: exitCode, json, said } = await runGuardian(initArgs(...more), environment);
    expect([exitCode, json.code]).toEqual([1, code]);
    expect(said).not.toContain(PASSWORD);
    expect(existsSync(dir())).toBe(false);
    expect((await runGuardian(initArgs())).json).toMatchObject({ setupCode: expect.any(String) });
  });

  it('throws USAGE for a certificate without its key, and for a key without certificate', async () => {
    for (const option of ['--tls-cert', '--tls-key']) {
      expect((await runGuardian(initArgs(option, '/etc/hostname'))).json.code).toBe('USAGE');
    }
  });

  it('throws USAGE for an empty port instead of choosing a random one', async () => {
    expect((await runGuardian(initArgs('--public-port', ''))).json.code).toBe('USAGE');
  });

  it('throws PATH_INVALID when the socket path would be too long', async () => {
    const long = join(folder, 'x'.repeat(107));
    const { json } = await runGuardian(['init', '--dir', long, '--name', 'A', '--url', 'http://127.0.0.1:1']);
    expect(json.code).toBe('PATH_INVALID');
    expect(await readdir(folder)).toEqual([]);
  });

  it.each([
    ['the path is a file', () => join(folder, 'file')],
    ['a parent of the path is a file', () => join(folder, 'file', 'node')],
    // Elsewhere nobody can make it, but for another reason.
    ...(process.platform === 'linux' ? ([['the parent folder is /proc', () => '/proc/wardkeep']] as const) : []),
  ])('throws PATH_INVALID where %s', async (_, path) => {
    await writeFile(join(folder, 'file'), '');
    const { json } = await runGuardian(['init', '--dir', path(), '--name', 'A', '--url', 'http://127.0.0.1:1']);
    expect(json.code).toBe('PATH_INVALID');
  });

  it('never replaces the root key of an existing node', async () => {
    await runGuardian(initArgs());
    const key = readFileSync(join(dir(), 'root.key'));
    await writeFile(join(folder, 'other.key'), Buffer.alloc(32, 7), { mode: 0o600 });
    const { json } = await runGuardian(initArgs('--root-key', join(folder, 'other.key')));
    expect(json.code).toBe('ALREADY_INITIALISED');
    expect(readFileSync(join(dir(), 'root.key'))).toEqual(key);
    await start();
  });
});

describe('when an init is killed', () => {
  it('can be repeated, at whatever moment it was killed', async () => {
    for (const after of [150, 250, 350, 450, 550, 650]) {
      const child = spawnGuardian(initArgs());
      await sleep(after);
      await kill(child);
      if (existsSync(join(dir(), 'node.json'))) break;
      // Before its key exists, the folder is still empty, and a start would create a node.
      if (existsSync(join(dir(), 'root.key'))) expect(await startFailure()).toBe('NOT_INITIALISED');
    }
    const isMade = existsSync(join(dir(), 'node.json'));
    const { code, json } = await runGuardian(initArgs());
    expect(isMade ? json.code : code).toBe(isMade ? 'ALREADY_INITIALISED' : 0);
    await start();
    expect((await readdir(dir())).filter((name) => name.startsWith('.'))).toEqual([]);
  });
});

describeWithSmallDisk('when init runs on a full disk', () => {
  it('throws DISK_FULL, and succeeds once space is freed', async () => {
    const disk = SmallDisk.mount(8);
    try {
      const args = ['init', '--dir', join(disk.folder, 'node'), '--name', 'A', '--url', 'http://127.0.0.1:1'];
      disk.fill(64 * 1024);
      expect((await runGuardian(args)).json).toMatchObject({ code: 'DISK_FULL' });
      const early = await runGuardian(['start', '--dir', join(disk.folder, 'node')]);
      expect(early.json).toMatchObject({
        code: 'NOT_INITIALISED',
        message: expect.stringContaining('same init again'),
      });
      disk.clear();
      expect((await runGuardian(args)).json).toMatchObject({ setupCode: expect.any(String) });
      running.push(await startGuardian(join(disk.folder, 'node')));
    } finally {
      for (const { child } of running.splice(0)) await kill(child);
      disk.unmount();
    }
  });
});

describe('when a migration is killed', () => {
  it.each(isPostgresTested() ? (['sqlite', 'postgresql'] as const) : (['sqlite'] as const))(
    'completes on the next run on %s',
    async (engine) => {
      const environment: Record<string, string> =
        engine === 'postgresql' ? { DATABASE_URL: await createDatabase('killed') } : {};
      await runGuardian(initArgs(), environment);
      const empty: Record<string, string> =
        engine === 'postgresql' ? { DATABASE_URL: await createDatabase('killed_again') } : {};
      for (const after of [200, 260, 320, 380, 440, 500]) {
        if (engine === 'sqlite') {
          for (const name of ['', '-wal', '-shm', '-journal'])
            await rm(join(dir(), `guardian.db${name}`), { force: true });
        }
        const child = spawnGuardian(['migrate', '--dir', dir()], empty);
        await sleep(after);
        await kill(child);
      }
      for (let tried = 0; tried < 2; tried++) {
        const child = spawnGuardian(['migrate', '--dir', dir()], empty);
        const code = await new Promise((resolve) => child.once('close', resolve));
        expect(code).toBe(0);
      }
    },
  );
});

describe('when start uses a different database than init', () => {
  (isPostgresTested() ? it : it.skip)(
    'throws DATABASE_DIFFERS when DATABASE_URL was set for only one of init and start',
    async () => {
      const DATABASE_URL = await createDatabase('named');
      await runGuardian(initArgs(), { DATABASE_URL });
      expect(await startFailure()).toBe('DATABASE_DIFFERS');
      expect(await readdir(dir())).not.toContain('guardian.db');
      await start({ DATABASE_URL });
      await rm(dir(), { recursive: true });
      await runGuardian(initArgs());
      expect(await startFailure({ DATABASE_URL })).toBe('DATABASE_DIFFERS');
    },
  );

  it('throws KEYS_MISSING when the database is missing, and does not create one', async () => {
    await runGuardian(initArgs());
    for (const name of ['', '-wal', '-shm']) await rm(join(dir(), `guardian.db${name}`), { force: true });
    expect(await startFailure()).toBe('KEYS_MISSING');
    expect(await readdir(dir())).not.toContain('guardian.db');
  });
});
