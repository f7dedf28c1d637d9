// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Database } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import {
  eventually,
  type FederationNode,
  type NodeFederation,
  startFederationWithHome,
} from '../../testing/test-federation.js';
import { OperatorMailService } from '../notifications/mail/operator-mail.service.js';
import { NodeTaskRegistry } from '../notifications/tasks/node-task-registry.js';
import { enrolOn } from '../reshare/enrolled.fixture.js';
import { ShiftedClock } from '../reshare/refresh.fixture.js';
import { type Inbox, pass, startInbox } from './conditions/conditions.fixture.js';

const clock = new ShiftedClock();
let federation: NodeFederation;
let node: FederationNode;
let inbox: Inbox;

/** Has the node look for tasks now, instead of within half a minute. */
const look = (): Promise<void> => node.get(Database).write((tx) => node.get(OperatorMailService).begin(tx));

beforeAll(async () => {
  federation = await startFederationWithHome(3, () => ({ clock }), { openEnrolment: true });
  node = federation.nodes[0]!;
  inbox = await startInbox(node);
  await inbox.addNtfy('es');
  await enrolOn(federation.nodes);
});
afterAll(async () => {
  await federation.stop();
  await inbox.stop();
});

it('announces a missing share file at priority 4, and reminds of it a day later by mail and ntfy', async () => {
  expect(await node.get(NodeTaskRegistry).list()).toEqual([]);
  await pass(clock, 25 * 60, node);
  await inbox.take();
  expect(inbox.published.splice(0)).toMatchObject([{ priority: 4 }]);
  await look();
  await eventually(async () => (await node.get(SettingsRepository).find('task-notices')) !== null);
  clock.shift += 24 * 3_600_000;
  await look();
  const findReminder = () => inbox.published.find(({ title }) => title.includes('Sigue pendiente'));
  await eventually(() => findReminder() !== undefined && inbox.smtp.mails.some((mail) => mail.includes('still waits')));
  expect(findReminder()).toMatchObject({ priority: 4, click: expect.stringMatching(/#\/conditions$/) });
});
