// @tier ci
import { once } from 'node:events';
import { copyFile, readFile, writeFile } from 'node:fs/promises';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { encodeBase64url, generateSigningKeyPair, systemRng, utf8 } from '@wardkeep/crypto/internal';
import { getGuardian, PEER_HEADER, signStatement } from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { RollbackService } from '../../platform/rollback/rollback.service.js';
import { startMovedFederation } from '../../testing/move-nodes.js';
import {
  eventually,
  type FederationNode,
  isActing,
  startFederationWithHome,
  type NodeFederation,
} from '../../testing/test-federation.js';
import { FederationService } from '../membership/federation.service.js';
import { SOFTWARE_VERSION } from '../membership/software-version.js';
import { ReadinessGuardService } from '../peers/readiness-guard.service.js';
import { LogService } from '../log/log.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { signPeerHeader } from '../peers/peer-header.js';
import { PeerStatusService } from '../peers/peer-status.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { PeerHoldingsService } from './peer-holdings.service.js';
import { PushService } from './push.service.js';
import { PullService } from './pull.service.js';
import { SharedStatementService } from './shared-statement.service.js';

/** The epochs under test: how to start each, and the index of its third guardian. */
const EPOCHS = [
  { epoch: 1, last: 3, start: () => startFederationWithHome(3) },
  { epoch: 2, last: 4, start: startMovedFederation },
];

