/** A reshare of real nodes, from the proposal until every guardian has erased the old epoch. */
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Suite } from '@wardkeep/protocol/internal';
import { acceptAll, agreeAll, RunningFederation, startNewcomers, type GuardianNode } from '../../e2e/harness/index.js';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { peakMemoryOf } from '../frame/peak-memory.js';
import { fillNodes } from './fill-nodes.js';

const LOOK_MS = 500;
const MB_IN_MIB = 2 ** 20 / 1_000_000;
/** Clock ticks in a second, of all Linux systems. */
const TICKS = 100;

export interface ReshareFigures {
  /** From the agreement to the conductor's call to stop: all is dealt and prepared, while enrolments and recoveries go on. */
  readonly dealingMs: number;
  /** From the call until all guardians act again. */
  readonly stoppedMs: number;
  /** Of all nodes together, for all of it. */
  readonly processorMs: number;
  /** The most that any node had, MB. */
  readonly memory: number;
}

/** Which federation goes over, and what it becomes; each with the thresholds that it has by default. */
export interface ResharePlan {
  readonly guardians: number;
  readonly joining: number;
  readonly backups: number;
  readonly suite?: Suite;
  /** Path of the guardian bundle to run; this checkout's when left out. */
  readonly program?: string | undefined;
}

/** Leads a federation into its next epoch. */
export async function reshareNodes({
  guardians,
  joining,
  backups,
  program,
  suite = 'wardkeep-2',
}: ResharePlan): Promise<ReshareFigures> {
  const environment = { WARDKEEP_TEST_CLOCK_FILE: '', WARDKEEP_SUITE: suite };
  const federation = await RunningFederation.found({ guardians, environment, ...(program && { program }) });
  try {
    const { nodes, world } = federation;
    await Promise.all(nodes.map((node) => node.stop()));
    await fillNodes(nodes, backups);
    await federation.startAll(nodes.map((_, at) => at + 1));
    const names = Array.from({ length: joining }, (_, at) => `Newcomer ${String(at + 1)}`);
    const newcomers = await startNewcomers(world, names, { environment, program });
    const all = [...nodes, ...newcomers.nodes];
    const before = await processorTimes(all);
    const [first] = nodes as [GuardianNode];
    const reshareId = await agreeAll(nodes, { reason: 'routine', leaving: [], joining: newcomers.cards });
    await acceptAll(newcomers.nodes, reshareId);
    while ((await first.get('/admin/v1/reshares')).reshares[0].erased.length < all.length) await sleep(LOOK_MS);
    const [agreed, called, active] = await Promise.all(
      ['reshare-agreement', 'reshare-freeze-call', 'reshare-active'].map((type) => lastOf(first, type)),
    );
    return {
      dealingMs: called! - agreed!,
      stoppedMs: active! - called!,
      processorMs: (await processorTimes(all)) - before,
      memory: Math.max(...all.map(({ pid }) => peakMemoryOf(pid))) * MB_IN_MIB,
    };
  } finally {
    await federation.close();
  }
}

/** When a node learned of the last statement of a type, milliseconds since 1970. */
async function lastOf(node: GuardianNode, type: string): Promise<number> {
  const sql = 'SELECT MAX(received_at) AS at FROM statements WHERE type = ?';
  return Number((await queryNode(node, sql, [type]))[0]?.at);
}

async function processorTimes(nodes: readonly GuardianNode[]): Promise<number> {
  const times = nodes.map(async ({ pid }) => {
    const stat = await readFile(`/proc/${String(pid)}/stat`, 'utf8');
    // After the name, which may hold spaces: user and system time are the 12th and 13th (proc_pid_stat(5)).
    const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    return ((Number(fields[11]) + Number(fields[12])) * 1000) / TICKS;
  });
  return (await Promise.all(times)).reduce((sum, each) => sum + each, 0);
}
