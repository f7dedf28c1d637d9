// @tier ci
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildPolicy, EMPTY_PLAN, parseInvite, verifyUrlAnnouncement } from '@wardkeep/protocol/internal';
import { announceUrls, guardianAt } from '@wardkeep/testing';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { Database } from '../../platform/database/index.js';
import { OutboxService } from '../../platform/outbox/outbox.service.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { type MailServer, startMailServer } from '../../testing/mail-server.js';
import { eventually, type FederationNode } from '../../testing/test-federation.js';
import { PushSubscriptionRepository } from './push/push-subscription.repository.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerUnreachableError } from '../peers/transport.js';
import { IDENTITY, keyOf } from '../../testing/claimants.fixture.js';
import { INHERITANCE_POLICY, DAY, NOTARY } from '../../testing/heirs.fixture.js';
import { countWhere } from '../../testing/tables.js';
import { enrolOn } from '../reshare/enrolled.fixture.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { Lifetime } from '../reshare/lifetime.fixture.js';
import { StatementService } from '../statements/statement.service.js';
import { BATCH_PAUSE_MS, OWNERS_PER_BATCH } from './mail/guardian-change-mail.service.js';
import { GuardianChangeWorker } from './guardian-change.worker.js';
import { MailTurnService } from './mail/mail-turn.service.js';
import { headerOf, type MailingNode, reach, startMailingNode } from './mailing-node.fixture.js';

const HOUR = 3_600_000;
const TO_OWNER = 'ada@example.org: Wardkeep: Your guardians have changed';
const TO_EXECUTOR = 'notary@example.org: Wardkeep: New addresses to keep';

