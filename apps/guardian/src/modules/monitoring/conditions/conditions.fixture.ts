// An operator's mailbox and webhook receiver, and the passing of time on in-process nodes.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { ConditionsResponse } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { Webhook } from 'standardwebhooks';
import { Database } from '../../../platform/database/index.js';
import { NodeSeal } from '../../../platform/keystore/index.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { startMailServer } from '../../../testing/mail-server.js';
import { countWhere } from '../../../testing/tables.js';
import { eventually, type FederationNode } from '../../../testing/test-federation.js';
import { OperatorsRepository } from '../../auth/operators.repository.js';
import type { ShiftedClock } from '../../reshare/refresh.fixture.js';
import { ConditionsService } from './conditions.service.js';

export const ALERT_KINDS = ['alert-mail', 'alert-ntfy', 'alert-webhook'];
export const SMTP_PASSWORD = 'password of the mail account';

export const conditionsOf = (node: FederationNode): Promise<ConditionsResponse> => node.admin('GET', '/conditions');
export const raisedOn = async (node: FederationNode): Promise<string[]> =>
  (await conditionsOf(node)).raised.map(({ id }) => id);

/** Lets the nodes probe their peers and check their conditions, all at once, before and after some minutes. */
export async function pass(clock: ShiftedClock, minutes: number, ...nodes: readonly FederationNode[]): Promise<void> {
  const check = async (node: FederationNode): Promise<void> => {
    if (!node.get(NodeSeal).isSealed) await node.admin('GET', '/federation');
    await node.get(ConditionsService).update();
  };
  await Promise.all(nodes.map(check));
  // A jump in time would end the outbox's lease on an alert that is being sent, and repeat it.
  for (const node of nodes)
    for (const kind of ALERT_KINDS)
      await eventually(async () => (await countWhere(node.get(Database), 'outbox', { kind, attempts: 0 })) === 0);
  clock.shift += minutes * 60_000;
  await Promise.all(nodes.map(check));
}

export const countQueued = async (node: FederationNode, kind: string): Promise<number> =>
  countWhere(node.get(Database), 'outbox', { kind });

export type Inbox = Awaited<ReturnType<typeof startInbox>>;

/** Gives a node an operator, a mail server that needs a login, and a webhook. */
export async function startInbox(node: FederationNode) {
  const port = await findFreePort();
  const smtp = await startMailServer(port, SMTP_PASSWORD);
  await node.admin('POST', '/operators', { name: 'ann', role: 'admin', password: 'correct horse battery' });
  await node.get(Database).write((tx) => node.get(OperatorsRepository).setMail(tx, 'ann', 'ann@example.org'));
  const login = { user: 'node', password: SMTP_PASSWORD, from: 'node@example.org' };
  await node.admin('PUT', '/mail', { settings: { host: '127.0.0.1', port, security: 'none', ...login } });
  const events: string[] = [];
  const receiver = { status: 204 };
  const published: { title: string; message: string; click: string; priority: number }[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      if (request.url === '/ntfy/') {
        published.push(JSON.parse(body));
        response.writeHead(200, { 'content-type': 'application/json' }).end('{}');
        return;
      }
      const { 'webhook-id': id, 'webhook-timestamp': at, 'webhook-signature': signature } = request.headers;
      const isSigned = new Webhook(secret).sign(String(id), new Date(Number(at) * 1000), body) === signature;
      const { type, data } = JSON.parse(body) as { type: string; data: { condition: string } };
      if (receiver.status === 204) events.push(`${isSigned ? '' : 'unsigned '}${type} ${data.condition}`);
      response.writeHead(receiver.status).end();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  const { secret } = await node.admin<{ secret: string }>('PUT', '/webhook', { url });
  return {
    smtp,
    receiver,
    secret,
    events,
    published,
    addNtfy: (language: string) =>
      node.admin('PUT', '/ntfy', { settings: { url: `${url}/ntfy/a-topic-for-these-tests`, language } }),
    /** Waits for the queued alerts, and empties the inbox. */
    async take(from = node) {
      from.get(OutboxService).wake();
      for (const kind of ALERT_KINDS) await eventually(async () => (await countQueued(from, kind)) === 0);
      const subjectOf = (mail: string) => /^Subject: Wardkeep: (.*)$/m.exec(mail.replaceAll(/\r\n(?= )/g, ''))?.[1];
      return { subjects: smtp.mails.splice(0).map(subjectOf), events: events.splice(0).sort() };
    },
    stop: () => Promise.all([smtp.stop(), once(server.close(), 'close')]),
  };
}
