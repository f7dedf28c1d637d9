import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { canReadCpuTime } from '../frame/cpu-time.js';
import { rowOf, type Row } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { Worker } from '../frame/worker.js';
import { CPU_USERS } from './cpu-times.js';
import { DEPLOYMENTS, type DeploymentName } from './deployment.js';
import { percentile } from './generator.js';
import { type HistoryResult, YEARS } from './measure-history.js';
import type { Curve, LoadPlan, LoadResult } from './measure-load.js';
import type { MaintenancePlan, MaintenanceResult } from './measure-maintenance.js';
import { plotOf } from './plot.js';
import { WORKLOADS } from './workloads.js';

const PLOT_FILE = join(ROOT, 'node_modules/.cache/wardkeep/reports/latency-against-load.svg');
/** The load at which the table gives latencies, as a multiple of the saturation rate. */
const TYPICAL = 0.5;

type Effort = Omit<LoadPlan, 'deployment'>;
const FULL: Effort = {
  workloads: WORKLOADS,
  factors: [0.25, TYPICAL, 0.75, 1],
  stepMs: 1500,
  overloaded: WORKLOADS,
  overloadMs: 3000,
  overloadTurns: 3,
  warmUp: 1,
  roundMs: 700,
  vetoes: 40,
};
const QUICK = { stepMs: 1000, overloadMs: 1000, overloadTurns: 1, warmUp: 0.2, roundMs: 500, vetoes: 10 };

/** Open-loop load, overload and long histories, on every way to run a node. It also draws the latency plot. */
export const load: Section = {
  name: 'load',
  measure: async (options, part) => {
    await part('deployments', async () => {
      const names = Object.keys(DEPLOYMENTS) as DeploymentName[];
      const { rows, results } = await measure(names, options);
      await mkdir(dirname(PLOT_FILE), { recursive: true });
      await writeFile(PLOT_FILE, plotOf(results));
      options.say(`  plot: ${PLOT_FILE}`);
      return rows;
    });
    return loadMaintenance.measure(options, part);
  },
};

/** The part of `load` that measures check-ups and vetoes during a share file and a reshare. */
export const loadMaintenance: Section = {
  name: 'load-maintenance',
  measure: async ({ quick, say }) => {
    say('  during a share file and a reshare');
    const plan: MaintenancePlan = quick
      ? { backups: 2000, checkUps: 500, vetoes: 20 }
      : { backups: 6000, checkUps: 3000, vetoes: 120 };
    const result = await inWorker<MaintenanceResult>(plan);
    const figuresOf = (state: keyof MaintenanceResult) => ({
      checkUps: { name: `check-up, 2-of-3, ${state}`, value: result[state].checkUps, unit: '/s' },
      veto: { name: `veto, 2-of-3, p99, ${state}`, value: percentile(result[state].vetoes, 99), unit: 'ms' },
    });
    const [idle, busy] = [figuresOf('idle'), [figuresOf('share file'), figuresOf('reshare')]];
    return [
      rowOf(idle.checkUps),
      ...busy.map(({ checkUps }) => rowOf(checkUps, idle.checkUps, { atLeast: 0.6 })),
      rowOf(idle.veto),
      ...busy.map(({ veto }) => rowOf(veto, idle.veto, { atMost: 5 })),
    ];
  },
};

async function measure(names: readonly DeploymentName[], { quick, say }: BenchOptions) {
  const [rows, results]: [Row[], LoadResult[]] = [[], []];
  for (const deployment of names) {
    say(`  ${deployment}`);
    const result = await inWorker<LoadResult>({ deployment, ...FULL, ...(quick && QUICK) });
    results.push(result);
    rows.push(...result.curves.flatMap((curve) => curveRows(deployment, curve)), ...overloadRows(result));
    if (DEPLOYMENTS[deployment].processes > 1) continue;
    rows.push(...historyRows(deployment, await inWorker<HistoryResult>({ deployment, samples: 100 })));
  }
  return { rows, results };
}

async function inWorker<T>(plan: object): Promise<T> {
  const worker = await Worker.start(new URL('./worker.js', import.meta.url), []);
  try {
    return await worker.ask<T>(plan);
  } finally {
    await worker.stop();
  }
}

function curveRows(deployment: DeploymentName, curve: Curve): Row[] {
  const { workload, saturation, floor, steps, overload } = curve;
  const figure = (what: string, value: number, unit: string) => ({
    name: `${workload}, ${deployment}, ${what}`,
    value,
    unit,
  });
  const bare = floor === null ? null : figure('bare loop', floor, '/s');
  const saturated = figure('saturation', saturation, '/s');
  const rows = bare === null ? [rowOf(saturated)] : [rowOf(bare), rowOf(saturated, bare, { atLeast: 0.5 })];
  for (const { p50, p99 } of steps.filter(({ factor }) => factor === TYPICAL))
    rows.push(rowOf(figure('p50 at half saturation', p50, 'ms')), rowOf(figure('p99 at half saturation', p99, 'ms')));
  if (overload === null) return rows;
  const before = figure('just before the overload', overload.before.rate, '/s');
  rows.push(
    rowOf(before),
    rowOf(figure('at twice saturation', overload.throughput, '/s'), before, { atLeast: 0.8 }),
    rowOf(figure('p99 at twice saturation', overload.p99, 'ms')),
    rowOf(figure('shed with Retry-After', 100 * overload.shed, '%')),
  );
  if (!canReadCpuTime) return rows;
  const cpuRows = CPU_USERS.map((user) => {
    const saturatedCpu = figure(`CPU time at saturation, ${user}`, overload.before.cpu[user], 'ms');
    return [
      rowOf(saturatedCpu),
      rowOf(figure(`CPU time at twice saturation, ${user}`, overload.cpu[user], 'ms'), saturatedCpu),
    ];
  });
  return [...rows, ...cpuRows.flat()];
}

function overloadRows({ deployment, vetoes, peakMemory, acknowledged, lost }: LoadResult): Row[] {
  const veto = (state: string, latencies: readonly number[], percent: number) => ({
    name: `veto, ${deployment}, p${String(percent)} ${state}`,
    value: percentile(latencies, percent),
    unit: 'ms',
  });
  const idle = { p50: veto('idle', vetoes.idle, 50), p99: veto('idle', vetoes.idle, 99) };
  return [
    rowOf(idle.p50),
    rowOf(veto('at twice saturation', vetoes.overloaded, 50), idle.p50),
    rowOf(idle.p99),
    rowOf(veto('at twice saturation', vetoes.overloaded, 99), idle.p99, { atMost: 5 }),
    rowOf({ name: `peak memory of a process, ${deployment}`, value: peakMemory, unit: 'MiB' }),
    rowOf({ name: `lost of ${String(acknowledged)} acknowledged, ${deployment}`, value: lost, unit: 'writes' }, null, {
      atMost: 0,
    }),
  ];
}

function historyRows(deployment: DeploymentName, result: HistoryResult): Row[] {
  return Object.entries(result).flatMap(([request, times]) => {
    const [short, long] = (['short', 'long'] as const).map((length) => ({
      name: `${request}, ${deployment}, ${String(YEARS[length])}-year history`,
      value: times[length],
      unit: 'ms',
    }));
    return [rowOf(short!), rowOf(long!, short, { atMost: 2 })];
  });
}
