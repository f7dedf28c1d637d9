import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NewFiles, writeNewFile } from './out-file.js';

/** Fails as FAT and network shares do; everything else happens on the real disk. */
beforeAll(() => {
  jest.spyOn(files, 'link').mockRejectedValue(Object.assign(new Error('operation not permitted'), { code: 'EPERM' }));
  syncBuiltinESMExports();
});
afterAll(() => {
  jest.restoreAllMocks();
  syncBuiltinESMExports();
});

let folder = '';
beforeEach(async () => {
  folder = await files.mkdtemp(join(tmpdir(), 'wardkeep-links-'));
});
afterEach(() => files.rm(folder, { recursive: true }));

describe('when a secret is written to a disk without hard links', () => {
  it('creates a file with mode 0600, and leaves no temporary file', async () => {
    const path = join(folder, 'seed');
    await writeNewFile(path, Buffer.from('secret'));
    expect(await files.readFile(path, 'utf8')).toBe('secret');
    expect((await files.stat(path)).mode & 0o777).toBe(0o600);
    expect(await files.readdir(folder)).toEqual(['seed']);
  });

  it('throws FILE_EXISTS if a name was taken meanwhile, and writes none of the files', async () => {
    const written = new NewFiles();
    await written.add(join(folder, 'one'), Buffer.from('1'));
    await written.add(join(folder, 'two'), Buffer.from('2'));
    await files.writeFile(join(folder, 'two'), 'old');
    await expect(written.commit()).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    await written.discard();
    expect(await files.readdir(folder)).toEqual(['two']);
    expect(await files.readFile(join(folder, 'two'), 'utf8')).toBe('old');
  });
});
