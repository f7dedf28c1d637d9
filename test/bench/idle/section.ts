import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type GuardianNode, waitFor } from '../../e2e/harness/index.js';
import { setUpCopies, startWebdav } from '../../e2e/harness/storage-servers.js';
import { BenchFederation } from '../federation/bench-federation.js';
import { canReadCpuTime, cpuTimeOf } from '../frame/cpu-time.js';
import { median } from '../frame/median.js';
import { rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
/** By then a node has started. */
const STARTED_MS = 45_000;
/** By then it has run each of its hourly jobs once. */
const FIRST_ROUND_MS = 4 * MINUTE_MS;
/** V8 shrinks the heap for some minutes after a start. */
const SETTLE_MS = 4 * MINUTE_MS;

type Usage = Readonly<Record<'at' | 'cpuMs' | 'diskBytes' | 'trafficBytes', number>>;

/** Measures a node of an empty 3-of-4 federation with copies set up. An hour is its first minutes, and the rest at the rate that follows them. */
export const idle: Section = {
  name: 'idle',
  async measure({ quick, say }) {
    if (!canReadCpuTime) throw new Error('only Linux reports the CPU time and disk writes of other processes');
    const storage = await startWebdav();
    const federation = await BenchFederation.found(4);
    try {
      for (const [at, node] of federation.nodes.entries()) await setUpCopies(node, storage.form(`node${String(at)}`));
      const steadyMs = (quick ? 3 : 10) * MINUTE_MS;
      say(`  idling for ${String((2 * FIRST_ROUND_MS + SETTLE_MS + steadyMs) / MINUTE_MS)} minutes`);
      const stopAll = () => Promise.all(federation.nodes.map((node) => node.stop()));
      await stopAll();
      await Promise.all(federation.nodes.map(runFirstChecks));
      await stopAll();
      const nodes = await Promise.all(federation.nodes.map((node) => watch(node, steadyMs)));
      const figures = [
        ['CPU time', 'cpuMs', 100 / HOUR_MS, '% of a core', { atMost: 0.3 }],
        ['disk writes', 'diskBytes', 24 / 1e6, 'MB a day', { atMost: 30 }],
        ['traffic in and out', 'trafficBytes', 24 / 1e6, 'MB a day', null],
      ] as const;
      return figures.flatMap(([what, key, factor, unit, goal]) => {
        const hours = nodes.map(({ start, first, settled, last }) => {
          const rate = (last[key] - settled[key]) / (last.at - settled.at);
          return { whole: first[key] - start[key] + rate * (HOUR_MS - (first.at - start.at)), steady: rate * HOUR_MS };
        });
        const valueOf = (part: 'whole' | 'steady'): number => factor * median(hours.map((hour) => hour[part]));
        return [
          rowOf({ name: `idle node, ${what}`, value: valueOf('whole'), unit }, null, goal),
          rowOf({ name: `idle node, ${what} between hourly jobs`, value: valueOf('steady'), unit }),
        ];
      });
    } finally {
      await federation.close();
      await storage.stop();
    }
  },
};

/** Starts a node that counts its traffic, and waits for the work that it does only once. */
async function runFirstChecks(node: GuardianNode): Promise<void> {
  node.plan = {
    ...node.plan,
    environment: {
      ...node.plan.environment,
      WARDKEEP_TEST_PARENT_MS: '30000',
    },
    preloads: [`--import=${new URL('./count-traffic.js', import.meta.url).href}`],
  };
  await node.start();
  await sleep(FIRST_ROUND_MS);
}

async function watch(
  node: GuardianNode,
  steadyMs: number,
): Promise<Record<'start' | 'first' | 'settled' | 'last', Usage>> {
  await node.start();
  await sleep(STARTED_MS);
  // Writes count from the launch, because the hourly ones first happen then.
  const start = { ...(await usageOf(node)), diskBytes: 0 };
  await sleep(FIRST_ROUND_MS - STARTED_MS);
  const first = await usageOf(node);
  await sleep(SETTLE_MS);
  const settled = await usageOf(node);
  await sleep(steadyMs);
  const last = await usageOf(node);
  await node.untilReady();
  if (last.diskBytes === 0) throw new Error('no disk writes were counted: set TMPDIR to a folder on a disk');
  return { start, first, settled, last };
}

async function usageOf(node: GuardianNode): Promise<Usage> {
  const logged = node.readLog().length;
  process.kill(node.pid, 'SIGUSR2');
  const traffic = await waitFor('its traffic', () => /"trafficBytes":(\d+)/.exec(node.readLog().slice(logged)));
  const disk = /^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${String(node.pid)}/io`, 'utf8'));
  return {
    at: performance.now(),
    cpuMs: cpuTimeOf([node.pid]),
    diskBytes: Number(disk?.[1]),
    trafficBytes: Number(traffic[1]),
  };
}
