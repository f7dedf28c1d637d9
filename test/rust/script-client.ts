/** Runs a test script on the crate's engine, with the crate's primitives. */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EmbeddedClient } from '../portable/embedded-client.js';
import { BRIDGE, type Program } from '../portable/programs.js';
import { buildOneCall } from './cargo.js';

export type ScriptClient = Pick<EmbeddedClient, 'callPlain' | 'close'>;

/** Takes a program for QuickJS, whose example bridge the crate replaces. Each call starts a new process. */
export async function startInCrate({ code }: Program): Promise<ScriptClient> {
  const run = await buildOneCall('debug');
  const script = code.toString().replace(readFileSync(BRIDGE, 'utf8'), '');
  const folder = mkdtempSync(join(tmpdir(), 'wardkeep-crate-'));
  return {
    callPlain: async (name, ...args) => (await run({ folder, name, args, script })).result,
    close: () => rmSync(folder, { recursive: true }),
  };
}
