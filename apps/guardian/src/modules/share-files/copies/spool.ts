// rclone gets a finished file: from a pipe it would upload whatever had arrived when the writer failed.
import { randomUUID } from 'node:crypto';
import { statfs, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { NodeConfig } from '../../../platform/config/node-config.js';
import { removePartialFilesOf } from '../../../platform/files/atomic-file.js';
import { withTemporary } from '../../../platform/files/temporary-files.js';
import { copiesProblem } from './copies-problems.js';

const NAME = 'copy';
const MEASURE_EVERY_BYTES = 4 * 1024 * 1024;
type Pieces = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** Stops before the node would have to reject new work. */
async function* aboveFloor({ folder, file }: NodeConfig, pieces: Pieces): AsyncGenerator<Uint8Array> {
  let allowed = 0;
  for await (const piece of pieces) {
    if (allowed < piece.length) {
      const { bavail, bsize } = await statfs(folder);
      if (bavail * bsize - MEASURE_EVERY_BYTES < file.freeBytesFloor)
        throw copiesProblem('COPY_NOT_WRITTEN', 'the disk of the node has no room for a copy');
      allowed = MEASURE_EVERY_BYTES;
    }
    allowed -= piece.length;
    yield piece;
  }
}

/** Writes a file to the data folder, and removes it after `use`. */
export async function withSpooled<T>(
  config: NodeConfig,
  pieces: Pieces,
  signal: AbortSignal,
  use: (path: string) => Promise<T>,
): Promise<T> {
  await removePartialFilesOf(config.folder, (name) => name === NAME);
  const path = join(config.folder, `.${NAME}.${process.pid}.${randomUUID()}`);
  return withTemporary(path, async () => {
    await writeFile(path, aboveFloor(config, pieces), { flag: 'wx', mode: 0o600, signal });
    return use(path);
  });
}
