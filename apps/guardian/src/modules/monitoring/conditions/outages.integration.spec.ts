// @tier full
import { readFile, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import type { ConditionsResponse, FederationStatus } from '@wardkeep/operator';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { sharePostgres } from '@wardkeep/testing/postgres';
import pg from 'pg';
import { Database } from '../../../platform/database/index.js';
import { DatabaseReadiness } from '../../../platform/health/database-readiness.js';
import { problem } from '../../../platform/problem/index.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startFederationWithHome,
  startTestNodes,
} from '../../../testing/test-federation.js';
import { OperatorLanguageRepository } from '../../notifications/operator-language.repository.js';
import { PeerRepository } from '../../peers/peer.repository.js';
import { flipBit, healthOf, scrub } from '../../repair/health.fixture.js';
import { enrolOn } from '../../reshare/enrolled.fixture.js';
import type { Owner } from '../../reshare/owners.fixture.js';
import { ShiftedClock } from '../../reshare/refresh.fixture.js';
import { type Inbox, pass, raisedOn, startInbox } from './conditions.fixture.js';
import { ConditionsService } from './conditions.service.js';

const NOTHING = { subjects: [], events: [] };
const clock = new ShiftedClock();

const check = (node: FederationNode): Promise<void> => node.get(ConditionsService).update();
const problemsOn = async (node: FederationNode) =>
  (await node.admin<FederationStatus>('GET', '/federation')).peers.map((peer) => peer.problem);

/** Needs no database, unlike `pass`. */
async function wait(minutes: number, node: FederationNode): Promise<void> {
  await check(node);
  clock.shift += minutes * 60_000;
  await check(node);
}

async function fillDisk(node: FederationNode): Promise<void> {
  jest.spyOn(node.get(Database), 'freeBytes').mockResolvedValue(0);
  jest.spyOn(node.get(Database), 'write').mockRejectedValue(problem('DISK_FULL', 'the disk is full'));
  await check(node);
}

afterEach(() => {
  jest.restoreAllMocks();
});