describe.each(EPOCHS)('in epoch $epoch', ({ epoch, last, start }) => {
  let federation: NodeFederation;
  let first: FederationNode;
  let second: FederationNode;
  let third: FederationNode;

  beforeAll(async () => {
    federation = await start();
    [first, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  });
  afterAll(() => federation.stop());

  const invite = async (node: FederationNode): Promise<string> => (await node.admin('POST', '/invites', {})).inviteId;
  const knows = async (node: FederationNode, inviteId: string): Promise<boolean> =>
    (await node.admin('GET', '/invites')).invites.some((each: { inviteId: string }) => each.inviteId === inviteId);
  const reaches = (node: FederationNode, inviteId: string) => eventually(() => knows(node, inviteId));

  describe('when a guardian signs a statement', () => {
    it('reaches every peer, and is logged once on each', async () => {
      const inviteId = await invite(first);
      for (const node of federation.nodes) await reaches(node, inviteId);
      await eventually(async () => (await third.admin('GET', '/log/checkpoint')).size >= 5);
      const { entries } = await third.admin('GET', '/log');
      const ids = entries.map(({ id }: { id: string }) => id);
      expect(new Set(ids).size).toBe(ids.length);
      expect(entries.map(({ index }: { index: number }) => index)).toEqual(ids.map((_: string, at: number) => at));
      expect((await third.admin('GET', '/log/equivocations')).equivocations).toEqual([]);
    });

    it('is known to be held by the peer that pushed it, and by no peer that is down', async () => {
      await third.stop();
      const inviteId = await invite(first);
      const holdings = second.get(PeerHoldingsService);
      await reaches(second, inviteId);
      const { id } = (await second.get(StatementRepository).list(second.get(Database), {}, ['invite'])).at(-1)!;
      await eventually(() => holdings.holds(1, id));
      expect(holdings.holds(last, id)).toBe(false);
      await third.start();
      await reaches(third, inviteId);
      for (const node of federation.nodes) await eventually(() => isActing(node));
    });

    it('is marked as relayed by every node but its origin', async () => {
      const inviteId = await invite(first);
      await reaches(second, inviteId);
      const sentBy = async (node: FederationNode) => {
        const size = await node.get(LogService).size();
        const all = await node.get(SharedStatementService).page(0, size, 1000);
        return all.map(({ wire }) => wire).find(({ text }) => text.includes(inviteId));
      };
      await eventually(async () => (await sentBy(second)) !== undefined);
      expect(await sentBy(second)).toHaveProperty('relayed', true);
      expect(await sentBy(first)).not.toHaveProperty('relayed');
    });

    it('is not read from the database for a peer that stays down', async () => {
      await second.stop();
      await reaches(third, await invite(first));
      await eventually(() => first.get(PeerStatusService).isUnreachable(2));
      const read = jest.spyOn(first.get(StatementRepository), 'listShared');
      await expect(first.get(PushService).push(2, AbortSignal.timeout(10_000))).rejects.toMatchObject({
        name: 'PeerUnreachableError',
        code: 'CONNECTION_FAILED',
      });
      expect(read.mock.calls.filter(([, , , peer]) => peer === 2)).toEqual([]);
      read.mockRestore();
      await second.start();
      for (const node of federation.nodes) await eventually(() => isActing(node));
    });

    it('reaches a peer that was down through a relaying node', async () => {
      await second.stop();
      const inviteId = await invite(first);
      await reaches(third, inviteId);
      await first.stop();
      await second.start();
      await reaches(second, inviteId);
      expect(await knows(second, inviteId)).toBe(true);
      await first.start();
      for (const node of federation.nodes) await eventually(() => isActing(node));
    });
  });

  describe('when a database is rolled back', () => {
    const putBack = async () => (await first.admin('GET', '/federation')).putBack;
    const claim = (formerDestroyed: boolean) =>
      first.call('console', 'POST', '/admin/v1/node/claim-instance', { body: { formerDestroyed } });

    it('throws DATABASE_PUT_BACK until enough others have acknowledged it as a new instance', async () => {
      await first.stop();
      const file = join(first.folder, 'guardian.db');
      await copyFile(file, `${file}.yesterday`);
      await first.start();
      const inviteId = await invite(first);
      await reaches(second, inviteId);
      await Promise.all(federation.nodes.map((node) => node.stop()));
      await copyFile(`${file}.yesterday`, file);

      await first.start();
      expect(await knows(first, inviteId)).toBe(false);
      await expect(first.get(ReadinessGuardService).ensure()).rejects.toMatchObject({
        code: 'DATABASE_PUT_BACK',
        status: 503,
      });
      const ready = await first.call('public', 'GET', '/health/ready');
      expect([ready.status, ready.body.checks.acting]).toEqual([503, false]);
      expect((await claim(false)).body).toMatchObject({ code: 'NOT_CAUGHT_UP', missing: [2, last] });
      expect(await putBack()).toMatchObject({ isRestored: false, generation: null, missing: [2, last] });

      await second.start();
      await reaches(first, inviteId);
      await eventually(async () => (await putBack()).acknowledged.join() === '2');
      expect(await putBack()).toMatchObject({ generation: 2, needed: 2, isSplit: false, missing: [last] });
      await expect(first.get(ReadinessGuardService).ensure()).rejects.toMatchObject({ code: 'DATABASE_PUT_BACK' });
      await third.start();
      await eventually(() => isActing(first));
      await first.get(ReadinessGuardService).ensure();
      expect((await first.call('public', 'GET', '/health/ready')).status).toBe(200);
      expect((await claim(false)).body.code).toBe('NOT_PUT_BACK');
      for (const node of federation.nodes) {
        await eventually(async () => (await node.admin('GET', '/federation')).instances.length === 1);
        await eventually(() => isActing(node));
      }
      await reaches(third, await invite(first));
    });

    it('resumes with fewer acknowledgements if the old machine is declared destroyed, which peers see', async () => {
      await third.stop();
      await first.get(Database).write((tx) => tx.execute("UPDATE settings SET value = '0' WHERE key LIKE 'starts/%'"));
      // Read at the moment of the rollback, because a background pull may end right after it.
      const [gate, membership] = [first.get(ReadinessGuardService), await first.get(FederationService).current()];
      const missing: (readonly number[])[] = [];
      first.get(RollbackService).onRollback(() => missing.push(gate.missing(membership)));
      await first.get(RollbackService).raise();
      expect(missing[0]).toEqual([2, last]);
      await first.get(PullService).pull(2, new AbortController().signal);
      await eventually(async () => (await putBack()).acknowledged.length === 1);
      expect((await claim(true)).body).toEqual({ generation: 4 });
      await eventually(() => isActing(first));
      await third.start();
      const instances = [{ guardian: 1, generation: 4, isAttended: true }];
      for (const node of federation.nodes) {
        await eventually(async () => {
          const shown = (await node.admin('GET', '/federation')).instances;
          return JSON.stringify(shown) === JSON.stringify(instances);
        });
        await eventually(() => isActing(node));
      }
    });

    it('throws NOT_ACTING after any other start until it has caught up with q - 1 peers', async () => {
      await Promise.all([second.stop(), third.stop()]);
      await first.stop();
      await first.start();
      await expect(first.get(ReadinessGuardService).ensure()).rejects.toMatchObject({
        code: 'NOT_ACTING',
        status: 503,
      });
      await second.start();
      await eventually(() => isActing(first));
      await third.start();
      await eventually(() => isActing(third));
    });
  });

  describe('when a node announces new URLs', () => {
    it('updates its peers, which use the first of the newest URLs that responds', async () => {
      const real = `http://127.0.0.1:${second.port}`;
      const urls = ['http://127.0.0.1:1', real];
      await second.admin('POST', '/federation/urls', { urls });
      const urlsOnFirst = async () => {
        const { peers } = await first.admin('GET', '/federation');
        return peers.find(({ index }: { index: number }) => index === 2);
      };
      await eventually(async () => JSON.stringify((await urlsOnFirst()).urls) === JSON.stringify(urls));
      expect(await urlsOnFirst()).toMatchObject({ problem: null, reachable: true, softwareVersion: SOFTWARE_VERSION });
      const inviteId = await invite(first);
      await reaches(second, inviteId);
      const refused = await second.call('console', 'POST', '/admin/v1/federation/urls', {
        body: { urls: ['http://example.org'] },
      });
      expect(refused.body.code).toBe('BODY_INVALID');
    });

    it('announces its guardian’s contact, which a later change of URLs keeps', async () => {
      const urls = [`http://127.0.0.1:${second.port}`];
      const contact = '+41 44 000 00 00, ask for Nora';
      const seenByFirst = async () => {
        const { config } = await first.admin('GET', '/federation');
        const { contact: seen, urls: at } = config.guardians.find(({ index }: { index: number }) => index === 2);
        return JSON.stringify([seen, at]);
      };
      await second.admin('POST', '/federation/urls', { urls, contact });
      await eventually(async () => (await seenByFirst()) === JSON.stringify([contact, urls]));
      const more = [...urls, 'http://127.0.0.1:1'];
      await second.admin('POST', '/federation/urls', { urls: more });
      await eventually(async () => (await seenByFirst()) === JSON.stringify([contact, more]));
      expect((await second.admin('GET', '/card')).contact).toBe(contact);
    });
  });

  describe('when a node is started under another url', () => {
    it('is found there by its peers', async () => {
      const file = join(third.folder, 'node.json');
      const port = await findFreePort();
      const publicUrl = `http://127.0.0.1:${port}`;
      await third.stop();
      const json = JSON.parse(await readFile(file, 'utf8')) as { public: object };
      await writeFile(file, JSON.stringify({ ...json, publicUrl, public: { ...json.public, port } }));
      await third.start();
      await eventually(async () => {
        const { peers } = await first.admin('GET', '/federation');
        const found = peers.find(({ index }: { index: number }) => index === last);
        return found.urls[0] === publicUrl && found.problem === null;
      });
      expect((await third.admin('GET', '/card')).urls).toEqual([publicUrl]);
    });
  });

  describe('when a request claims to be from a peer', () => {
    const body = JSON.stringify({ ids: [] });
    const send = async (header: string | undefined, sent = body, node = second) =>
      (
        await node.call('public', 'POST', '/peer/v1/offer', {
          raw: sent,
          ...(header === undefined ? {} : { headers: { [PEER_HEADER]: header } }),
        })
      ).body;
    const headerFor = async (recipient: number, changes: { at?: number; index?: number; path?: string } = {}) => {
      const { current } = await first.get(FederationService).current();
      const recipientKey = getGuardian(current, recipient).signingKey;
      const { path = '/peer/v1/offer', at = Date.now(), index = 1 } = changes;
      const signed = { method: 'POST', path, recipientKey, body: utf8(body) };
      return signPeerHeader(signed, index, first.get(Keystore).signingKey(epoch), at, systemRng.bytes(16));
    };

    it('accepts a peer’s request, and throws PEER_NONCE_USED for a replay', async () => {
      const header = await headerFor(2);
      expect(await send(header)).toEqual({ wanted: [], responseSignature: expect.any(Object) });
      expect((await send(header)).code).toBe('PEER_NONCE_USED');
    });

    it('throws PROTOCOL_VERSION_DIFFERS with its own version for a peer of another version', async () => {
      const later = (await headerFor(2)).replace(/^1/, '2');
      expect(await send(later)).toMatchObject({ code: 'PROTOCOL_VERSION_DIFFERS', status: 409, protocolVersion: 1 });
      expect((await send('3.something else')).detail).toMatch('version 1 of the protocol, got 3');
    });

    it('throws PEER_UNAUTHENTICATED for a missing header, or a wrong recipient, path or index', async () => {
      for (const header of [
        undefined,
        'x',
        await headerFor(last),
        await headerFor(2, { path: '/peer/v1/pull' }),
        await headerFor(2, { index: last }),
        await headerFor(2, { index: 2 }),
        await headerFor(2, { index: 9 }),
      ]) {
        expect((await send(header)).code).toBe('PEER_UNAUTHENTICATED');
      }
    });

    it('throws BODY_DIGEST_MISMATCH for an altered body, and authenticates before parsing', async () => {
      expect((await send(await headerFor(2), '{"ids": []}')).code).toBe('BODY_DIGEST_MISMATCH');
      expect((await send(await headerFor(2), 'no json')).code).toBe('BODY_DIGEST_MISMATCH');
      expect((await send(undefined, 'no json')).code).toBe('PEER_UNAUTHENTICATED');
    });

    it('rejects an invalid header before the body arrives, and waits for a peer’s body', async () => {
      const open = async (header: string) => {
        const sent = request({
          port: second.running.ports.public,
          method: 'POST',
          path: '/peer/v1/offer',
          headers: { [PEER_HEADER]: header, 'content-type': 'application/json', 'content-length': body.length },
        });
        sent.flushHeaders();
        return sent;
      };
      const stranger = await open('1.2.3');
      const [refused] = (await once(stranger, 'response')) as [IncomingMessage];
      expect(refused.statusCode).toBe(401);
      stranger.destroy();
      const peer = await open(await headerFor(2));
      peer.end(body);
      const [taken] = (await once(peer, 'response')) as [IncomingMessage];
      expect(taken.resume().statusCode).toBe(200);
    });

    it.each([-61_000, 61_000])('throws PEER_CLOCK_SKEW when its clock is %i ms off', async (difference) => {
      const answer = await send(await headerFor(2, { at: Date.now() + difference }));
      expect([answer.code, Math.abs(answer.time - Date.now()) < 5000]).toEqual(['PEER_CLOCK_SKEW', true]);
    });
  });

  describe('when a peer pushes invalid statements', () => {
    const push = (statements: { text: string }[]) => first.get(PeerClient).post(2, '/peer/v1/push', { statements });
    const announcement = (key: Parameters<typeof signStatement>[1], issuedAt: number) =>
      signStatement(
        {
          type: 'url-announcement',
          version: 1,
          federationId: null,
          epoch,
          signer: { role: 'node', key: encodeBase64url(key.publicKey) },
          issuedAt,
          urls: ['https://example.org'],
        } as never,
        key,
      );

    it('returns an error code for each, and accepts the valid one', async () => {
      const own = first.get(Keystore).signingKey(epoch);
      const stale = announcement(own, 1);
      const foreign = announcement(generateSigningKeyPair(systemRng), 1);
      const newer = announcement(own, Date.now() - 1000);
      const currency = await first.get(FederationService).sign('currency', {
        nonce: encodeBase64url(new Uint8Array(32)),
        configId: (await first.get(FederationService).current()).current.id,
      });
      const revocation = await first.get(FederationService).sign('invite-revocation', {
        inviteId: encodeBase64url(new Uint8Array(16)) as never,
      });
      const statements = [{ text: undefined }, stale, foreign, currency, revocation, newer].map(({ text }) => ({
        text: text ?? '{}',
      }));
      const { results } = (await push(statements)) as { results: { accepted: boolean; code?: string }[] };
      expect(results.map(({ accepted, code }) => code ?? accepted)).toEqual([
        'STATEMENT_MALFORMED',
        'ANNOUNCEMENT_STALE',
        'NOT_A_GUARDIAN',
        'STATEMENT_NOT_ACCEPTED',
        'PARKED',
        true,
      ]);
    });
  });
});
