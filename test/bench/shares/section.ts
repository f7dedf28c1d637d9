import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { World } from '../../e2e/harness/index.js';
import { type Figure, rowOf, type Row } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { Worker } from '../frame/worker.js';
import { FilledNode } from '../stored/filled-node.js';
import type { ShareFigures, ShareTask } from './share-worker.js';

const PASSPHRASE = 'kettle orbit velvet candle thunder moss';
/** At least 0.6 of the speed of the bare loop. */
const MAX_SAVE_RATIO = 1.67;
const MAX_RESTORE_RATIO = 1.5;
const MAX_MEMORY_RATIO = 1.2;
const FEW = 1000;
const HEADLINE_BACKUPS = 5000;

type Say = BenchOptions['say'];

/** A node's share file, and the figures of the tasks that were run on it. */
interface Measured<T extends ShareTask['do']> {
  readonly backups: number;
  readonly bytes: number;
  readonly figures: Readonly<Record<T | 'backup', ShareFigures>>;
}

/** How fast a guardian is saved and restored, beside reading, age and writing alone, and in how much memory. */
export const shares = sharesOf('shares', 100_000);
/** The same with as many backups as a large federation may have: needs 50 GB of disk. */
export const millionShares = sharesOf('shares-million', 1_000_000);
/** Only the restore and the memory to save, with fewer backups. */
export const headlineShares: Section = {
  name: 'shares-short',
  measure: ({ quick, say }) =>
    inWorld(async (world) => {
      const backups = quick ? FEW : HEADLINE_BACKUPS;
      const all = await measure(world, await FilledNode.make(world, backups), backups, ['restore', 'fill'], say);
      return [...restoreRows(all), rowOf(memoryOf('save', all.backups, all.figures.backup))];
    }),
};

function sharesOf(name: string, most: number): Section {
  return { name, measure: ({ quick, say }) => inWorld((world) => measureAll(world, quick ? 10_000 : most, say)) };
}

async function inWorld(work: (world: World) => Promise<Row[]>): Promise<Row[]> {
  await cryptoReady();
  const world = new World();
  try {
    return await work(world);
  } finally {
    await world.close();
  }
}

async function measureAll(world: World, many: number, say: Say): Promise<Row[]> {
  // Only these are enrolled. The others are copies with wrong signatures, so a restore stops checking each at its manifest.
  const enrolled = await FilledNode.make(world, 1);
  for (let more = 1; more < FEW; more++) await enrolled.enrol();
  const few = await measure(world, enrolled, FEW, ['restore'], say);
  const all = await measure(world, await FilledNode.make(world, many), many, ['read', 'restore', 'fill'], say);
  const { read, backup, restore } = all.figures;
  return [
    ...compare(
      timeOf(`rows out of a database, through age, into a file of ${sizeOf(all.bytes)}`, read),
      timeOf(`share file of ${countOf(many)}`, backup),
      MAX_SAVE_RATIO,
    ),
    ...restoreRows(all),
    ...compare(memoryOf('save', FEW, few.figures.backup), memoryOf('save', many, backup), MAX_MEMORY_RATIO),
    ...compare(memoryOf('restore', FEW, few.figures.restore), memoryOf('restore', many, restore), MAX_MEMORY_RATIO),
    // Two signatures and a commitment for each path: no bare loop does without.
    rowOf({ name: `checking all parts of ${countOf(FEW)}`, value: few.figures.restore.checkMs, unit: 'ms' }),
  ];
}

/** Stops a node, makes its share file, and runs each further task once. */
async function measure<T extends Exclude<ShareTask['do'], 'backup'>>(
  world: World,
  node: FilledNode,
  backups: number,
  tasks: readonly T[],
  say: Say,
): Promise<Measured<T>> {
  const folder = await node.stop();
  const file = world.path(`share-${String(backups)}`);
  const { size: databaseBytes } = await stat(join(folder, 'guardian.db'));
  say(`  ${countOf(backups)}, in a database of ${sizeOf(databaseBytes)}`);
  const figures = new Map([['backup', await run({ do: 'backup', folder, file }, say)]]);
  for (const task of tasks) {
    const output = world.path(`${task}-${String(backups)}`);
    const paths = task === 'read' ? { folder, file: output } : { folder: output, file };
    figures.set(task, await run({ do: task, ...paths }, say));
    // The outputs together would fill the disk.
    await rm(output, { recursive: true });
  }
  return { backups, bytes: (await stat(file)).size, figures: Object.fromEntries(figures) as Measured<T>['figures'] };
}

async function run(task: Omit<ShareTask, 'passphrase'>, say: Say): Promise<ShareFigures> {
  const worker = await Worker.start(new URL('./share-worker.js', import.meta.url), []);
  try {
    const figures = await worker.ask<ShareFigures>({ ...task, passphrase: PASSPHRASE });
    const checking = figures.checkMs > 0 ? `, then ${secondsOf(figures.checkMs)} to check parts` : '';
    const memory = `${figures.memory.toFixed(0)} MiB of memory, ${figures.startMemory.toFixed(0)} of them at the start`;
    say(`  ${task.do}: ${secondsOf(figures.elapsedMs)}${checking}, ${memory}`);
    return figures;
  } finally {
    await worker.stop();
  }
}

function restoreRows({ backups, bytes, figures }: Measured<'restore' | 'fill'>): Row[] {
  return compare(
    timeOf(`rows out of a file of ${sizeOf(bytes)}, through age, into a database`, figures.fill),
    timeOf(`restore of ${countOf(backups)}, before parts are checked`, figures.restore),
    MAX_RESTORE_RATIO,
  );
}

function compare(reference: Figure, figure: Figure, atMost: number): Row[] {
  return [rowOf(reference), rowOf(figure, reference, { atMost })];
}

const countOf = (backups: number): string => `${backups.toLocaleString('en')} backups`;
const sizeOf = (bytes: number): string => `${(bytes / 1024 / 1024).toFixed(0)} MiB`;
const secondsOf = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
const timeOf = (name: string, { elapsedMs }: ShareFigures): Figure => ({ name, value: elapsedMs, unit: 'ms' });
const memoryOf = (verb: string, backups: number, { memory }: ShareFigures): Figure => ({
  name: `memory to ${verb} ${countOf(backups)}`,
  value: memory,
  unit: 'MiB',
});
