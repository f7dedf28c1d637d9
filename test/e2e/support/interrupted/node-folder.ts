import 'reflect-metadata';
import { backUpNode } from '@wardkeep/guardian/dist/node/back-up-node.js';
import { initNode } from '@wardkeep/guardian/dist/node/init-node.js';
import { loadConfig } from '@wardkeep/guardian/dist/platform/config/node-config.js';

/* `init` and `backup` without a process, for tests that only prepare or inspect a folder with them. */

/** @param file - members of `node.json` that differ from the defaults */
export async function makeNodeFolder(folder: string, file: object = {}): Promise<void> {
  const listener = { host: '127.0.0.1', port: 0 };
  const defaults = { name: 'A', publicUrl: 'http://127.0.0.1:1', public: listener, admin: listener };
  await initNode({ folder, file: { ...defaults, ...file } });
}

/** Writes an unencrypted share file of a node that is not running. */
export async function backUp(folder: string, out: string): ReturnType<typeof backUpNode> {
  return backUpNode(await loadConfig({ folder }), out, null);
}
