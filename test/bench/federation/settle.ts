import { setTimeout as sleep } from 'node:timers/promises';
import { canReadCpuTime, cpuTimeOf } from '../frame/cpu-time.js';
import type { BenchFederation } from './bench-federation.js';

const WINDOW_MS = 5000;
/** Fifty idle nodes stay below this. */
const QUIET_CORES = 0.7;
const MAX_WAIT_MS = 180_000;

/** Waits until the nodes have pushed and relayed the statements of the previous step, which takes longer with more peers. */
export async function settle({ nodes, isCrowded }: BenchFederation): Promise<void> {
  if (!isCrowded) return sleep(Math.max(1500, 16 * nodes.length ** 2));
  if (!canReadCpuTime) return sleep(MAX_WAIT_MS);
  const pids = nodes.map(({ pid }) => pid);
  for (let waited = 0; waited < MAX_WAIT_MS; waited += WINDOW_MS) {
    const before = cpuTimeOf(pids);
    await sleep(WINDOW_MS);
    if (cpuTimeOf(pids) - before < QUIET_CORES * WINDOW_MS) return;
  }
  throw new Error(`${String(nodes.length)} nodes still keep the machine busy after ${String(MAX_WAIT_MS / 1000)} s`);
}
