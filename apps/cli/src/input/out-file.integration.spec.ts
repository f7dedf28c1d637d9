import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { execFileSync } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireFreeName, writeNewFile } from './out-file.js';

let folder = '';
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-out-'));
});
afterEach(() => rm(folder, { recursive: true }));

describe('when a secret is written', () => {
  it('creates a file with mode 0600, and leaves no temporary file', async () => {
    const path = join(folder, 'seed');
    await requireFreeName(path);
    await writeNewFile(path, Buffer.from('secret'));
    expect(await readFile(path, 'utf8')).toBe('secret');
    expect((await stat(path)).mode & 0o777).toBe(0o600);
    expect(await readdir(folder)).toEqual(['seed']);
  });

  it('throws FILE_EXISTS and leaves an existing file unchanged', async () => {
    const path = join(folder, 'seed');
    await writeFile(path, 'old');
    await expect(requireFreeName(path)).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    await expect(writeNewFile(path, Buffer.from('new'))).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    expect(await readFile(path, 'utf8')).toBe('old');
    expect(await readdir(folder)).toEqual(['seed']);
  });

  it('throws FILE_EXISTS for a dangling symlink', async () => {
    const path = join(folder, 'link');
    await symlink(join(folder, 'elsewhere'), path);
    await expect(requireFreeName(path)).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    await expect(writeNewFile(path, Buffer.from('new'))).rejects.toMatchObject({ code: 'FILE_EXISTS' });
  });

  it('writes to an existing pipe in place, and keeps its mode', async () => {
    const path = join(folder, 'pipe');
    execFileSync('mkfifo', ['--mode=666', path]);
    const before = await stat(path);
    const [received] = await Promise.all([readFile(path, 'utf8'), writeNewFile(path, Buffer.from('card'))]);
    expect(received).toBe('card');
    const { ino, mode } = await stat(path);
    expect([ino, mode]).toEqual([before.ino, before.mode]);
    expect(await readdir(folder)).toEqual(['pipe']);
  });

  it('throws FILE_UNREADABLE without the folder', async () => {
    await expect(writeNewFile(join(folder, 'none', 'seed'), Buffer.from('x'))).rejects.toMatchObject({
      code: 'FILE_UNREADABLE',
    });
  });
});
