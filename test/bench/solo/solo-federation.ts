import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { encodeCardBundle, kemKeys, membershipOf, withKemKeys, type SealedConfig } from '@wardkeep/protocol/internal';
import { collectCards, propose, untilSealed, type GuardianNode, type World, waitFor } from '../../e2e/harness/index.js';
import { queryNode } from '../../faults/corrupt-guardian.js';
import { CosigningPeers } from './cosigning-peers.js';
import { useInstalledPostgres } from './installed-postgres.js';
import type { SimulatedGuardian } from './simulated-guardian.js';

/** Index of the real node. */
export const NODE_INDEX = 1;
const PEER_INDEXES = [2, 3, 4, 5];
/** Buckets of rate limits that would be what is measured. */
const BUCKETS = ['default', 'lookup', 'claim', 'enrolment', 'statements', 'peer', 'ceremony'];
const UNLIMITED = { perMinute: 1e9, burst: 1e6 };
/** The harness's fault injection reads a file on every write to an outgoing socket, which includes each query to PostgreSQL. */
const WITHOUT_FAULTS = { WARDKEEP_TEST_CUT_FILE: '', WARDKEEP_TEST_DIE_FILE: '' };

/** A federation of five with one real node, whose peers are down; everything that they would sign can be signed here. */
export interface SoloFederation {
  readonly node: GuardianNode;
  readonly config: SealedConfig;
  readonly peers: readonly SimulatedGuardian[];
}

/**
 * Makes a node and founds a federation around it, over its own console and public routes.
 *
 * @param world - where
 * @param database - engine of the node
 */
export async function foundSolo(world: World, database: 'sqlite' | 'postgresql' = 'sqlite'): Promise<SoloFederation> {
  if (database === 'postgresql') useInstalledPostgres();
  const node = await world.makeNode({ database, environment: WITHOUT_FAULTS });
  await liftRateLimits(node);
  await node.start();
  const peers = await CosigningPeers.open(PEER_INDEXES);
  try {
    const [own = ''] = await collectCards([node]);
    const cards = [own, ...peers.guardians.map(({ bundle }) => encodeCardBundle(bundle))];
    const policies = { openEnrolment: true, recoveryDelaySeconds: 0, payloadBytes: 1024 * 1024, trial: true } as const;
    const { configId } = await propose(node, cards, { name: 'Bench', policies });
    await untilSealed([node], configId);
    // A proposer fetches its peers' keys only after sealing.
    const readKeys = () => queryNode(node, 'SELECT sealing, reshare FROM kem_keys', []);
    await waitFor("the peers' X-Wing keys", async () => (await readKeys()).length >= cards.length);
    const keys = kemKeys.array().parse(await readKeys());
    const { current: config } = withKemKeys(membershipOf(await peers.sealed), keys);
    return { node, config, peers: peers.guardians };
  } finally {
    await peers.close();
  }
}

export async function liftRateLimits(node: GuardianNode): Promise<void> {
  const path = join(node.folder, 'node.json');
  const file = JSON.parse(await readFile(path, 'utf8')) as object;
  const rateLimits = Object.fromEntries(BUCKETS.map((bucket) => [bucket, UNLIMITED]));
  await writeFile(path, JSON.stringify({ ...file, rateLimits }));
}
