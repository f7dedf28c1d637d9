import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { clientContext, enrol, join, memoryStore } from '@wardkeep/client/internal';
import { SecretBytes } from '@wardkeep/crypto/internal';
import { SqliteDatabase } from '@wardkeep/guardian/dist/platform/database/sqlite-database.js';
import { LIMITS, maxSecretBytes } from '@wardkeep/protocol/internal';
import { newIdentity } from '../../e2e/support/claims/index.js';
import {
  acceptAll,
  agreeAll,
  type GuardianNode,
  RunningFederation,
  startNewcomers,
  untilStage,
} from '../../e2e/harness/index.js';
import { openNode } from '../../faults/corrupt-guardian.js';
import { ThrottledLink } from '../../faults/throttled-link.js';
import { ENVIRONMENT } from '../federation/bench-federation.js';
import { rowOf, type Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';

const BITS_PER_SECOND = 1_000_000;
const MEBIBYTE = 1024 * 1024;
const LIMIT_MS = 30 * 60_000;
/** Downloads are in base64, which adds a third. */
const GOAL = { atMost: 1.6 };

/** Moves the largest backup by each path between guardians. All requests to the five founders share one line. */
export const slowGuardians: Section = {
  name: 'slow-guardians',
  async measure({ quick, say }) {
    const payloadBytes = quick ? MEBIBYTE : LIMITS.payloadBytes;
    const federation = await RunningFederation.found({ guardians: 5, environment: ENVIRONMENT });
    const line = new ThrottledLink(Infinity);
    const rows: Row[] = [];
    const untilHeld = async (name: string, nodes: readonly GuardianNode[]): Promise<void> => {
      say(`  ${name}`);
      const [begun, before] = [performance.now(), line.up.bytes + line.down.bytes];
      for (const node of nodes)
        while (!(await hasPayload(node))) {
          if (performance.now() - begun > LIMIT_MS) throw new Error(`${name}: the backup did not reach ${node.name}`);
          await sleep(2000);
        }
      const copies = { name: 'one payload each', value: (nodes.length * payloadBytes) / MEBIBYTE, unit: 'MiB' };
      const moved = (line.up.bytes + line.down.bytes - before) / MEBIBYTE;
      rows.push(
        rowOf({ name, value: (performance.now() - begun) / 1000, unit: 's' }),
        rowOf({ name: `${name}, on the line`, value: moved, unit: 'MiB' }, copies, GOAL),
      );
    };
    try {
      const { nodes, world } = federation;
      for (const node of nodes)
        await node.post('/admin/v1/federation/urls', { urls: [(await line.route(node.url)).origin] });
      const device = clientContext({ store: memoryStore() });
      await join(device, federation.plainInvite());
      const last = federation.at(5);
      await last.stop();
      const bytes = SecretBytes.from(Uint8Array.from(randomBytes(maxSecretBytes(payloadBytes))));
      const secrets = [{ label: 'archive', kind: 'file', bytes }];
      await enrol(device, {
        identity: newIdentity(),
        memorable: 'the blue boat at Arosa',
        secrets,
        minReceipts: 4,
      });
      for (const lane of [line.up, line.down]) lane.bitsPerSecond = BITS_PER_SECOND;
      await last.start();
      await untilHeld('delivery to a guardian that was absent', [last]);

      await losePayloads(last);
      await last.post('/admin/v1/backup-health/scrub');
      await untilHeld('repair of a lost payload', [last]);

      const newcomers = await startNewcomers(world, ['Newcomer 1', 'Newcomer 2', 'Newcomer 3'], {
        environment: ENVIRONMENT,
      });
      const reshareId = await agreeAll(nodes, { reason: 'routine', leaving: [], joining: newcomers.cards });
      await acceptAll(newcomers.nodes, reshareId);
      await untilHeld('reshare to three newcomers at once', newcomers.nodes);
      await untilStage(nodes, reshareId, 'done');
      return rows;
    } finally {
      await federation.close();
      await line.close();
    }
  },
};

/** Read-only, because a second writer must not open the database of a running node. */
async function hasPayload({ folder }: GuardianNode): Promise<boolean> {
  const database = new SqliteDatabase(`${folder}/guardian.db`, 'read');
  try {
    return (await database.query('SELECT manifest_id FROM payloads', [], {})).length > 0;
  } finally {
    await database.close();
  }
}

async function losePayloads(node: GuardianNode): Promise<void> {
  await node.stop();
  const { database } = await openNode(node.folder);
  await database.write(async (tx) => {
    await tx.execute('DELETE FROM payloads', []);
  });
  await database.close();
  await node.start();
  await node.untilReady();
}
