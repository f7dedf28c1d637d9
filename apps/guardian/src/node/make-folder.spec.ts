import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { makeFolder } from './make-folder.js';

describe('when a node’s folder is created', () => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-folder-'));
  });
  afterAll(() => rm(folder, { recursive: true }));

  it('creates missing parents with mode 0700 under concurrent calls', async () => {
    for (let round = 0; round < 20; round++) {
      const above = join(folder, `nodes-${round}`, 'here');
      const paths = Array.from({ length: 50 }, (_, index) => join(above, `guardian-${index % 25}`));
      await Promise.all(paths.map(makeFolder));
      expect((await stat(above)).mode & 0o777).toBe(0o700);
    }
  });

  it('fails if the path or one of its parents is a file', async () => {
    const file = join(folder, 'file');
    await writeFile(file, '');
    await expect(makeFolder(file)).rejects.toMatchObject({ code: 'EEXIST' });
    await expect(makeFolder(join(file, 'node'))).rejects.toMatchObject({ code: 'ENOTDIR' });
  });
});
