// @tier ci
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  frozenExport,
  OWNERS,
  readFixture,
  RECORDED,
  rowsOf,
  runWardkeep,
  unpackNode,
} from './early-format/fixture.js';

let work = '';
beforeAll(() => {
  work = mkdtempSync(join(tmpdir(), 'wardkeep-early-'));
});
afterAll(() => rmSync(work, { recursive: true, force: true }));

const wardkeep = (...args: string[]) => runWardkeep(work, args);
const codeOf = async (...args: string[]): Promise<unknown> => (await wardkeep(...args)).json.code;
const read = (path: string): Buffer => readFileSync(join(work, path));

function write(path: string, content: string | Uint8Array): string {
  writeFileSync(join(work, path), content);
  return path;
}

/** The files of a folder with their bytes. The lock file and SQLite's side files count only when they hold data. */
function contentOf(folder: string): Record<string, string> {
  const files = readdirSync(folder).map((name) => [name, readFileSync(join(folder, name)).toString('base64')] as const);
  return Object.fromEntries(files.filter(([name, bytes]) => bytes !== '' && name !== 'guardian.db-shm'));
}

describe('nodes of the early format', () => {
  it('are exported, stopped or killed, and the exports open their backups', async () => {
    const [ada, bruno] = [unpackNode(1, join(work, 'ada')), unpackNode(2, join(work, 'bruno'))];
    const before = contentOf(ada);
    const passphrase = ['--passphrase-file', write('passphrase', 'the passphrase of the export\n')];
    const encrypted = (await wardkeep('guardian', 'backup', '--dir', ada, '--out', '.', ...passphrase)).json;
    expect(encrypted).toMatchObject({ encrypted: true, header: { format: 1001, guardian: 'Ada', backups: 8 } });
    expect(basename(encrypted.file)).toBe('development-federation-ada-epoch1-share1of3-early.wkshare');
    expect(encrypted.warnings).toEqual([expect.stringContaining('cannot be restored')]);
    expect(contentOf(ada)).toEqual(before);

    // Most of Bruno's backups are only in the write-ahead log.
    await wardkeep('guardian', 'backup', '--dir', bruno, '--out', 'bruno.wkshare', '--unencrypted');
    expect(rowsOf(read('bruno.wkshare'))).toEqual(rowsOf(frozenExport(2)));

    const recover = (shares: string[], identity: object, words: string, ...rest: string[]) =>
      wardkeep(
        ...['emergency', 'recover', '--share', ...shares, ...rest],
        ...['--identity-file', write('identity', JSON.stringify(identity)), '--memorable-file', write('words', words)],
      );
    const curly = 'Oma’s Boot – „Möwe“ , 1961.\n';
    const titled = await recover(
      [encrypted.file, 'bruno.wkshare'],
      OWNERS.titled,
      curly,
      '--out',
      'seed',
      ...passphrase,
    );
    expect(titled.json).toMatchObject({ ok: true, unopened: 1, faults: [] });
    expect([read('seed').toString(), read('seed.2').toString()]).toEqual(['second backup', 'first backup']);

    const shares = ['bruno.wkshare', write('chen.wkshare', frozenExport(3))];
    await recover(shares, OWNERS.testator, 'For the heirs: ٤٢ İstanbul.', '--out', 'will');
    expect(read('will').toString()).toBe('the will');
  }, 120_000);

  it('fail to start with DATABASE_EARLY_FORMAT, and stay unchanged', async () => {
    const folder = unpackNode(1, join(work, 'start'));
    const before = contentOf(folder);
    expect((await wardkeep('guardian', 'start', '--dir', folder)).json).toMatchObject({
      code: 'DATABASE_EARLY_FORMAT',
      message: expect.stringContaining('wardkeep guardian backup'),
    });
    expect(contentOf(folder)).toEqual(before);
  }, 60_000);

  it("are not exported with another node's root key", async () => {
    const folder = unpackNode(1, join(work, 'wrong-key'));
    write('wrong-key/root.key', readFixture('guardian-2/root.key'));
    expect(await codeOf('guardian', 'backup', '--dir', folder, '--out', 'none', '--unencrypted')).toBe(
      'KEY_FILE_INVALID',
    );
    expect(existsSync(join(work, 'none'))).toBe(false);
  }, 60_000);

  it('cannot be restored from their exports', async () => {
    const restore = ['guardian', 'restore', write('ada.wkshare', frozenExport(1)), '--unencrypted'];
    expect(await codeOf(...restore, '--dir', 'new', '--url', 'https://ada.example')).toBe('SHARE_FILE_EARLY_FORMAT');
    expect(existsSync(join(work, 'new'))).toBe(false);
  }, 60_000);

  it('are not overwritten by a restore, even when DATABASE_URL is forgotten', async () => {
    await wardkeep('guardian', 'init', '--dir', 'current', '--name', 'Dara', '--url', 'https://dara.example');
    await wardkeep('guardian', 'backup', '--dir', 'current', '--out', 'dara.wkshare', '--unencrypted');
    for (const [index, name] of [
      [1, 'Ada'],
      [3, 'Chen'],
    ] as const) {
      const folder = unpackNode(index, join(work, `over-${name}`));
      const before = contentOf(folder);
      const restore = ['guardian', 'restore', 'dara.wkshare', '--unencrypted', '--dir', folder, '--replace', name];
      expect(await codeOf(...restore)).toBe('DATABASE_EARLY_FORMAT');
      expect(contentOf(folder)).toEqual(before);
    }
  }, 120_000);

  it('are sent no console command while they run', async () => {
    const folder = unpackNode(1, join(work, 'running'));
    const requests: string[] = [];
    const node = createServer(({ method, url = '' }, response) => {
      requests.push(`${String(method)} ${url}`);
      response.end(JSON.stringify(RECORDED.responses[url]));
    });
    await once(node.listen(join(folder, 'node.sock')), 'listening');
    try {
      expect(await codeOf('invite', 'create', '--dir', folder)).toBe('NODE_EARLY_FORMAT');
      expect(requests).toEqual(['GET /admin/v1/card']);
    } finally {
      await once(node.close(), 'close');
    }
  }, 60_000);
});

describe('a state folder of the early format', () => {
  it('is rejected with STATE_EARLY_FORMAT and stays unchanged', async () => {
    mkdirSync(join(work, 'device'), { mode: 0o700 });
    write('device/state.json', readFixture('device-state.json.gz'));
    const before = contentOf(join(work, 'device'));
    expect(await codeOf('check-up', '--state', 'device')).toBe('STATE_EARLY_FORMAT');
    expect(contentOf(join(work, 'device'))).toEqual(before);
  }, 60_000);
});
