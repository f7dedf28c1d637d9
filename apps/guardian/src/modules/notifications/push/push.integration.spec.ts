// @tier ci
import { createServer, type IncomingHttpHeaders, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, pushEndpointField, type SealedBackup } from '@wardkeep/protocol/internal';
import { originOf, signAsOwner } from '@wardkeep/testing';
import { ClockWatch } from '../../../platform/clock/clock.js';
import { OutboxService } from '../../../platform/outbox/outbox.service.js';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { eventually } from '../../../testing/test-federation.js';
import { CheckUpService } from '../../backups/enrolment/check-up.service.js';
import { IDENTITY, keyOf, OPERATOR } from '../../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, heirsOn } from '../../../testing/heirs.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../../testing/claims-node.fixture.js';
import { listRows } from '../../../testing/tables.js';
import { DroppedMailService } from '../mail/dropped-mail.service.js';
import { MailService } from '../mail/mail.service.js';
import { NotificationsModule } from '../notifications.module.js';
import { RejectedWarningsService } from '../queue/rejected-warnings.service.js';
import { VapidService } from './vapid.service.js';

describe('when a push endpoint is validated', () => {
  it.each([
    ['https://push.example/send/abc?token=1', true],
    ['http://127.0.0.1:9/x', true],
    ['http://push.example/send', false],
    ['https://ann:secret@push.example/', false],
    [`https://push.example/${'x'.repeat(1000)}`, false],
  ])('accepts %s: %s', (url, isTaken) => {
    expect(pushEndpointField.safeParse(url).success).toBe(isTaken);
  });
});

