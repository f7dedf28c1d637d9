import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileStore } from './file-store.js';
import { findProcessStart } from './process-start.js';

let root = '';
beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'wardkeep-store-'));
});
afterEach(async () => {
  await rm(root, { recursive: true });
});

/** Writes the lock that a killed process leaves behind. */
async function leaveLock(pid: number | undefined, start: string): Promise<void> {
  await mkdir(join(root, 'state.lock'));
  await writeFile(join(root, 'state.lock', 'holder'), `${String(pid)} 0123456789abcdef ${start}\n`);
}

describe('when a state is kept in a folder', () => {
  it('reads what was saved last, in files that only the user can read', async () => {
    const folder = join(root, 'me', 'state');
    const store = await fileStore(folder);
    expect(await store.load()).toBeNull();
    await store.save('one');
    await store.save('two');
    expect(await store.load()).toBe('two');
    expect((await stat(folder)).mode & 0o777).toBe(0o700);
    for (const name of await readdir(folder)) expect((await stat(join(folder, name))).mode & 0o077).toBe(0);
    await store.release();
    expect(await readdir(folder)).toEqual(['state.json']);
  });

  it('keeps attachments across processes, in files that only the user can read', async () => {
    const [name, other] = ['a'.repeat(64), 'b'.repeat(64)];
    const first = await fileStore(root);
    await first.attachments!.save(name, Uint8Array.of(1, 2));
    await first.release();
    const { attachments } = await fileStore(root);
    expect([await attachments!.list(), await attachments!.load(other)]).toEqual([[name], null]);
    expect([...(await attachments!.load(name))!]).toEqual([1, 2]);
    expect((await stat(join(root, `attachment-${name}`))).mode & 0o077).toBe(0);
    await attachments!.remove(name);
    expect(await attachments!.list()).toEqual([]);
  });

  it('keeps the old state and removes the temporary file after an interrupted save', async () => {
    const first = await fileStore(root);
    await first.save('old');
    await first.release();
    await writeFile(join(root, 'state.json.0123456789abcdef.tmp'), 'half of the n');
    const second = await fileStore(root);
    expect(await second.load()).toBe('old');
    expect((await readdir(root)).filter((name) => name.endsWith('.tmp'))).toEqual([]);
  });
});

describe('when a folder cannot be made', () => {
  it('fails if a file is in the way', async () => {
    await writeFile(join(root, 'file'), '');
    await expect(fileStore(join(root, 'file'))).rejects.toMatchObject({ code: 'EEXIST' });
    await expect(fileStore(join(root, 'file', 'below', 'it'))).rejects.toMatchObject({ code: 'ENOTDIR' });
  });

  // Like an automounted folder, /proc exists but returns ENOENT for a mkdir inside it.
  it('fails where the recursive mkdir of Node would loop for ever', async () => {
    await expect(fileStore('/proc/wardkeep/state')).rejects.toMatchObject({ code: expect.stringMatching(/^E/) });
  });
});

describe('when several stores open one folder', () => {
  it('throws STATE_BUSY for the second until the first has released it', async () => {
    const first = await fileStore(root);
    await expect(fileStore(root)).rejects.toThrowCode('STATE_BUSY', 'InputError');
    await first.release();
    await first.release();
    await expect(fileStore(root)).resolves.toBeDefined();
  });

  it('gives the lock to exactly one of many concurrent callers', async () => {
    const tries = await Promise.allSettled(Array.from({ length: 8 }, () => fileStore(root)));
    expect(tries.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
  });

  it('throws STATE_BUSY while another process lives, and takes over once it was killed', async () => {
    const other = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    await once(other, 'spawn');
    await leaveLock(other.pid, (await findProcessStart(other.pid ?? 0)) ?? '');
    await expect(fileStore(root)).rejects.toThrowCode('STATE_BUSY');
    other.kill('SIGKILL');
    await once(other, 'exit');
    await expect(fileStore(root)).resolves.toBeDefined();
  });

  it('takes over a lock that an earlier process with the same id left', async () => {
    await leaveLock(process.pid, '');
    await expect(fileStore(root)).resolves.toBeDefined();
  });

  it('takes over a lock whose holder is dead and whose process id was reused', async () => {
    const other = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    await once(other, 'spawn');
    try {
      await leaveLock(other.pid, 'an-earlier-start');
      await expect(fileStore(root)).resolves.toBeDefined();
    } finally {
      other.kill('SIGKILL');
      await once(other, 'exit');
    }
  });

  it('takes over a lock without a holder file', async () => {
    await mkdir(join(root, 'state.lock'));
    await writeFile(join(root, 'state.lock', 'other'), '');
    await expect(fileStore(root)).resolves.toBeDefined();
  });
});

describe('when a save cannot be finished', () => {
  it('throws, and leaves no temporary file', async () => {
    const store = await fileStore(root);
    await store.save('old');
    // With a folder in place of the file, the write succeeds and the rename fails.
    await rm(join(root, 'state.json'));
    await mkdir(join(root, 'state.json', 'in-the-way'), { recursive: true });
    await expect(store.save('a secret')).rejects.toMatchObject({ code: 'EISDIR', syscall: 'rename' });
    expect((await readdir(root)).filter((name) => name.endsWith('.tmp'))).toEqual([]);
    await store.release();
  });
});
