// @tier ci
import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { describeOnPostgres } from '@wardkeep/testing/describe-postgres';
import { sharePostgres } from '@wardkeep/testing/postgres';
import { TwoProcesses } from '../../../node/two-processes.fixture.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startTestNodes,
} from '../../../testing/test-federation.js';
import { ShiftedClock } from '../../reshare/refresh.fixture.js';
import {
  ALERT_KINDS,
  conditionsOf,
  countQueued,
  type Inbox,
  pass,
  raisedOn,
  SMTP_PASSWORD,
  startInbox,
} from './conditions.fixture.js';

const DAY = 24 * 60;
const SEALED = { subjects: ['Critical: This node is sealed (Guardian 1)'], events: ['condition.raised node-sealed'] };
const UNSEALED = { subjects: ['Cleared: This node is sealed (Guardian 1)'], events: ['condition.cleared node-sealed'] };

const copiesOf = (node: FederationNode): Promise<string> =>
  existsSync(join(node.folder, 'alert-secrets'))
    ? readFile(join(node.folder, 'alert-secrets'), 'utf8')
    : Promise.resolve('');
const untilCopied = (node: FederationNode): Promise<void> =>
  eventually(async () => (await copiesOf(node)).split('\n').length === 3);

async function configure(node: FederationNode, changes: object): Promise<void> {
  const path = join(node.folder, 'node.json');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), ...changes }));
  await node.stop();
  await node.start();
}

describe('a node without a federation', () => {
  const clock = new ShiftedClock();
  let nodes: NodeFederation;
  let node: FederationNode;
  let inbox: Inbox;
  beforeAll(async () => {
    nodes = await startTestNodes(1, () => ({ clock }));
    node = nodes.nodes[0]!;
    inbox = await startInbox(node);
  });
  afterAll(async () => {
    await nodes.stop();
    await inbox.stop();
  });

  it('has no condition, and shows none without a login', async () => {
    await pass(clock, 30 * DAY, node);
    expect(await conditionsOf(node)).toMatchObject({ raised: [], pending: [] });
    expect((await node.call('admin', 'GET', '/admin/v1/conditions')).status).toBe(401);
  });

  it('alerts with its mail login and webhook signature after it starts sealed', async () => {
    await untilCopied(node);
    for (const secret of [SMTP_PASSWORD, inbox.secret]) expect(await copiesOf(node)).not.toContain(secret);
    await node.admin('POST', '/seal', {});
    await configure(node, {});
    await pass(clock, 10, node);
    expect(await inbox.take()).toEqual(SEALED);
    expect(inbox.smtp.logins).toEqual([`node:${SMTP_PASSWORD}`]);
  });

  it('shows its conditions only on the console while sealed', async () => {
    expect(await raisedOn(node)).toEqual(['node-sealed']);
    for (const listener of ['admin', 'public'] as const)
      expect((await node.call(listener, 'GET', '/admin/v1/conditions', { token: 'a' })).body.code).toBe('SEALED');
  });

  it('clears the condition as soon as it is unsealed', async () => {
    await node.admin('POST', '/unseal', {});
    await pass(clock, 0, node);
    expect(await inbox.take()).toEqual(UNSEALED);
  });

  it('keeps no copy with alertsWhileSealed off, and alerts once it is unsealed', async () => {
    await inbox.addNtfy('en');
    await configure(node, { alertsWhileSealed: false });
    await eventually(() => !existsSync(join(node.folder, 'alert-secrets')));
    await node.admin('POST', '/seal', {});
    await conditionsOf(node);
    await pass(clock, 10, node);
    for (const kind of ALERT_KINDS)
      await eventually(
        async () => (await node.get(OutboxService).describe(kind)).lastError?.includes('sealed') === true,
      );
    await node.admin('POST', '/unseal', {});
    await pass(clock, 0, node);
    expect((await inbox.take()).subjects.sort()).toEqual([...UNSEALED.subjects, ...SEALED.subjects]);
  });

  it('raises a disk that is nearly full', async () => {
    inbox.receiver.status = 500;
    await configure(node, { freeBytesFloor: 2 ** 52 });
    await pass(clock, 10, node);
    expect((await conditionsOf(node)).raised).toMatchObject([{ id: 'disk-space', count: expect.any(Number) }]);
  });

  it('reports by mail that its webhook fails, and that alert does not cause another', async () => {
    const untilFailed = () =>
      eventually(
        async () =>
          (await node.get(OutboxService).countFailing(clock.now() + 1, '-')).get('alert-webhook') ===
          (await countQueued(node, 'alert-webhook')),
      );
    await untilFailed();
    await pass(clock, 61, node);
    await pass(clock, 10, node);
    expect(await raisedOn(node)).toEqual(['disk-space', 'undelivered-notifications']);
    await untilFailed();
    // The alert about the disk expires, which leaves the one about undelivered notifications.
    await pass(clock, 3 * DAY - 30, node);
    node.get(OutboxService).wake();
    await eventually(async () => (await countQueued(node, 'alert-webhook')) === 1);
    await pass(clock, 10, node);
    await untilFailed();
    await pass(clock, 120, node);
    expect(await conditionsOf(node)).toMatchObject({ raised: [{ id: 'disk-space' }], pending: [] });
    await eventually(() => inbox.smtp.mails.length === 3);
    expect(inbox.smtp.mails.join().replaceAll('=\r\n', '')).toContain('0 by email, 0 by push, 1 by webhook');
  });
});

describeOnPostgres('a guardian with two processes', () => {
  it('announces each change once', async () => {
    const [clock, server] = [new ShiftedClock(), await sharePostgres()];
    const folder = await mkdtemp(join(tmpdir(), 'wardkeep-conditions-'));
    const guardian = await TwoProcesses.start(folder, 'Guardian 1', await server.createDatabase('conditions'), {
      clock,
    });
    const [one, other] = guardian.processes;
    const inbox = await startInbox(one);
    try {
      await configure(other, {});
      for (const each of guardian.processes) await untilCopied(each);
      await one.admin('POST', '/seal', {});
      for (const each of guardian.processes) await conditionsOf(each);
      await pass(clock, 10, one, other);
      expect(await inbox.take()).toEqual(SEALED);
      await one.admin('POST', '/unseal', {});
      for (const each of guardian.processes) await conditionsOf(each);
      await pass(clock, 0, one, other);
      expect(await inbox.take()).toEqual(UNSEALED);
    } finally {
      await guardian.stop();
      await inbox.stop();
      await server.stop();
      await rm(folder, { recursive: true });
    }
  });
});