describeOnBothEngines('when owners get push notifications', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let server: Server;
  let endpoint: string;
  let status: number;
  let headers: Record<string, string>;
  const taken: { readonly headers: IncomingHttpHeaders; readonly bytes: number; readonly path: string }[] = [];
  beforeEach(async () => {
    // The fake clock stands still. After two seconds the outbox would take it as set back, and end every pause.
    jest.spyOn(ClockWatch.prototype, 'wasSetBack').mockReturnValue(false);
    taken.length = 0;
    status = 201;
    headers = {};
    node = await buildRecoveryNode(await databases.open(), undefined, [NotificationsModule]);
    sealed = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY, plan: EMPTY_PLAN });
    server = createServer((request, response) => {
      let bytes = 0;
      request.on('data', (chunk: Buffer) => (bytes += chunk.length));
      request.on('end', () => {
        taken.push({ headers: request.headers, bytes, path: request.url ?? '' });
        response.writeHead(status, headers).end();
      });
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    endpoint = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/send`;
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await node.stop();
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  });

  const subscribe = (push: string, owner = 'ada') => {
    const nonce = encodeBase64url(systemRng.bytes(32));
    const fields = { issuedAt: node.clock.now(), guardianIndex: OWN_INDEX, nonce, push };
    return node
      .get(CheckUpService)
      .respond(signAsOwner(node.federation, keyOf(owner), 'check-up-request', fields).text);
  };

  it('sends an empty message with the node’s VAPID key, and counts the owner as notified', async () => {
    await subscribe(endpoint);
    const heirs = heirsOn(node);
    const built = await heirs.claim();
    await heirs.certify(built, sealed);
    const waiting = async () => (await node.standing.get(node.db, built.claim.id)).backups[0]?.state.heirs?.waiting;
    await eventually(async () => (await waiting())?.isDoubled === false);
    const last = taken.at(-1)!;
    expect([last.path, last.bytes, last.headers.ttl]).toEqual(['/send', 0, '604800']);
    expect(last.headers.authorization).toMatch(/^vapid t=[\w-]+\.[\w-]+\.[\w-]+, k=/);
    expect(last.headers.authorization).toContain(await node.get(VapidService).publicKey());
  });

  it('notifies the owner of a death notice', async () => {
    await subscribe(endpoint);
    await node.deaths.publish({ identity: IDENTITY, contact: '' }, OPERATOR);
    await eventually(() => taken.length === 1);
    expect(taken[0]?.bytes).toBe(0);
  });

  /** Lets time pass, until the outbox has tried everything that is due. */
  const after = (ms: number) => {
    node.clock.time += ms;
    return eventually(async () => {
      node.get(OutboxService).wake();
      return (await node.count('outbox', `due_at <= ${node.clock.now()}`)) === 0;
    });
  };
  const approveOne = async () => {
    // The fixture makes one claim per point in time.
    node.clock.time += 1;
    await node.voteAs(node.others[0]!, (await node.openClaim()).claim.id);
    await after(0);
  };

  it('wakes a browser once for a claim on three items under two keys', async () => {
    await node.enrol('ada', undefined, { origin: originOf(keyOf('ada'), 'second') });
    await node.enrol('other key');
    for (const owner of ['ada', 'other key']) await subscribe(endpoint, owner);
    await approveOne();
    expect(taken).toHaveLength(1);
  });

  it.each([
    [404, 0],
    [410, 0],
    [403, 1],
  ])('gives up after a %i, keeps %i subscriptions, and does not count the owner as notified', async (code, kept) => {
    status = code;
    const heirs = heirsOn(node);
    await subscribe(endpoint);
    const built = await heirs.claim();
    await heirs.certify(built, sealed);
    await after(0);
    expect([await node.count('push_subscriptions'), await node.count('owner_notices')]).toEqual([kept, 0]);
    expect(await node.get(RejectedWarningsService).listClaims()).toHaveLength(1);
    expect((await node.get(MailService).describe()).push).toMatchObject({
      waiting: 0,
      rejected: taken.length,
      lastRejection: { error: expect.stringContaining(`status ${code}`) },
    });
  });

  it('waits for Retry-After, and gives each warning its own topic, which a retry keeps', async () => {
    [status, headers] = [429, { 'retry-after': '3600' }];
    await subscribe(endpoint);
    await approveOne();
    status = 201;
    await approveOne();
    await after(3_599_000);
    expect([taken.length, await node.count('notices', "recipient LIKE 'push/%' AND sent_at IS NOT NULL")]).toEqual([
      1, 0,
    ]);
    await after(1000);
    const topics = taken.map((each) => each.headers.topic);
    expect([topics.length, new Set(topics).size]).toEqual([3, 2]);
    expect(topics[0]).toMatch(/^[\w-]{32}$/);
  });

  it('retries a minute after a 406, with the same VAPID token', async () => {
    status = 406;
    await subscribe(endpoint);
    await approveOne();
    status = 201;
    await after(59_000);
    expect(taken).toHaveLength(1);
    await after(1000);
    expect([taken.length, await node.count('notices', 'sent_at IS NOT NULL')]).toEqual([2, 1]);
    expect(taken[1]?.headers.authorization).toBe(taken[0]?.headers.authorization);
  });

  it('resends a warning that an earlier release dropped after a 406, but none after a 403', async () => {
    status = 403;
    await subscribe(endpoint);
    await approveOne();
    status = 201;
    const restart = async () => {
      await node.get(DroppedMailService).onApplicationBootstrap();
      await after(0);
      return taken.length;
    };
    expect(await restart()).toBe(1);
    await node.db.write((tx) => tx.execute("UPDATE notices SET refusal = replace(refusal, '403', '406')"));
    expect([await restart(), await restart()]).toEqual([2, 2]);
  });

  it('keeps one VAPID token for each push service for six hours, unless the clock is set back', async () => {
    const tokens: unknown[] = [];
    for (const [hours, url] of [
      [0, 'a.example/1'],
      [0, 'b.example/1'],
      [5, 'a.example/2'],
      [1, 'a.example/1'],
      [-1, 'a.example/1'],
    ] as const) {
      node.clock.time += hours * 3_600_000;
      tokens.push((await node.get(VapidService).headersFor(`https://${url}`)).authorization);
    }
    expect(tokens.map((token) => tokens.indexOf(token))).toEqual([0, 1, 0, 3, 4]);
  });

  it('stores an owner’s newest eight subscriptions encrypted, and none for a key without backups', async () => {
    for (let at = 0; at < 10; at++) {
      node.clock.time += 1;
      await subscribe(`${endpoint}/${String(at)}`);
    }
    expect(await node.count('push_subscriptions')).toBe(8);
    const rows = await listRows(node.db, 'push_subscriptions', {});
    expect(rows.some(({ sealed: bytes }) => Buffer.from(bytes).includes('127.0.0.1'))).toBe(false);
    await subscribe(endpoint, 'stranger');
    expect(await node.count('push_subscriptions')).toBe(8);
  });
});
