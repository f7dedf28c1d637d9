// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { fileStore } from '@wardkeep/client/node';
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SecretFiles } from '../../../apps/cli/dist/release/secret-files.js';
import { SmallDisk } from '../../faults/small-disk.js';
import { describeWithSmallDisk } from '../../support/prerequisites.js';
import { waitFor } from '../harness/index.js';
import { GUARDIAN, kill, runGuardian, startGuardian } from '../support/interrupted/guardian-command.js';
import { WARDKEEP, wardkeep } from '../support/wardkeep.js';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-machine-'));
});
afterEach(() => rm(folder, { recursive: true, force: true }));

describeWithSmallDisk("when the client's disk is full", () => {
  let disk: SmallDisk;
  beforeEach(() => {
    disk = SmallDisk.mount(2);
  });
  afterEach(() => disk.unmount());

  it('throws DISK_FULL when reserving the output file, and leaves no file', async () => {
    disk.fill(128 * 1024);
    await expect(SecretFiles.reserve(join(disk.folder, 'seed'), 64)).rejects.toMatchObject({ code: 'DISK_FULL' });
    expect(await readdir(disk.folder)).toEqual(['ballast']);
  });

  it('writes secrets into the reserved space, even if the disk has filled up since', async () => {
    const places = await SecretFiles.reserve(join(disk.folder, 'seed'), 64);
    disk.fill();
    const names = await places.write([Buffer.alloc(1000, 1), Buffer.alloc(1000, 2)], ['one', 'two']);
    expect(await Promise.all(names.map(async (name) => (await readFile(name)).length))).toEqual([1000, 1000]);
  });

  it('throws DISK_FULL for secrets larger than the reserved space, and leaves no partial file', async () => {
    const places = await SecretFiles.reserve(join(disk.folder, 'seed'), 64);
    disk.fill();
    const written = places.write([Buffer.alloc(1000, 1), Buffer.alloc(1024 * 1024, 2)], ['one', 'two']);
    await expect(written).rejects.toMatchObject({ code: 'DISK_FULL' });
    expect(await readdir(disk.folder)).toEqual(['ballast']);
  });

  it('keeps the old device state when saving fails, and leaves no partial file', async () => {
    const store = await fileStore(join(disk.folder, 'state'));
    await store.save('old');
    disk.fill(64 * 1024);
    await expect(store.save('s'.repeat(1024 * 1024))).rejects.toMatchObject({ code: 'ENOSPC' });
    expect(await store.load()).toBe('old');
    await store.release();
    expect(await readdir(join(disk.folder, 'state'))).toEqual(['state.json']);
  });
});

describe('when a listener cannot be bound', () => {
  it('throws ADDRESS_UNAVAILABLE for an address that the machine does not have', async () => {
    const dir = join(folder, 'node');
    const hosts = ['--public-host', '192.0.2.1', '--behind-proxy', '--public-port', '0'];
    await runGuardian(['init', '--dir', dir, '--name', 'A', '--url', 'https://guardian.example', ...hosts]);
    expect((await runGuardian(['start', '--dir', dir])).json.code).toBe('ADDRESS_UNAVAILABLE');
  });
});

describe('when standard output is a closed pipe (EPIPE)', () => {
  it('keeps a node running, and reports LOG_LOST once', async () => {
    const dir = join(folder, 'node');
    await runGuardian(['init', '--dir', dir, '--name', 'A', '--url', 'http://127.0.0.1:1']);
    const node = await startGuardian(dir);
    try {
      let said = '';
      node.child.stderr?.on('data', (chunk: Buffer) => (said += chunk.toString()));
      node.child.stdout?.destroy();
      for (let asked = 0; asked < 5; asked++) {
        expect((await fetch(`http://127.0.0.1:${String(node.ports.public)}/none`)).status).toBe(404);
        node.child.kill('SIGHUP');
      }
      await waitFor('the node to say it', () => said.includes('LOG_LOST'));
      expect(
        said
          .trim()
          .split('\n')
          .map((line) => JSON.parse(line) as unknown),
      ).toEqual([{ code: 'LOG_LOST', message: expect.stringContaining('EPIPE') }]);
      expect(node.child.exitCode).toBeNull();
    } finally {
      await kill(node.child);
    }
  });

  it('ends a command without an error message', async () => {
    const command = `"${process.execPath}" "${WARDKEEP}" --help | :`;
    const stderr = await new Promise<string>((resolve) => {
      execFile('sh', ['-c', command], (_, __, text) => resolve(text));
    });
    expect(stderr).toBe('');
  });
});

const describeWithFullDevice = process.platform === 'linux' ? describe : describe.skip;
describeWithFullDevice('when standard output is on a full disk', () => {
  it.each([
    ['wardkeep', `"${WARDKEEP}" --help`, /^wardkeep: cannot write output: the disk is full: .*\n$/],
    ['wardkeep-guardian', `"${GUARDIAN}" --help`, /^{"code":"DISK_FULL","message":"output cannot be written: .*"}\n$/],
  ])('fails with one line: %s', async (_, command, said) => {
    const [error, stderr] = await new Promise<[unknown, string]>((resolve) => {
      execFile('sh', ['-c', `"${process.execPath}" ${command} > /dev/full`], (error, _out, text) =>
        resolve([error, text]),
      );
    });
    expect(error).toMatchObject({ code: 1 });
    expect(stderr).toMatch(said);
  });
});

describe('when a command is given an unusable path', () => {
  it.each([
    ['does not exist', 'none', 'no such file'],
    ['is a folder', '.', 'the path is a folder'],
  ])('throws FILE_UNREADABLE with the reason when the file %s', async (_, name, words) => {
    const password = ['--password-file', join(folder, name)];
    const { code, json } = await wardkeep(['operator', 'add', 'ann', '--role', 'admin', '--dir', folder, ...password]);
    expect([code, json.code]).toEqual([2, 'FILE_UNREADABLE']);
    expect(json.message).toContain(words);
  });

  it.each(['/dev/zero', '- < /dev/zero'])('throws FILE_INVALID for endless input: %s', async (name) => {
    const args = `operator add ann --role admin --dir "${folder}" --json --password-file ${name}`;
    const said = await new Promise<string>((resolve) => {
      execFile('sh', ['-c', `"${process.execPath}" "${WARDKEEP}" ${args}`], (_, stdout) => resolve(stdout));
    });
    expect(JSON.parse(said)).toMatchObject({ code: 'FILE_INVALID' });
  });

  it("throws USAGE when the node's socket path would be too long", async () => {
    const { json } = await wardkeep(['guardian', 'status', '--dir', join(folder, 'x'.repeat(107))]);
    expect(json.code).toBe('USAGE');
  });
});
