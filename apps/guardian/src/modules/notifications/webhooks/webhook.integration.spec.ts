// @tier ci
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { webhookRequest } from '@wardkeep/operator';
import { Webhook } from 'standardwebhooks';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { eventually } from '../../../testing/test-federation.js';
import { OPERATOR } from '../../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { findRow } from '../../../testing/tables.js';
import { NotificationsModule } from '../notifications.module.js';
import { WebhookService } from './webhook.service.js';

describe('when a webhook URL is validated', () => {
  it.each(['http://hooks.example', 'https://ann:secret@hooks.example', 'ftp://hooks.example'])('rejects %s', (url) => {
    expect(webhookRequest.safeParse({ url }).success).toBe(false);
  });
});

describeOnBothEngines('when claim events are sent to the webhook', (databases) => {
  let node: RecoveryNode;
  let server: Server;
  let url: string;
  let answers: { readonly status: number; readonly headers?: Record<string, string> }[];
  const taken: { readonly headers: IncomingHttpHeaders; readonly body: string; readonly path: string }[] = [];
  beforeEach(async () => {
    taken.length = 0;
    answers = [];
    node = await buildRecoveryNode(await databases.open(), undefined, [NotificationsModule]);
    server = createServer((request, response) => {
      let body = '';
      request.on('data', (chunk: Buffer) => (body += chunk.toString()));
      request.on('end', () => {
        taken.push({ headers: request.headers, body, path: request.url ?? '' });
        const { status, headers } = answers.shift() ?? { status: 204 };
        response.writeHead(status, headers).end();
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}`;
  });
  afterEach(async () => {
    await node.stop();
    await new Promise((resolve) => server.close(resolve));
  });

  const approveOne = async () => {
    // The fixture makes one claim per point in time.
    node.clock.time += 1000;
    const { claim } = await node.openClaim();
    await node.voteAs(node.others[0]!, claim.id);
    return claim.id;
  };

  const describeWebhook = () => node.get(WebhookService).describe();
  const delivered = () => node.count('notices', "recipient = 'webhook' AND sent_at IS NOT NULL");
  /** Lets time pass, until the outbox has tried everything that is due. */
  const after = (ms: number) => {
    node.clock.time += ms;
    return eventually(async () => {
      node.get(OutboxService).wake();
      return (await node.count('outbox', `due_at <= ${node.clock.now()}`)) === 0;
    });
  };

  it('sends nothing, not even a new event, before the time in Retry-After', async () => {
    await node.get(WebhookService).set(OPERATOR, { url });
    answers = [{ status: 503, headers: { 'retry-after': new Date(node.clock.now() + 3_600_000).toUTCString() } }];
    await approveOne();
    await after(0);
    await approveOne();
    await after(3_590_000);
    expect([taken.length, await delivered()]).toEqual([1, 0]);
    await after(300_000);
    expect([taken.length, await delivered(), await node.count('outbox', "kind = 'pause'")]).toEqual([3, 2, 0]);
  });

  it('is disabled by a 410, and gets the missed events with the same secret once it is resumed', async () => {
    const webhook = node.get(WebhookService);
    await expect(webhook.resume(OPERATOR)).rejects.toMatchObject({ code: 'WEBHOOK_NOT_SET' });
    const { secret } = await webhook.set(OPERATOR, { url });
    answers = [{ status: 410 }];
    await approveOne();
    const disabledAt = node.clock.now();
    await after(0);
    await approveOne();
    await after(0);
    await after(86_400_000);
    expect([taken.length, await delivered()]).toEqual([1, 0]);
    expect(await describeWebhook()).toMatchObject({ waiting: 2, stopped: 2, disabledAt });
    await webhook.resume(OPERATOR);
    await after(0);
    expect(await describeWebhook()).toEqual({ url, waiting: 0, lastError: null, stopped: 0, disabledAt: null });
    expect([await delivered(), await node.count('audit_entries', "action = 'webhook.resume'")]).toEqual([2, 1]);
    const { headers, body } = taken.at(-1)!;
    const signature = new Webhook(secret!).sign(headers['webhook-id'] as string, new Date(node.clock.now()), body);
    expect(headers['webhook-signature']).toBe(signature);
  });

  it('stops only the message that got a permanent error, until the URL is saved again', async () => {
    await node.get(WebhookService).set(OPERATOR, { url });
    answers = [{ status: 400 }];
    await approveOne();
    await after(0);
    await approveOne();
    await after(86_400_000);
    expect([taken.length, await delivered()]).toEqual([2, 1]);
    const lastError = 'webhook responded with status 400';
    expect(await describeWebhook()).toEqual({ url, waiting: 1, lastError, stopped: 1, disabledAt: null });
    await node.get(WebhookService).set(OPERATOR, { url: `${url}/new` });
    await after(0);
    expect([taken.at(-1)?.path, await delivered()]).toEqual(['/new', 2]);
  });

  it('signs each event, and includes no personal data', async () => {
    const { secret } = await node.get(WebhookService).set(OPERATOR, { url: `${url}/hook` });
    const claimId = await approveOne();
    await eventually(() => taken.length === 1);
    const [{ headers, body, path } = taken[0]!] = taken;
    expect(path).toBe('/hook');
    const at = new Date(node.clock.now());
    expect(JSON.parse(body)).toEqual({
      type: 'claim.opened',
      timestamp: at.toISOString(),
      data: { claimId, backupIds: [] },
    });
    const id = headers['webhook-id'] as string;
    expect(headers['webhook-timestamp']).toBe(String(at.getTime() / 1000));
    expect(headers['webhook-signature']).toBe(new Webhook(secret!).sign(id, at, body));
  });

  it('follows no redirect, and retries with the same id', async () => {
    await node.get(WebhookService).set(OPERATOR, { url });
    answers = [{ status: 307, headers: { location: `${url}/elsewhere` } }];
    await approveOne();
    await eventually(async () => (await node.get(WebhookService).describe()).lastError !== null);
    expect((await node.get(WebhookService).describe()).lastError).toBe('webhook responded with status 307');
    node.clock.time += 60_000;
    node.get(OutboxService).wake();
    await eventually(() => taken.length === 2);
    expect(taken.map(({ path }) => path)).toEqual(['/', '/']);
    expect(taken[1]?.headers['webhook-id']).toBe(taken[0]?.headers['webhook-id']);
  });

  it('stores the secret encrypted, rotates it on each save, and sends nothing once turned off', async () => {
    const webhook = node.get(WebhookService);
    const first = await webhook.set(OPERATOR, { url });
    const second = await webhook.set(OPERATOR, { url });
    expect(second.secret).not.toBe(first.secret);
    expect(await webhook.describe()).toEqual({ url, waiting: 0, lastError: null, stopped: 0, disabledAt: null });
    const stored = (await findRow(node.db, 'settings', { key: 'webhook' }))?.value;
    expect(stored).toContain(url);
    expect(stored).not.toContain(second.secret!.slice('whsec_'.length));
    expect(await webhook.set(OPERATOR, { url: null })).toMatchObject({ url: null, secret: null });
    await approveOne();
    await eventually(async () => (await node.count('outbox', "kind = 'news'")) === 0);
    expect([taken.length, await node.count('outbox', "kind = 'webhook'")]).toEqual([0, 0]);
  });
});
