import { createHash } from 'node:crypto';
import { cryptoReady } from '@wardkeep/crypto/internal';
import Sqlite from 'libsql';
import { type GuardianNode, RunningFederation } from '../../e2e/harness/index.js';
import { median } from '../frame/median.js';
import { rowOf, type Row } from '../frame/row.js';
import type { BenchOptions, Section } from '../frame/section.js';
import { Worker } from '../frame/worker.js';
import { fillNodes } from '../reshare/fill-nodes.js';
import { postponeScrub } from '../stored/bulk-load.js';
import { databaseOf } from '../throughput/databases.js';
import type { HealthFigures, HealthTask } from './health-worker.js';

const FEW = 1000;
const ROUNDS = 9;
const count = (backups: number): string => `${backups.toLocaleString('en')} backups`;

/** Scrub beside a bare read-and-verify loop. */
export const scrub: Section = { name: 'scrub', measure: (options) => withNodes(measureScrub, options) };
/** The traffic of anti-entropy between equal nodes, and between nodes that differ. */
export const antiEntropy: Section = {
  name: 'anti-entropy',
  measure: (options) => withNodes(measureAntiEntropy, options),
};

/** Gives `measure` the three stopped nodes of a new federation. */
async function withNodes(
  measure: (nodes: readonly GuardianNode[], options: BenchOptions) => Promise<Row[]>,
  options: BenchOptions,
): Promise<Row[]> {
  await cryptoReady();
  const federation = await RunningFederation.found({ guardians: 3 });
  try {
    await Promise.all(federation.nodes.map((node) => node.stop()));
    return await measure(federation.nodes, options);
  } finally {
    await federation.close();
  }
}

/** Runs tasks one after another in a new process of a node. */
async function run(
  { folder }: GuardianNode,
  backups: number,
  tasks: readonly HealthTask['do'][],
): Promise<HealthFigures[]> {
  const worker = await Worker.start(new URL('./health-worker.js', import.meta.url), [folder]);
  try {
    const figures: HealthFigures[] = [];
    for (const task of tasks) figures.push(await worker.ask<HealthFigures>({ do: task, backups }));
    return figures;
  } finally {
    await worker.stop();
  }
}

async function measureScrub(nodes: readonly GuardianNode[], { quick, say }: BenchOptions): Promise<Row[]> {
  const [node] = nodes as [GuardianNode];
  const many = quick ? 2000 : 10_000;
  say(`  scrubbing ${count(FEW)}, then ${count(many)}`);
  await fillNodes([node], FEW);
  // The two alternate, so that other work on the machine slows both alike.
  const rounds = await run(node, FEW, Array.from({ length: ROUNDS }, () => ['scrub', 'bare'] as const).flat());
  const rateOf = (parity: number): number =>
    median(rounds.filter((_, at) => at % 2 === parity).map(({ elapsedMs }) => (1000 * FEW) / elapsedMs));
  await fillNodes([node], many - FEW);
  const [large] = await run(node, many, ['scrub']);
  const bare = rowOf({ name: 'bare read-and-verify loop', value: rateOf(1), unit: 'backups/s' });
  const memory = rowOf({ name: `memory to scrub ${count(FEW)}`, value: rounds[0]!.memory, unit: 'MiB' });
  return [
    bare,
    rowOf({ name: 'scrub', value: rateOf(0), unit: 'backups/s' }, bare, { atLeast: 0.7 }),
    memory,
    rowOf({ name: `memory to scrub ${count(many)}`, value: large!.memory, unit: 'MiB' }, memory, { atMost: 1.2 }),
  ];
}

async function measureAntiEntropy(nodes: readonly GuardianNode[], { quick, say }: BenchOptions): Promise<Row[]> {
  const [node, ...peers] = nodes as [GuardianNode, ...GuardianNode[]];
  const backups = quick ? 10_000 : 100_000;
  say(`  comparing three nodes with ${count(backups)}`);
  for (const each of nodes) insertIds(databaseOf(each), backups);
  for (const peer of peers) await peer.start();
  const [equal] = await run(node, backups, ['compare']);
  const db = new Sqlite(databaseOf(node));
  db.exec(`DELETE FROM backups WHERE rowid <= ${String(FEW)}`);
  db.close();
  const [short] = await run(node, backups - FEW, ['compare']);
  const perPeer = (name: string, { bytes }: HealthFigures) => ({
    name,
    value: bytes / peers.length / 1000,
    unit: 'kB',
  });
  return [
    rowOf(perPeer(`anti-entropy with an equal peer, ${count(backups)}`, equal!), null, { atMost: 100 }),
    rowOf({ name: 'one comparison with two equal peers', value: equal!.elapsedMs, unit: 'ms' }),
    rowOf(perPeer(`anti-entropy with a peer that has ${count(FEW)} more`, short!)),
  ];
}

/** Synthetic rows with the same ids on every node: a version, its share and two shared statements. Anti-entropy reads only ids. */
function insertIds(path: string, backups: number): void {
  const db = new Sqlite(path);
  const idOf = (name: string): string => createHash('sha256').update(name).digest('base64url');
  const version =
    db.prepare(`INSERT INTO backups (manifest_id, backup_id, backup_version, status, owner_key, lookup_tag, lookup_sealed,
    lookup_epoch, manifest, policy, policy_id, policy_number, stored_bytes, staged_at, receipt)
    VALUES (?, ?, 1, 'committed', '', x'00', x'00', 1, '', '', '', 1, 0, 0, '')`);
  const share = db.prepare(
    "INSERT INTO backup_parts (manifest_id, path, epoch, sealed) VALUES (?, 'recovery', 1, x'00')",
  );
  // A negative log index keeps a row out of the log, and so out of replication.
  const statement =
    db.prepare(`INSERT INTO statements (id, type, signer_key, manifest_id, text, shared, origin, received_at, log_index)
    VALUES (?, 'receipt', '', ?, '', 1, 'client', ?, ?)`);
  db.transaction(() => {
    for (let at = 1; at <= backups; at++) {
      const id = idOf(String(at));
      version.run([id, id]);
      share.run([id]);
      for (const index of [-2 * at, 1 - 2 * at]) statement.run([idOf(String(index)), id, Date.now(), index]);
    }
  })();
  postponeScrub(db);
  db.close();
}