describe('a federation of three', () => {
  let federation: NodeFederation;
  let [first, second, third] = [] as unknown as [FederationNode, FederationNode, FederationNode];
  let inbox: Inbox;
  beforeAll(async () => {
    federation = await startFederationWithHome(3, () => ({ clock }), { openEnrolment: true });
    [first, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
    inbox = await startInbox(first);
  });
  afterAll(async () => {
    await federation.stop();
    await inbox.stop();
  });

  it("reports a peer's full disk once, with its latest contact, and writes nothing while that lasts", async () => {
    const urls = [`http://127.0.0.1:${String(third.port)}`];
    await third.admin('POST', '/federation/urls', { urls, contact: 'phone 555-0103' });
    await fillDisk(third);
    expect([await problemsOn(first), await problemsOn(third)]).toEqual([
      [null, 'DISK_FULL'],
      [null, null],
    ]);
    await pass(clock, 10, first);
    await eventually(() => inbox.smtp.mails.length === 1);
    expect(inbox.smtp.mails.join().replaceAll('=\r\n', '')).toContain(
      "Guardian 3's node has a full disk. Contact: phone 555-0103",
    );
    expect((await inbox.take()).events).toContain('condition.raised enrolment-stopped');

    const [settings, peers] = [
      jest.spyOn(first.get(SettingsRepository), 'save'),
      jest.spyOn(first.get(PeerRepository), 'save'),
    ];
    await pass(clock, 120, first);
    expect(await inbox.take()).toEqual(NOTHING);
    expect(
      settings.mock.calls.filter(([, name]) => name === 'health/conditions' || name === 'last-write-check'),
    ).toEqual([]);
    expect(peers.mock.calls.filter(([, seen]) => 'last_seen_at' in seen)).toEqual([]);
  });

  it.each(['', '?version=6', '?any=x'])('lists every condition, whatever the query: %j', async (query) => {
    const { raised } = await first.admin<ConditionsResponse>('GET', `/conditions${query}`);
    expect(raised.map(({ id }) => id)).toEqual(['quorum-at-risk', 'enrolment-stopped', 'peer-down']);
  });

  it('counts a peer as unavailable until it has more than the reserved space', async () => {
    const free = jest.spyOn(third.get(Database), 'freeBytes').mockResolvedValue(2 ** 21);
    await check(third);
    expect(await problemsOn(first)).toEqual([null, 'DISK_FULL']);
    free.mockRestore();
    await check(third);
    await pass(clock, 5, first);
    expect((await inbox.take()).subjects).toEqual(['Cleared: The federation has no guardian to spare (Guardian 1)']);
  });

  it('counts backups that are newer than the last comparison, and compares as soon as a peer asks for a repair', async () => {
    await scrub(first);
    const backup = await enrolOn(federation.nodes);
    expect(await healthOf(first)).toMatchObject({ replication: { byHolders: [] }, uncompared: 1 });
    await flipBit(second, { sealed: backup } as unknown as Owner, 'shares');
    await scrub(second);
    await second.admin('POST', '/backup-health/repair');
    await eventually(async () => (await healthOf(first)).repair.stage === 'proposed');
    expect(await healthOf(first)).toMatchObject({ uncompared: 0, repair: { agreedBy: [2] } });
  });

  it('has a node say that it is not ready once it has failed to catch up for a minute', async () => {
    for (const node of federation.nodes) await node.stop();
    await third.start();
    const unready = async () => (await third.call('public', 'GET', '/peer/v1/hello')).body.unready;
    expect(await unready()).toBeUndefined();
    clock.shift += 60_000;
    expect(await unready()).toBe('NOT_ACTING');
  });
});

async function withNode(databaseUrl: string | undefined, work: (node: FederationNode, inbox: Inbox) => Promise<void>) {
  const { nodes, stop } = await startTestNodes(1, () => ({ clock, ...(databaseUrl && { databaseUrl }) }));
  const inbox = await startInbox(nodes[0]!);
  try {
    await inbox.addNtfy('es');
    await check(nodes[0]!);
    await work(nodes[0]!, inbox);
  } finally {
    jest.restoreAllMocks();
    await stop();
    await inbox.stop();
  }
}

/** Lets the fault last, then ends it. Each channel must get one alert during the fault and one after it. */
async function expectAlerts(node: FederationNode, inbox: Inbox, mend: () => unknown): Promise<void> {
  await wait(10, node);
  await eventually(() => [inbox.smtp.mails, inbox.events, inbox.published].every(({ length }) => length > 0));
  await wait(60, node);
  expect(await raisedOn(node)).toContain('database-failure');
  await mend();
  await eventually(() => node.get(DatabaseReadiness).check());
  await wait(10, node);
  const { subjects, events } = await inbox.take();
  expect(subjects).toEqual([
    expect.stringMatching(/^Critical: This node cannot save/),
    expect.stringMatching(/^Cleared: This node cannot save/),
  ]);
  expect(events.filter((each) => each.endsWith('database-failure'))).toEqual([
    'condition.cleared database-failure',
    'condition.raised database-failure',
  ]);
  expect(inbox.published).toMatchObject([
    { title: expect.stringContaining('Crítico: Este nodo no puede guardar nada'), priority: 4 },
    { title: expect.stringContaining('Resuelto'), priority: 3 },
  ]);
}

describe('a node on SQLite', () => {
  it('alerts while its disk is full', () =>
    withNode(undefined, async (node, inbox) => {
      await fillDisk(node);
      await expectAlerts(node, inbox, () => jest.restoreAllMocks());
    }));

  it('alerts while its database file is gone', () =>
    withNode(undefined, async (node, inbox) => {
      const path = join(node.folder, 'guardian.db');
      await rename(path, `${path}.moved`);
      await expectAlerts(node, inbox, () => rename(`${path}.moved`, path));
    }));

  it("retries mail without its database, in the operator's language", () =>
    withNode(undefined, async (node, inbox) => {
      await node.get(OperatorLanguageRepository).save('ann', 'es');
      inbox.smtp.failures.set('DATA', '451 4.3.0 try again');
      await fillDisk(node);
      await wait(10, node);
      await eventually(() => inbox.smtp.envelopes.length > 1);
      inbox.smtp.failures.clear();
      await eventually(() => inbox.smtp.mails.length > 0);
      expect(inbox.smtp.mails).toEqual([expect.stringContaining('Cambios en el nodo de Guardian 1')]);
    }));

  it('alerts through ntfy while it is sealed', () =>
    withNode(undefined, async (node, inbox) => {
      await eventually(
        async () => (await readFile(join(node.folder, 'alert-secrets'), 'utf8')).split('\n').length === 4,
      );
      await node.admin('POST', '/seal', {});
      await raisedOn(node);
      await wait(10, node);
      await inbox.take();
      expect(inbox.published).toMatchObject([{ title: 'Wardkeep: Crítico: Este nodo está sellado' }]);
    }));
});

describeOnPostgres('a node on PostgreSQL', () => {
  it('alerts while the server refuses it', async () => {
    const server = await sharePostgres();
    const url = await server.createDatabase('outages');
    const [client, name] = [new pg.Client({ connectionString: server.url }), new URL(url).pathname.slice(1)];
    await client.connect();
    try {
      await withNode(url, async (node, inbox) => {
        await client.query(`ALTER DATABASE ${name} ALLOW_CONNECTIONS false`);
        await client.query('SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = $1', [name]);
        await expectAlerts(node, inbox, () => client.query(`ALTER DATABASE ${name} ALLOW_CONNECTIONS true`));
      });
    } finally {
      await client.end();
      await server.stop();
    }
  });
});
