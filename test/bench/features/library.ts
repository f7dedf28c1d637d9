import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileStore } from '@wardkeep/client/node';
import { outputOf } from '../../rust/cargo.js';
import type { Interface } from './features.js';
import type { Device } from './job.js';
import { LIBRARY_STEPS } from './library-steps.js';
import type { Scene } from './scene.js';

/** Returns the device's state folder, which the library and the command line share. */
export async function stateFolderOf({ federation }: Scene, { name, state }: Device): Promise<string> {
  const folder = federation.world.path(name);
  if (state === null || existsSync(folder)) return folder;
  const store = await fileStore(folder);
  await store.save(state);
  await store.release();
  return folder;
}

/** Each sample is a new process. Only “Start” counts the time to load. */
export const library: Interface = {
  steps: LIBRARY_STEPS,
  open: (scene) =>
    Promise.resolve({
      async ready(feature, job) {
        const input = JSON.stringify({ folder: await stateFolderOf(scene, job.device), feature, job });
        const script = join(import.meta.dirname, 'library-process.js');
        return async () => JSON.parse(await outputOf(process.execPath, [script], { input }));
      },
    }),
};
