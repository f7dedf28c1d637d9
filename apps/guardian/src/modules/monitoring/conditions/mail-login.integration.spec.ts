// @tier ci
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import type { MailResponse } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { type MailServer, startMailServer } from '../../../testing/mail-server.js';
import { type NodeFederation, startTestNodes } from '../../../testing/test-federation.js';
import { ShiftedClock } from '../../reshare/refresh.fixture.js';
import { conditionsOf, pass, SMTP_PASSWORD } from './conditions.fixture.js';
import { MailLoginWorker } from './mail-login.worker.js';

const clock = new ShiftedClock();
let nodes: NodeFederation;
let server: MailServer;
let port: number;
beforeAll(async () => {
  nodes = await startTestNodes(1, () => ({ clock }));
  port = await findFreePort();
  server = await startMailServer(port, SMTP_PASSWORD);
});
afterAll(() => Promise.all([nodes.stop(), server.stop()]));

it('signs in daily without sending, and raises an alert from a revoked password until it is replaced', async () => {
  const node = nodes.nodes[0]!;
  const settings = { host: '127.0.0.1', port, security: 'none', user: 'node', from: 'node@example.org' };
  const loginsAfter = async (minutes: number) => {
    clock.shift += minutes * 60_000;
    await node.get(MailLoginWorker).checkIfDue();
    return server.logins.splice(0).length;
  };
  const raised = async () => {
    await pass(clock, 10, node);
    return (await conditionsOf(node)).raised.filter(({ id }) => id === 'undelivered-notifications');
  };
  await node.admin('PUT', '/mail', { settings: { ...settings, password: SMTP_PASSWORD } });
  expect([await loginsAfter(0), await loginsAfter(23 * 60), await raised()]).toEqual([1, 0, []]);

  await server.stop();
  server = await startMailServer(port, 'a new password');
  expect([await loginsAfter(60), await loginsAfter(5), await loginsAfter(5)]).toEqual([1, 1, 0]);
  expect(await raised()).toMatchObject([{ detail: 'The daily login to the mail server has failed.' }]);
  expect((await node.admin<MailResponse>('GET', '/mail')).lastError).toContain('535');

  await node.admin('PUT', '/mail', { settings: { ...settings, password: 'a new password' } });
  expect([await loginsAfter(0), await raised(), server.mails]).toEqual([1, [], []]);
});
