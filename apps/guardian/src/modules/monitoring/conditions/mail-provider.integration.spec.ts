// @tier full
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { Database } from '../../../platform/database/index.js';
import { eventually, type NodeFederation, startTestNodes } from '../../../testing/test-federation.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import { SmtpClient } from '../../notifications/mail/smtp.client.js';
import { ShiftedClock } from '../../reshare/refresh.fixture.js';
import { conditionsOf, pass } from './conditions.fixture.js';

const clock = new ShiftedClock();
let nodes: NodeFederation;
beforeAll(async () => {
  nodes = await startTestNodes(1, () => ({ clock }));
});
afterAll(() => nodes.stop());

it('keeps sending through a provider that can drop warnings, and alerts the operator until she changes it', async () => {
  const node = nodes.nodes[0]!;
  // Replaced first, so that nothing can connect to the provider.
  const send = jest.spyOn(node.get(SmtpClient), 'send').mockResolvedValue();
  jest.spyOn(node.get(SmtpClient), 'verify').mockResolvedValue();
  await node.admin('POST', '/operators', { name: 'ann', role: 'admin', password: 'correct horse battery' });
  await node.get(Database).write((tx) => node.get(OperatorsRepository).setMail(tx, 'ann', 'ann@example.org'));
  const raisedWith = async (host: string) => {
    const settings = { host, port: 587, security: 'starttls', user: '', from: 'node@example.org' };
    await node.admin('PUT', '/mail', { settings });
    await pass(clock, 10, node);
    return (await conditionsOf(node)).raised;
  };
  expect(await raisedWith('smtp-relay.brevo.com')).toMatchObject([
    { id: 'blocking-mail-provider', detail: 'This node sends email through Brevo.' },
  ]);
  await eventually(() => send.mock.calls.length > 0);
  expect(send.mock.calls[0]?.slice(0, 2)).toMatchObject([
    { host: 'smtp-relay.brevo.com' },
    { to: 'ann@example.org', subject: expect.stringContaining('Your mail provider can drop warnings to owners') },
  ]);
  expect(await raisedWith('127.0.0.1')).toEqual([]);
});
