import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#scripts/processes.mjs';
import type { NodePlan } from './guardian-node.js';

const load = (path: string) => import(pathToFileURL(join(ROOT, 'apps/guardian/dist', path)).href);

/** A node that runs in the test's process. */
export interface InProcessNode {
  stop(): Promise<void>;
}

/**
 * Starts a node in this process, with real listeners, console socket and database. Its code is already loaded and optimised, so it
 * costs a fraction of a process. It cannot be crashed, paused or cut off.
 *
 * @param clockShiftMs - how far its clock is ahead now
 */
export async function startInProcess(plan: NodePlan, clockShiftMs: () => number): Promise<InProcessNode> {
  await import('reflect-metadata');
  const { startNode } = await load('node/start-node.js');
  const { loadConfig } = await load('platform/config/node-config.js');
  const { createLog } = await load('platform/logging/logger.js');
  const { folder, databaseUrl, publicPort, logFile } = plan;
  const config = await loadConfig({ folder, databaseUrl, publicPort, portalApp: process.env.WARDKEEP_PORTAL_APP });
  let isStopped = false;
  const sink = new Writable({
    write(line: Buffer, _, done) {
      // The log's folder is removed once the node has stopped.
      if (!isStopped) appendFileSync(logFile, line, { mode: 0o600 });
      done();
    },
  });
  const clock = { now: () => Date.now() + clockShiftMs() };
  const node = await startNode(config, { clock, log: createLog(config.file.logLevel, sink) });
  return {
    async stop() {
      await node.stop();
      isStopped = true;
    },
  };
}
