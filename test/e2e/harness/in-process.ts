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

/** Conditions that a test changes while the node runs. */
interface Faults {
  readonly clockShiftMs: () => number;
  readonly isCutOffFrom: (port: string) => boolean;
}

/**
 * Starts a node in this process, with real listeners, console socket and database. Its code is already loaded and optimised, so it
 * costs a fraction of a process. It cannot be crashed or paused.
 */
export async function startInProcess(plan: NodePlan, { clockShiftMs, isCutOffFrom }: Faults): Promise<InProcessNode> {
  await import('reflect-metadata');
  const { startNode } = await load('node/start-node.js');
  const { loadConfig } = await load('platform/config/node-config.js');
  const { createLog } = await load('platform/logging/logger.js');
  const { NodeSeal } = await load('platform/keystore/index.js');
  const { PeerTransport, PeerUnreachableError } = await load('modules/peers/transport.js');
  const { folder, databaseUrl, publicPort, logFile } = plan;
  const portalApp = process.env.WARDKEEP_PORTAL_APP;
  const config = await loadConfig({ folder, databaseUrl, publicPort, portalApp });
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
  // A sealed node has no transport.
  if (!node.app.get(NodeSeal, { strict: false }).isSealed) {
    const transport = node.app.get(PeerTransport, { strict: false });
    const send = transport.send.bind(transport);
    transport.send = async (request: { readonly url: string }) => {
      if (isCutOffFrom(new URL(request.url).port))
        throw new PeerUnreachableError('CONNECTION_FAILED', 'cut off by a test');
      return send(request);
    };
  }
  return {
    async stop() {
      await node.stop();
      isStopped = true;
    },
  };
}
