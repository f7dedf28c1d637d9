/** Runs the nodes from the compiler's output, whose source maps lead to the TypeScript. */
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import type { DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';
import type { DevNode } from '@wardkeep/cli/dist/trial/dev-node.js';
import { say } from '../run-playground.js';

/** Not Node's default port, which `test:debug` uses. */
export const DEBUGGER_ADDRESS = '127.0.0.1:9230';
const PROGRAM = ['--enable-source-maps', join(ROOT, 'apps/guardian/dist/main.js')];
/** A node does not exit while a debugger holds it. Killing a node loses nothing that it has acknowledged. */
const KILL_AFTER_MS = 5000;
/** Log entries below `error`, and the inspector's greeting at each start. */
const ROUTINE = /^(\{"level":(?!"error"|"fatal")|Debugger listening|For help, see)/;

/** Also prints the nodes' errors and their `console` output. */
export function runUnbundled({ nodes, first }: DevFederation): void {
  for (const node of nodes) {
    const print = (line: string): void => {
      if (!ROUTINE.test(line)) say(`${node.plan.name}: ${line}`);
    };
    const nodeArgs = node === first ? [`--inspect=${DEBUGGER_ADDRESS}`, ...PROGRAM] : PROGRAM;
    node.launch = { nodeArgs, onLog: print, onErrorLine: print };
  }
}

/** @returns a function that restarts the nodes on their folders. A node that the playground's button switched off stays off. */
export function nodeRestarter({ nodes }: DevFederation): () => Promise<void> {
  let failed: DevNode[] = [];
  return async () => {
    const wanted = nodes.filter((node) => node.isUp || failed.includes(node));
    say('restarting the guardians …');
    await Promise.all(wanted.map((node) => node.stop(KILL_AFTER_MS)));
    const starts = await Promise.allSettled(wanted.map((node) => node.start()));
    failed = wanted.filter((node) => !node.isUp);
    const failure = starts.find((start) => start.status === 'rejected');
    if (failure !== undefined) throw failure.reason;
    say('the guardians have restarted with their data');
  };
}
