import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { FolderLock } from './folder-lock.js';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-lock-'));
});
afterAll(() => rm(folder, { recursive: true }));

describe('FolderLock', () => {
  it('has one holder at a time, and is free immediately after release', async () => {
    for (let times = 0; times < 3; times++) {
      const lock = FolderLock.tryAcquire(folder);
      expect(lock).not.toBeNull();
      expect(FolderLock.tryAcquire(folder)).toBeNull();
      lock?.release();
    }
    expect((await stat(join(folder, 'node.lock'))).mode & 0o777).toBe(0o600);
  });

  it('rethrows errors other than a held lock', () => {
    expect(() => FolderLock.tryAcquire(join(folder, 'missing'))).toThrow('unable to open database file');
  });
});
