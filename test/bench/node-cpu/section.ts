// Compares this checkout with an earlier release. They take turns, so that a busy machine slows both alike.
import { ROOT } from '#scripts/processes.mjs';
import { buildCommit, hasCommit } from '../../compatibility/build-commit.js';
import { settle } from '../federation/settle.js';
import { collectGarbage } from '../frame/collect-garbage.js';
import { canReadCpuTime, cpuTimeOf, ownCpuTime } from '../frame/cpu-time.js';
import { median } from '../frame/median.js';
import { type Figure, type Row, rowOf } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { RunningRelease } from './release.js';

/** No user may wait longer than at this commit. */
const BASELINE = '8bf66c8fd363b99ae35c5f55469e905f0c4028d3';

const OPERATIONS = ['enrolment', 'recovery'] as const;
/** A node's CPU time is the mean of the five, with all threads. The background is replication, the log and regular polls. */
const MEASURES = [
  { key: 'elapsed', name: 'the user’s time', goal: { atMost: 1 } },
  { key: 'device', name: 'CPU of the device', goal: null },
  { key: 'node', name: 'CPU of a node until the user is done', goal: { atMost: 0.5 } },
  { key: 'settled', name: 'CPU of a node with its background work', goal: { atMost: 0.5 } },
] as const;

/** Milliseconds. */
type Sample = Readonly<Record<(typeof MEASURES)[number]['key'], number>>;
type Round = Readonly<Record<(typeof OPERATIONS)[number], Sample>>;

/** The CPU time of nodes that have served few requests, and the user's time with the default hash. */
export const nodeCpu: Section = {
  name: 'node-cpu',
  async measure(options) {
    const name = BASELINE.slice(0, 8);
    if (!canReadCpuTime) throw new Error('this system does not report the CPU time of other processes');
    if (!hasCommit(BASELINE)) throw new Error(`this clone lacks commit ${name}; run git fetch --unshallow`);
    options.say(`  building ${name}, unless it is cached`);
    return compareWith(name, await buildCommit(BASELINE), options);
  },
};

/** @param checkout - The root of the built release that `name` stands for. */
export async function compareWith(name: string, checkout: string, { quick, say }: BenchOptions): Promise<Row[]> {
  await using started = new AsyncDisposableStack();
  const sideOf = async (root: string) => ({
    release: started.adopt(await RunningRelease.start(root), ({ federation }) => federation.close()),
    rounds: new Array<Round>(),
  });
  const [earlier, today] = [await sideOf(checkout), await sideOf(ROOT)];
  const count = quick ? 4 : 12;
  for (let round = 0; round < count; round++) {
    say(`  round ${String(round + 1)} of ${String(count)}`);
    for (const { release, rounds } of round % 2 === 0 ? [earlier, today] : [today, earlier])
      rounds.push(await runRound(release, round));
  }
  return OPERATIONS.flatMap((operation) =>
    MEASURES.flatMap(({ key, name: measure, goal }) => {
      // The first round also loads the device's code, which only today's release has used for the ceremony.
      const figureOf = (side: string, rounds: readonly Round[]): Figure => ({
        name: `${operation}, ${side}: ${measure}`,
        value: median(rounds.slice(1).map((each) => each[operation][key])),
        unit: 'ms',
      });
      const reference = figureOf(name, earlier.rounds);
      return [rowOf(reference), rowOf(figureOf('today', today.rounds), reference, goal)];
    }),
  );
}

async function runRound(release: RunningRelease, round: number): Promise<Round> {
  const owner = release.person(round);
  const { device } = await owner.joined();
  const enrolment = await sample(release, () => owner.enrol(device));
  const claimant = await owner.claim();
  await settle(release.federation);
  return { enrolment, recovery: await sample(release, () => owner.recover(claimant, 'nothing')) };
}

async function sample({ federation }: RunningRelease, work: () => Promise<void>): Promise<Sample> {
  const pids = federation.nodes.map(({ pid }) => pid);
  const nodeTime = (): number => cpuTimeOf(pids) / pids.length;
  collectGarbage();
  const before = { node: nodeTime(), device: ownCpuTime(), at: performance.now() };
  await work();
  const [elapsed, device] = [performance.now() - before.at, ownCpuTime() - before.device];
  const node = nodeTime() - before.node;
  await settle(federation);
  return { elapsed, device, node, settled: nodeTime() - before.node };
}
