import { cryptoReady } from '@wardkeep/crypto/internal';
import { FederationSize } from '@wardkeep/protocol/internal';
import { measureInterleaved } from '../frame/interleave.js';
import { rowOf, type Row } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { formatTable } from '../frame/table.js';
import { dealAllBare, runBareLoop } from './bare-loop.js';
import { dealAll, workAsGuardian } from './guardian-work.js';
import { makeHeldBatch, type Size } from './held-batch.js';
import { reshareNodes, type ResharePlan } from './running.js';

/** Of the bare loop's speed. */
const LEAST_SPEED = 0.6;

/** How long a federation may stand still, seconds. */
const MOST_STOPPED = 30;
/** With more it may be longer. */
const BACKUPS_IN_TIME = 10_000;
/** Processor time for each backup, of many beside few. */
const MOST_TIME = 1.1;
/** Peak memory of a node, with many backups beside few. */
const MAX_MEMORY_GROWTH = 1.5;

/** How fast a federation goes over into its next epoch, by arithmetic alone. */
export const reshare: Section = {
  name: 'reshare',
  measure: async (options) => {
    await cryptoReady();
    return [...(await compareWithBare(options)), ...(await measureSizes(options))];
  },
};
/** The same with nodes and all that they store, two of which are new: takes half an hour on two cores. */
export const reshareOfNodes = nodesOf('reshare-nodes', { guardians: 5, joining: 2, backups: [1000, 10_000] });
/** The same with as many backups as a large federation may have. */
export const largeReshare = nodesOf('reshare-large', { guardians: 3, joining: 0, backups: [1000, 100_000] });
/** A shorter look at the same: takes eight minutes of processor time. */
export const mediumReshare = nodesOf('reshare-medium', { guardians: 3, joining: 0, backups: [1000, 20_000] });
/** The length of the freeze while a newcomer takes every backup. */
export const reshareFreeze = nodesOf('reshare-freeze', { guardians: 3, joining: 1, backups: [BACKUPS_IN_TIME] });
/** The same with many guardians. */
export const wideReshare = nodesOf('reshare-wide', { guardians: 15, joining: 0, backups: [1000] });

/** Of which federation, and with how many backups: all are compared with the fewest, which come first. */
interface NodesPlan extends Omit<ResharePlan, 'backups'> {
  readonly backups: readonly number[];
}

function nodesOf(name: string, plan: NodesPlan): Section {
  return {
    name,
    measure: ({ quick, say }) =>
      measureNodes(quick ? { ...plan, backups: plan.backups.map((_, at) => 100 * (at + 1)) } : plan, say),
  };
}

async function measureNodes({ guardians, joining, backups }: NodesPlan, say: BenchOptions['say']): Promise<Row[]> {
  await cryptoReady();
  const sizes = [guardians, guardians + joining].map((each) => FederationSize.defaults(each));
  const from = sizes.map((each) => nameOf([each.recoverThreshold, each.guardians])).join(' to ');
  const rows: Row[] = [];
  let fewest: Row | null = null;
  let smallest: Row | null = null;
  for (const count of backups) {
    const what = `${from} with ${count.toLocaleString('en')} backups`;
    say(`  guardians go over, ${what}`);
    const { dealingMs, stoppedMs, processorMs, memory } = await reshareNodes({ guardians, joining, backups: count });
    const figure = (name: string, value: number, unit: string) => ({ name: `${name}, ${what}`, value, unit });
    const time = figure('processor time for a backup', processorMs / count, 'ms');
    const each: Row = fewest === null ? rowOf(time) : rowOf(time, fewest, { atMost: MOST_TIME });
    const peak = figure('most memory of a node', memory, 'MB');
    const held: Row = smallest === null ? rowOf(peak) : rowOf(peak, smallest, { atMost: MAX_MEMORY_GROWTH });
    fewest ??= each;
    smallest ??= held;
    rows.push(
      each,
      held,
      rowOf(figure('dealing while all goes on', dealingMs / 1000, 's')),
      rowOf(
        figure('from the call to stop until all act', stoppedMs / 1000, 's'),
        null,
        count > BACKUPS_IN_TIME ? null : { atMost: MOST_STOPPED },
      ),
    );
    say(formatTable(rows.slice(-4)));
  }
  return rows;
}

const SPEED = 'backups/s';
const nameOf = ([threshold, guardians]: Size): string => `${String(threshold)}-of-${String(guardians)}`;

/** What one guardian does of a reshare, on one core. */
const workOf = (from: Size, to: Size): string => `dealing, checking and preparing, ${nameOf(from)} to ${nameOf(to)}`;

/** Sizes of the table, before and after. */
const SIZES: readonly (readonly [Size, Size])[] = [
  [
    [2, 3],
    [2, 3],
  ],
  [
    [2, 3],
    [3, 5],
  ],
  [
    [3, 5],
    [4, 7],
  ],
  [
    [5, 9],
    [5, 9],
  ],
  [
    [8, 15],
    [8, 15],
  ],
];

async function compareWithBare({ quick }: BenchOptions): Promise<Row[]> {
  const [size, backups]: [Size, number] = [[3, 5], quick ? 50 : 250];
  const made = await makeHeldBatch(size, size, backups);
  const [dealings, bare] = [await dealAll(made), await dealAllBare(made)];
  const variants = [
    { name: 'bare', run: () => runBareLoop(made, bare) },
    { name: 'guardian', run: () => workAsGuardian(made, dealings) },
  ];
  const times = await measureInterleaved(variants, { rounds: quick ? 3 : 7 });
  const figure = (name: string, variant: string) => {
    return { name, value: (backups * 1000) / (times.get(variant) ?? Number.NaN), unit: SPEED };
  };
  const floor = rowOf(figure(`arithmetic of a reshare alone, ${nameOf(size)}`, 'bare'));
  return [floor, rowOf(figure(workOf(size, size), 'guardian'), floor, { atLeast: LEAST_SPEED })];
}

async function measureSizes({ quick }: BenchOptions): Promise<Row[]> {
  const backups = quick ? 5 : 25;
  const rows: Row[] = [];
  for (const [from, to] of SIZES) {
    const made = await makeHeldBatch(from, to, backups);
    const dealings = await dealAll(made);
    const work = { name: 'guardian', run: () => workAsGuardian(made, dealings) };
    const times = await measureInterleaved([work], { rounds: 3 });
    const value = (backups * 1000) / (times.get(work.name) ?? Number.NaN);
    rows.push(rowOf({ name: workOf(from, to), value, unit: SPEED }));
  }
  return rows;
}