describeOnBothEngines('when the guardians change', (databases) => {
  let notified: MailingNode;
  let node: MailingNode['node'];
  let peersSay: string | null;
  const work = () => node.get(GuardianChangeWorker).work();
  const status = () => node.get(MailTurnService).statusOf(2);
  async function after(ms: number): Promise<string[]> {
    node.clock.time += ms;
    await work();
    return notified.read();
  }

  beforeEach(async () => {
    notified = await startMailingNode(await databases.open());
    ({ node } = notified);
    peersSay = null;
    node.peers.answer = async () => {
      if (peersSay === null) throw new PeerUnreachableError('CONNECTION_FAILED', 'peer is down');
      return { status: peersSay };
    };
    await work();
  });
  afterEach(async () => {
    jest.restoreAllMocks();
    await notified.stop();
  });

  it('mails owners and executors once each, in their language, and nobody else', async () => {
    await notified.start();
    const executors = [{ digest: NOTARY, nonce: NOTARY, identity: IDENTITY, ...reach('notary') }];
    const bo = await node.enrol('bo', undefined, {
      heirs: INHERITANCE_POLICY,
      plan: { ...EMPTY_PLAN, owner: reach('bo', 'es'), executors },
    });
    await node.moveOn(notified.sealed, bo);
    expect(await after(0)).toEqual([TO_OWNER, 'bo@example.org: Wardkeep: Sus guardianes han cambiado', TO_EXECUTOR]);
    expect(await status()).toBe('done');
    await node.moveTo({});
    expect(await after(DAY)).toEqual([]);
  });

  it.each([
    ['only the new heir', false, []],
    ['both heirs, if a report disputes the change', true, [TO_EXECUTOR]],
  ])('after a change of heirs, mails %s', async (_, isReported, former) => {
    await notified.start();
    const { backupId, ownerKey } = notified.sealed.manifest.body.header;
    const since = node.clock.now() + DAY;
    node.clock.time += 2 * DAY;
    const executors = [{ digest: ownerKey, nonce: NOTARY, identity: IDENTITY, ...reach('rolf') }];
    const { paths } = notified.sealed.policy.body;
    const changed = { ...paths, inheritance: { ...INHERITANCE_POLICY, executors: [{ digest: ownerKey }] } };
    const policy = { number: 2, paths: changed, plan: { ...EMPTY_PLAN, owner: reach('ada'), executors } };
    const said = { membership: node.federation.membership, ownerKey: keyOf('ada'), issuedAt: node.clock.now() };
    const built = await buildPolicy({ ...said, backupId, policy }, systemRng);
    await node.statements.accept({ text: built.policy.text, parcels: [...built.parcels] }, 'client');
    const { claim } = await node.openClaim();
    for (const index of node.quorum) await node.voteAs(index, claim.id);
    const about = { claimId: claim.id, backupId, ownerKey, since };
    if (isReported) for (const index of node.quorum) await node.takeAs(index, 'dated-override', about);
    await notified.read();
    await node.moveOn(notified.sealed);
    const addresses = (await after(0)).filter((mail) => mail.includes('New addresses'));
    expect(addresses).toEqual([...former, 'rolf@example.org: Wardkeep: New addresses to keep']);
  });

  it('mails no heir of a version that she has replaced with one that has no heirs', async () => {
    await notified.start();
    const plan = { ...EMPTY_PLAN, owner: reach('ada') };
    const renewed = await node.enrol('ada', undefined, { backupVersion: 2, number: 2, plan });
    await notified.read();
    await node.moveOn(notified.sealed, renewed);
    expect(await after(0)).toEqual([TO_OWNER]);
  });

  it('tells the owner that fewer guardians now suffice to approve a claim', async () => {
    const { mails } = await notified.start();
    const choices = { leaving: node.others.slice(-2), recoverThreshold: 2, approvalThreshold: 2 };
    await node.moveTo(choices, notified.sealed);
    await work();
    await notified.settle();
    const sentence = '2 of them can now approve a claim; it used to take 3.';
    const told = mails.filter((mail) => mail.replaceAll('=\r\n', '').includes(sentence));
    expect(told.map((mail) => headerOf(mail, 'To'))).toEqual(['ada@example.org']);
  });

  it('mails the same guardians again if their approval threshold falls, but not if it rises', async () => {
    await notified.start();
    await node.moveTo({ approvalThreshold: 4 });
    expect(await after(HOUR)).toEqual([]);
    await node.moveTo({ approvalThreshold: 3 });
    expect(await after(HOUR)).toEqual([TO_OWNER, TO_EXECUTOR]);
  });

  it('mails after a refresh only if an address has changed', async () => {
    await notified.start();
    const refreshWith = async (url: string): Promise<string[]> => {
      await node.moveTo({});
      const { signing } = guardianAt(node.federation, 2);
      const { text, body } = announceUrls(signing, [url], node.clock.now(), node.config.epoch);
      await node.db.write((tx) =>
        node.get(AnnouncementRepository).save(tx, verifyUrlAnnouncement(text, body.signer.key)),
      );
      return after(HOUR);
    };
    expect([await refreshWith('https://old.example'), await refreshWith('https://old.example')]).toEqual([[], []]);
    expect(await refreshWith('https://new.example')).toEqual([TO_OWNER, TO_EXECUTOR]);
  });

  it('paces the batches, continues from the stored position, and is not stopped by a refresh', async () => {
    await notified.start();
    const before = Array.from({ length: 2 * OWNERS_PER_BATCH }, (_, at) => `!${String(at).padStart(3, '0')}`);
    const owners = [...before, notified.sealed.manifest.body.header.ownerKey];
    const listing = jest
      .spyOn(node.backups, 'listOwners')
      .mockImplementation(async (_, last, limit) => owners.filter((key) => key > last).slice(0, limit));
    await node.moveOn(notified.sealed);
    expect([await after(0), await after(BATCH_PAUSE_MS - 1), await status()]).toEqual([[], [], 'sending']);
    await node.moveTo({});
    expect([await after(1), await after(BATCH_PAUSE_MS)]).toEqual([[], [TO_OWNER, TO_EXECUTOR]]);
    expect(listing.mock.calls.map(([, last]) => last)).toEqual(['', '!099', '!199']);
  });

  it('is not held up by a batch that was due while its clock was ahead', async () => {
    await notified.start();
    const before = Array.from({ length: OWNERS_PER_BATCH }, (_, at) => `!${String(at).padStart(3, '0')}`);
    const owners = [...before, notified.sealed.manifest.body.header.ownerKey];
    jest
      .spyOn(node.backups, 'listOwners')
      .mockImplementation(async (_, last, limit) => owners.filter((key) => key > last).slice(0, limit));
    await node.moveOn(notified.sealed);
    const agrees = jest.spyOn(node.get(PeerStatusService), 'agreesWith').mockReturnValue(false);
    await after(40 * DAY);
    agrees.mockReturnValue(true);
    expect([await after(-40 * DAY), await after(BATCH_PAUSE_MS)]).toEqual([[], [TO_OWNER, TO_EXECUTOR]]);
  });

  it('waits while a peer is sending, and takes over when that one is gone', async () => {
    await notified.start();
    peersSay = 'sending';
    await node.moveOn(notified.sealed);
    expect(await after(0)).toEqual([]);
    peersSay = null;
    expect(await after(0)).toEqual([TO_OWNER, TO_EXECUTOR]);
  });

  it('leaves the work to a peer while its mail server is down, and drops its own copies afterwards', async () => {
    await node.moveOn(notified.sealed);
    await work();
    expect([await status(), await node.count('outbox')]).toEqual(['idle', 2]);
    peersSay = 'done';
    node.clock.time += HOUR;
    await work();
    await notified.settle();
    await notified.start();
    expect([await after(HOUR), await status()]).toEqual([[], 'done']);
  });

  it('waits at most an hour for a backup that is neither in the new epoch nor quarantined', async () => {
    await notified.start();
    await node.moveOn();
    expect([await after(HOUR - 1), await status()]).toEqual([[], 'idle']);
    expect(await after(1)).toEqual([TO_OWNER, TO_EXECUTOR]);
  });

  it('gives a change up after 60 days', async () => {
    await notified.start();
    await node.moveOn(notified.sealed);
    expect(await after(60 * DAY)).toEqual([]);
  });
});

