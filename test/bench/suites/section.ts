import { cryptoReady } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, suiteOf, type Suite } from '@wardkeep/protocol/internal';
import type { GuardianNode } from '../../e2e/harness/index.js';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { Person } from '../enrolment/person.js';
import { Samples } from '../enrolment/samples.js';
import { BenchFederation } from '../federation/bench-federation.js';
import { settle } from '../federation/settle.js';
import { ownCpuTime } from '../frame/cpu-time.js';
import { median } from '../frame/median.js';
import { rowOf, type Row } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { dealAll, workAsGuardian } from '../reshare/guardian-work.js';
import { makeHeldBatch } from '../reshare/held-batch.js';
import { reshareNodes } from '../reshare/running.js';

const SUITES: readonly Suite[] = ['wardkeep-1', 'wardkeep-2'];
const MAX_LATENCY = 1.2;
const MAX_RESHARE_CPU = 1.4;
const MAX_STORED = 1.6;
const PLAN = { ...EMPTY_PLAN, owner: { contact: '', mail: 'anna@example.org', language: 'en' } } as const;
const BACKUP_TABLES = ['owners', 'backups', 'epoch_parts', 'backup_parts', 'payloads', 'plan_keys', 'statements'];

/** The cost of suite 2 against suite 1. */
export const suites: Section = {
  name: 'suites',
  measure: async (options) => {
    await cryptoReady();
    return [...(await compareOwners(options)), ...(await compareReshares(options))];
  },
};

/** @param values - in the order of {@link SUITES} */
function compare(name: string, unit: string, values: readonly number[], atMost: number): Row[] {
  const [first, second] = SUITES.map((suite, at) => ({ name: `${name}, ${suite}`, value: values[at]!, unit }));
  return [rowOf(first!), rowOf(second!, first, { atMost })];
}

/** A B, B A, and so on, so that other work on the machine affects both alike. */
const inTurns = <T>(both: readonly T[], rounds: number): T[] =>
  Array.from({ length: rounds }, (_, round) => (round % 2 === 0 ? both : both.toReversed())).flat();

async function compareOwners({ quick, say }: BenchOptions): Promise<Row[]> {
  say('  enrolments and recoveries, 3-of-5');
  const sides: { suite: Suite; federation: BenchFederation; samples: Samples; stored: number[] }[] = [];
  try {
    for (const suite of SUITES)
      sides.push({ suite, federation: await BenchFederation.found(5, suite), samples: new Samples(), stored: [] });
    for (const [turn, { suite, federation, samples, stored }] of inTurns(sides, quick ? 2 : 10).entries()) {
      const owner = new Person(federation, turn);
      const { device, config } = await owner.joined();
      if (suiteOf(config) !== suite) throw new Error(`federation has ${suiteOf(config)}, not ${suite}`);
      await settle(federation);
      const before = await storedBytes(federation.at(1));
      await samples.time('enrolment', () => owner.enrol(device, { plan: PLAN }));
      await settle(federation);
      stored.push((await storedBytes(federation.at(1))) - before);
      const claimant = await owner.claim();
      await settle(federation);
      await samples.time('recovery', () => owner.recover(claimant, 'nothing'));
    }
  } finally {
    for (const { federation } of sides) await federation.close();
  }
  const latencies = (name: string) => sides.map(({ samples }) => samples.figure(name).value);
  const bytes = sides.map(({ stored }) => median(stored));
  return [
    ...compare('enrolment with a plan, 3-of-5', 'ms', latencies('enrolment'), MAX_LATENCY),
    ...compare('recovery after approval, 3-of-5', 'ms', latencies('recovery'), MAX_LATENCY),
    ...compare('stored per backup with a plan, 3-of-5', 'bytes', bytes, MAX_STORED),
  ];
}

/** Counts values, because pages are too coarse for one backup. Indexes, which are left out, are alike in both suites. */
async function storedBytes(node: GuardianNode): Promise<number> {
  let bytes = 0;
  for (const table of BACKUP_TABLES) {
    const columns = await queryNode(node, 'SELECT name FROM pragma_table_info(?)', [table]);
    const lengths = columns.map(({ name }) => `TOTAL(LENGTH(CAST("${String(name)}" AS BLOB)))`);
    const [row] = await queryNode(node, `SELECT ${lengths.join(' + ')} AS bytes FROM ${table}`, []);
    bytes += Number(row?.bytes);
  }
  return bytes;
}

async function compareReshares({ quick, say }: BenchOptions): Promise<Row[]> {
  say('  reshares');
  const backups = quick ? 100 : 1000;
  // At the same time, because CPU time grows with the load on the machine.
  const refreshes = await Promise.all(
    SUITES.map((suite) => reshareNodes({ guardians: 3, joining: 0, backups, suite })),
  );
  const ofNodes = refreshes.map(({ processorMs }) => processorMs / backups);
  const ofOne = await computeWide(quick ? 10 : 40);
  return [
    ...compare('reshare CPU per backup, all nodes, 2-of-3', 'ms', ofNodes, MAX_RESHARE_CPU),
    ...compare('reshare CPU per backup, one guardian’s computation, 8-of-15', 'ms', ofOne, MAX_RESHARE_CPU),
  ];
}

async function computeWide(backups: number): Promise<number[]> {
  const sides = [];
  for (const suite of SUITES) {
    const made = await makeHeldBatch([8, 15], [8, 15], backups, suite);
    sides.push({ made, dealings: await dealAll(made), times: [] as number[] });
  }
  for (const { made, dealings, times } of inTurns(sides, 5)) {
    const before = ownCpuTime();
    await workAsGuardian(made, dealings);
    times.push((ownCpuTime() - before) / backups);
  }
  return sides.map(({ times }) => median(times));
}
