import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { writeNewFile } from './atomic-file.js';

async function* bytes(beforeEnd: () => Promise<unknown> = () => Promise.resolve()): AsyncGenerator<Uint8Array> {
  yield new Uint8Array(9);
  await beforeEnd();
}

describe('when a new file is written after interrupted attempts', () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'wardkeep-new-file-'));
  });
  afterEach(() => rm(folder, { recursive: true }));

  const leaveTemporaryFile = async (name: string, pid: number | undefined): Promise<string> => {
    const torn = `.${name}.${String(pid)}.${randomUUID()}`;
    await writeFile(join(folder, torn), 'part of a key');
    return torn;
  };

  it('removes dead processes’ temporary files for that path, and keeps all others', async () => {
    const { pid: ended } = spawnSync(process.execPath, ['--version']);
    await leaveTemporaryFile('share', ended);
    // A restarted container's process has the same pid.
    await leaveTemporaryFile('share', process.pid);
    const kept = [
      await leaveTemporaryFile('share', process.ppid),
      await leaveTemporaryFile('share.old', ended),
      await leaveTemporaryFile('other', ended),
    ];
    await writeNewFile(join(folder, 'share'), bytes());
    expect((await readdir(folder)).sort()).toEqual([...kept, 'share'].sort());
  });

  it('throws FILE_EXISTS for the slower of two concurrent writers, and leaves no temporary file', async () => {
    const path = join(folder, 'share');
    const slower = writeNewFile(
      path,
      bytes(() => writeNewFile(path, bytes())),
    );
    await expect(slower).rejects.toMatchObject({ code: 'FILE_EXISTS' });
    expect(await readdir(folder)).toEqual(['share']);
  });
});