describe('when a reshare replaces a guardian, and the first one has no mail server', () => {
  const life = new Lifetime();
  let inbox: MailServer;
  let pushService: Server;
  const woken: string[] = [];
  let leaver: FederationNode;

  beforeAll(async () => {
    await life.found();
    leaver = life.guardians[2]!;
    const { ownerKey, manifest } = await enrolOn(life.guardians);
    const plan = { ...EMPTY_PLAN, owner: { contact: '', mail: 'ada@example.org', language: 'en' } };
    const { backupId, ownerKey: owner } = manifest.body.header;
    const membership = await leaver.get(FederationService).current();
    const said = { number: 2, paths: { recovery: {} }, plan };
    const input = { membership, ownerKey, backupId, policy: said, issuedAt: life.clock.now() };
    const { policy, parcels } = await buildPolicy(input, systemRng);
    for (const node of life.guardians)
      await node.get(StatementService).accept({ text: policy.text, parcels: [...parcels] }, 'client');
    pushService = createServer((request, response) => response.writeHead(201).end(() => woken.push(request.url!)));
    await once(pushService.listen(0, '127.0.0.1'), 'listening');
    for (const [path, node, key] of [
      ['/staying', life.first, owner],
      ['/leaving', leaver, owner],
      ['/no-backup', leaver, 'other'],
    ] as const) {
      const endpoint = `http://127.0.0.1:${String((pushService.address() as AddressInfo).port)}${path}`;
      await node.get(Database).write((tx) => node.get(PushSubscriptionRepository).save(tx, key, endpoint, 0));
    }
    await life.replace([leaver]);
    await leaver.start();
  });
  afterAll(async () => {
    await life.stop();
    await inbox?.stop();
    pushService.closeAllConnections();
    await once(pushService.close(), 'close');
  });

  it('wakes the browsers that a staying and the departed guardian know', async () => {
    await eventually(async () => (await countWhere(leaver.get(Database), 'push_subscriptions', {})) === 0);
    await life.first.get(GuardianChangeWorker).work();
    await eventually(() => woken.length >= 2);
    expect([...new Set(woken)].toSorted()).toEqual(['/leaving', '/staying']);
  });

  it('sends one mail with the current addresses, from the next guardian in its turn', async () => {
    const port = await findFreePort();
    inbox = await startMailServer(port, '');
    const [first, second, newcomer] = life.guardians as [FederationNode, FederationNode, FederationNode];
    for (const [name, node] of Object.entries({ second, newcomer })) {
      const settings = { host: '127.0.0.1', port, security: 'none', user: '', from: `${name}@example.org` };
      await node.admin('PUT', '/mail', { settings });
    }
    const sentAfter = async (ms: number): Promise<string[]> => {
      life.clock.shift += ms;
      for (const node of life.guardians) {
        await node.get(GuardianChangeWorker).work();
        await eventually(async () => (await node.get(OutboxService).describe('change-mail')).waiting === 0);
      }
      return inbox.mails.map((mail) => headerOf(mail, 'From'));
    };
    expect(await sentAfter(0)).toEqual([]);
    expect(await sentAfter(HOUR)).toEqual(['second@example.org']);
    expect(await sentAfter(DAY)).toEqual(['second@example.org']);
    expect(await newcomer.get(MailTurnService).statusOf(2)).toBe('done');
    const [code] = /wk1\w+/.exec(inbox.mails[0]!.replaceAll('=\r\n', '').replaceAll('=3D', '='))!;
    const ports = parseInvite(code).guardianUrls.map((url) => Number(new URL(url).port));
    expect(ports).toEqual([second.port, first.port, newcomer.port]);
  });
});
