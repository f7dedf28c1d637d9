// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { backUpNode } from '../../node/back-up-node.js';
import { restoreNode } from '../../node/restore-node.js';
import { loadConfig } from '../../platform/config/node-config.js';
import { OutboxService } from '../../platform/outbox/outbox.service.js';
import { eventually, FederationNode, type NodeFederation, startTestFederation } from '../../testing/test-federation.js';
import { conditionsOf, countQueued, type Inbox, startInbox } from '../monitoring/conditions/conditions.fixture.js';
import { ConditionsService } from '../monitoring/conditions/conditions.service.js';
import { headerOf } from '../notifications/mailing-node.fixture.js';
import { enrolOn } from '../reshare/enrolled.fixture.js';
import { ShiftedClock } from '../reshare/refresh.fixture.js';
import { AntiEntropyWorker } from './anti-entropy.worker.js';

const clock = new ShiftedClock();
let federation: NodeFederation;
let first: FederationNode;
let inbox: Inbox;
const files = new Map<string, string>();
const restored: FederationNode[] = [];

async function saveFile(at: number, when: string): Promise<void> {
  const { place, folder } = federation.nodes[at]!;
  files.set(`${at}-${when}`, (await backUpNode(await loadConfig(place), `${folder}-${when}.wkshare`, null)).file);
}

async function restore(at: number, when: string): Promise<void> {
  const { port, folder: former } = federation.nodes[at]!;
  const [folder, host, file] = [`${former}-${when}`, '127.0.0.1', files.get(`${at}-${when}`)!];
  const node = { publicUrl: `http://${host}:${port}`, public: { host, port }, admin: { host, port: 0 } };
  await restoreNode({ options: { folder }, file, passphrase: null, node, replace: null, isCheck: false });
  restored.push(new FederationNode(folder, port, { clock }));
  await restored.at(-1)!.start();
}

/** Lets the first node do what is due each hour. Returns its condition, and the owners whom it has told since. */
async function after(hours: number) {
  for (let hour = 0; hour < hours; hour++) {
    clock.shift += 3_600_000;
    await first.get(AntiEntropyWorker).step();
    first.get(OutboxService).wake();
    for (const kind of ['news', 'notice']) await eventually(async () => (await countQueued(first, kind)) === 0);
  }
  await first.get(ConditionsService).update();
  const mails = inbox.smtp.mails.splice(0).filter((mail) => mail.includes('A backup of yours is lost'));
  const condition = (await conditionsOf(first)).raised.find(({ id }) => id === 'backups-lost') ?? null;
  return { condition, told: mails.map((mail) => headerOf(mail, 'To')).sort() };
}

beforeAll(async () => {
  federation = await startTestFederation(4, () => ({ clock }), { openEnrolment: true });
  const { nodes } = federation;
  first = nodes[0]!;
  inbox = await startInbox(first);
  await enrolOn(nodes, { mail: 'safe@example.org' });
  const renewed = await enrolOn(nodes, { mail: 'renewed@example.org' });
  for (const at of [2, 3]) await saveFile(at, 'old');
  await enrolOn(nodes, { after: renewed, mail: 'renewed@example.org' });
  await enrolOn(nodes, { mail: 'will@example.org', isWill: true });
  await enrolOn(nodes, { mail: 'unfinished@example.org', isCommitted: false });
  await saveFile(3, 'new');
  for (const node of nodes.slice(2)) await node.stop();
});
afterAll(async () => {
  for (const node of restored) await node.stop();
  await federation?.stop();
  await inbox?.stop();
});

describe('when two of four nodes are destroyed, and restored from files that predate some backups', () => {
  const condition = expect.objectContaining({ severity: 'critical', count: 2 });

  it('calls nothing lost while one of them is unreachable', async () => {
    await restore(2, 'old');
    expect(await after(3)).toEqual({ condition: null, told: [] });
  });

  it('raises a critical condition and tells those owners, once both have lacked them for an hour', async () => {
    await restore(3, 'old');
    expect(await after(1)).toEqual({ condition: null, told: [] });
    expect(await after(1)).toEqual({ condition, told: ['renewed@example.org', 'will@example.org'] });
  });

  it('keeps the condition and tells nobody again, after a restart and while a guardian is silent', async () => {
    await first.stop();
    await first.start();
    expect(await after(3)).toEqual({ condition, told: [] });
    await restored.pop()!.stop();
    expect(await after(3)).toEqual({ condition, told: [] });
  });

  it('clears the condition once a newer file brings the shares back', async () => {
    await restore(3, 'new');
    expect(await after(1)).toEqual({ condition: null, told: [] });
  });
});
