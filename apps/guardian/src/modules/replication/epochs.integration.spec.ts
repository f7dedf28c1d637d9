// @tier ci
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBase64url, systemRng, utf8 } from '@wardkeep/crypto/internal';
import {
  parseEnvelope,
  PEER_HEADER,
  pullResponse,
  verifyMembership,
  type Membership,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { Database } from '../../platform/database/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { agreeOnNext, announceAgreed, commitTo, moveNode } from '../../testing/move-nodes.js';
import { findRow, listRows } from '../../testing/tables.js';
import {
  eventually,
  type FederationNode,
  isActing,
  startFederationWithHome,
  startTestNodes,
  type NodeFederation,
} from '../../testing/test-federation.js';
import { AcknowledgementWorker } from '../federation/instances/acknowledgement.worker.js';
import { FederationService } from '../membership/federation.service.js';
import { PeerClient } from '../peers/peer.client.js';
import { signPeerHeader } from '../peers/peer-header.js';
import { StatementService } from '../statements/statement.service.js';

let federation: NodeFederation;
let newcomers: NodeFederation;
let first: FederationNode;
let second: FederationNode;
let third: FederationNode;
let fourth: FederationNode;
let agreed: SealedConfig;
let next: Membership;
/** An invite of the next epoch, signed while peers were still in the previous one. */
let signedEarly: string;
const before = () => new Map([first, second, third].map((node, at) => [at + 1, node] as const));
const after = () =>
  new Map([
    [1, first],
    [2, second],
    [4, fourth],
  ]);

beforeAll(async () => {
  federation = await startFederationWithHome(3);
  newcomers = await startTestNodes(1);
  [first, second, third] = federation.nodes as [FederationNode, FederationNode, FederationNode];
  [fourth] = newcomers.nodes as [FederationNode];
});
afterAll(async () => {
  await Promise.all([federation.stop(), newcomers.stop()]);
});

const invite = async (node: FederationNode): Promise<string> => (await node.admin('POST', '/invites', {})).inviteId;
const knows = async (node: FederationNode, inviteId: string): Promise<boolean> =>
  (await node.admin('GET', '/invites')).invites.some((each: { inviteId: string }) => each.inviteId === inviteId);
const reaches = (node: FederationNode, inviteId: string) => eventually(() => knows(node, inviteId));
const peersOf = async (node: FederationNode): Promise<number[]> =>
  (await node.admin('GET', '/federation')).peers.map(({ index }: { index: number }) => index);
const isReached = (node: FederationNode) =>
  eventually(async () => {
    const { peers } = await node.admin('GET', '/federation');
    return peers.every(({ problem }: { problem: string | null }) => problem === null);
  });

/** Sends a peer request signed with the key of the given epoch. */
async function ask(from: FederationNode, index: number, to: FederationNode, epochs: [number, number], path: string) {
  const content = path.endsWith('pull') ? { after: 0, limit: 1 } : { ids: [] };
  const raw = JSON.stringify(content);
  const [own, recipient] = epochs;
  const { chain, agreed: pending } = await to.get(FederationService).current();
  const config = [...chain.map((each) => each.config), ...(pending === null ? [] : [pending])].find(
    ({ epoch }) => epoch === recipient,
  )!;
  const recipientKey = to.get(FederationService).findSelf(config)!.signingKey;
  const request = { method: 'POST', path, recipientKey, body: utf8(raw) };
  const key = from.get(Keystore).signingKey(own);
  const header = signPeerHeader(request, index, key, Date.now(), systemRng.bytes(16));
  const { status, body } = await to.call('public', 'POST', path, { raw, headers: { [PEER_HEADER]: header } });
  return status === 200 ? 'ok' : body.code;
}
const PULL = '/peer/v1/pull';
const OFFER = '/peer/v1/offer';

describe('when guardians change the terms', () => {
  const sign = async (node: FederationNode, fields: object = {}) => {
    const { current, policies } = await node.get(FederationService).current();
    const terms = { configId: current.id, number: 1, name: 'Renamed', policies, ...fields };
    const statement = await node.get(FederationService).sign('federation-terms', terms);
    await node.get(StatementService).publish(statement);
  };
  const named = async (node: FederationNode): Promise<string> =>
    (await node.admin('GET', '/federation')).config.name as string;

  it('applies them on every node once q have signed the same terms, and clients can verify them', async () => {
    await sign(first);
    await eventually(async () => (await third.admin('GET', '/log?type=federation-terms')).entries.length === 1);
    expect(await named(third)).toBe('Test');
    await sign(second, { name: 'Something else' });
    await sign(third);
    for (const node of federation.nodes) await eventually(async () => (await named(node)) === 'Renamed');
    const { body } = await second.call('public', 'GET', '/v1/federation');
    const { federationId } = await first.get(FederationService).current();
    expect(verifyMembership(body.membership, federationId).name).toBe('Renamed');
    await first.stop();
    await first.start();
    expect(await named(first)).toBe('Renamed');
    await eventually(() => isActing(first));
  });
});

describe('when a config is agreed', () => {
  it('connects the newcomer as a peer, authenticated by its key of the new epoch', async () => {
    const earlier = await invite(first);
    agreed = await agreeOnNext(before(), after());
    for (const node of [first, second, third, fourth]) await announceAgreed(node, agreed, first);
    expect(await peersOf(first)).toEqual([2, 3, 4]);
    expect(await peersOf(fourth)).toEqual([1, 2, 3]);
    await reaches(fourth, earlier);
    await isReached(second);
    expect(await ask(fourth, 4, first, [2, 1], OFFER)).toBe('ok');
    expect(await ask(fourth, 3, first, [2, 1], OFFER)).toBe('PEER_UNAUTHENTICATED');
    expect(await ask(fourth, 4, first, [1, 1], OFFER)).toBe('PEER_UNAUTHENTICATED');
  });

  it('accepts requests from guardians that have entered the new epoch before this node', async () => {
    next = await commitTo(before(), agreed);
    await moveNode(first, next);
    const { body } = await second.call('public', 'GET', '/v1/federation');
    expect(body.membership.successors).toEqual([]);
    expect(await ask(first, 1, second, [2, 1], OFFER)).toBe('ok');
    expect(await ask(first, 1, second, [2, 2], OFFER)).toBe('ok');
    // In the other direction only a pull is allowed, by which the peer learns of the move.
    expect(await ask(second, 2, first, [1, 1], PULL)).toBe('ok');
    expect(await ask(second, 2, first, [1, 2], OFFER)).toBe('FEDERATION_MOVED');
    expect(await ask(second, 2, first, [2, 2], OFFER)).toBe('ok');
    signedEarly = await invite(first);
    await eventually(() => first.lines.some((line) => line.includes('statements cannot be accepted yet: WRONG_EPOCH')));
  });
});

describe('when a federation has moved to its next epoch', () => {
  beforeAll(async () => {
    for (const node of [second, third, fourth]) await moveNode(node, next);
  });

  it('replicates among the new guardians, including the newcomer', async () => {
    for (const node of [first, second, fourth]) await eventually(() => isActing(node));
    const { config, self } = await fourth.admin('GET', '/federation');
    expect([config.epoch, config.guardians.map(({ index }: { index: number }) => index), self]).toEqual([
      2,
      [1, 2, 4],
      4,
    ]);
    const inviteId = await invite(fourth);
    for (const node of [first, second]) await reaches(node, inviteId);
    for (const node of [second, fourth]) await reaches(node, signedEarly);
    await isReached(first);
    const { configs } = await first.admin('GET', '/federation/history');
    expect(configs.map(({ epoch }: { epoch: number }) => epoch)).toEqual([2, 1]);
  });

  it('throws FEDERATION_MOVED on a departed guardian, which still serves the config chain', async () => {
    const { body } = await third.call('public', 'GET', '/v1/federation');
    const membership = verifyMembership(body.membership, next.federationId);
    expect([membership.current.epoch, body.node.index]).toEqual([2, 3]);
    const signers = body.announcements.map((text: string) => JSON.parse(text).body?.signer?.key ?? text);
    expect(signers.length).toBeGreaterThanOrEqual(4);
    const nonce = 'A'.repeat(43);
    const refused = await third.call('public', 'POST', '/v1/federation/currency', { body: { nonce } });
    expect([refused.status, refused.body.code]).toEqual([409, 'FEDERATION_MOVED']);
    expect((await third.call('console', 'POST', '/admin/v1/invites', { body: {} })).body.code).toBe('FEDERATION_MOVED');
  });

  it('lets a departed guardian pull statements, but not offer any', async () => {
    expect(await ask(third, 3, first, [1, 2], PULL)).toBe('ok');
    expect(await ask(third, 3, first, [1, 2], OFFER)).toBe('FEDERATION_MOVED');
    expect(await ask(first, 1, fourth, [1, 2], OFFER)).toBe('FEDERATION_MOVED');
    await expect(third.get(PeerClient).post(1, PULL, { after: 0, limit: 1 })).resolves.toMatchObject({ end: false });
  });

  it('reaches its peers after a restart, also at a new URL', async () => {
    const urls = [`http://127.0.0.1:1`, `http://127.0.0.1:${fourth.port}`];
    await fourth.admin('POST', '/federation/urls', { urls });
    await eventually(async () => {
      const { peers } = await first.admin('GET', '/federation');
      return peers.some((peer: { index: number; urls: string[] }) => peer.index === 4 && peer.urls.length === 2);
    });
    await second.stop();
    await second.start();
    await eventually(() => isActing(second));
    await isReached(second);
    const { peers } = await second.admin('GET', '/federation');
    expect(peers).toContainEqual(expect.objectContaining({ index: 4, reachable: true }));
  });
});

describe('when the federation has moved a second time', () => {
  it('lets a guardian that left earlier pull URL announcements, but not invites', async () => {
    const config = await agreeOnNext(after(), after());
    for (const node of after().values()) await announceAgreed(node, config, first);
    const last = await commitTo(after(), config);
    for (const node of after().values()) await moveNode(node, last);
    expect(await peersOf(first)).toEqual([2, 4]);
    expect(await ask(third, 3, first, [1, 3], PULL)).toBe('ok');
    expect(await ask(second, 2, first, [1, 3], PULL)).toBe('ok');
    expect(await ask(third, 3, first, [1, 3], OFFER)).toBe('PEER_UNAUTHENTICATED');
    const pulled = pullResponse.parse(await third.get(PeerClient).post(1, PULL, { after: 0, limit: 256 }));
    const types = new Set(pulled.statements.map(({ text }) => parseEnvelope(text).body.type));
    expect([types.has('url-announcement'), types.has('invite')]).toEqual([true, false]);
    const inviteId = await invite(second);
    for (const node of after().values()) await reaches(node, inviteId);
    expect(await knows(third, inviteId)).toBe(false);
  });
});

describe('when a guardian moves to a later generation', () => {
  const signed = (node: FederationNode, type: 'instance-claim' | 'instance-acknowledgement', fields: object) =>
    node.get(FederationService).sign(type, fields as never);
  const generationOn = async (node: FederationNode): Promise<number> =>
    (await node.get(FederationService).current()).generationOf(3, 2);

  it('throws INSTANCE_UNKNOWN for an acknowledgement of an unknown instance claim', async () => {
    const claimId = 'A'.repeat(43);
    const fields = { claimId, guardianIndex: 2, next: 2, nextKey: encodeBase64url(systemRng.bytes(32)) };
    const { text } = await signed(first, 'instance-acknowledgement', fields);
    await expect(fourth.get(StatementService).accept({ text }, 'client')).rejects.toMatchObject({
      code: 'INSTANCE_UNKNOWN',
    });
  });

  it('accepts its new key after enough acknowledgements, and rejects the old one', async () => {
    // Peers acknowledge a claim as soon as it arrives, so the state before that is only visible while they are paused.
    const workers = [first, fourth].map((node) => node.get(AcknowledgementWorker));
    const paused = workers.map((worker) => jest.spyOn(worker, 'acknowledge').mockResolvedValue());
    const keystore = second.get(Keystore);
    const old = keystore.signingKey(3);
    await second.get(Database).write((tx) => keystore.createSigningKey(tx, { epoch: 3, generation: 2 }, Date.now()));
    const [row] = await listRows(second.get(Database), 'node_keys', { epoch: 3, generation: 2, kind: 'signing' });
    const nextKey = encodeBase64url(row!.public_key!);
    const claim = await signed(second, 'instance-claim', { next: 2, nextKey });
    await second.get(StatementService).publish(claim);
    const knowsClaim = async (node: FederationNode) =>
      (await findRow(node.get(Database), 'statements', { id: claim.id })) !== null;
    for (const node of [first, fourth]) {
      await eventually(() => knowsClaim(node));
      expect(await generationOn(node)).toBe(1);
    }
    for (const spy of paused) spy.mockRestore();
    for (const worker of workers) await worker.acknowledge();
    // The restored node already holds its next key, but may be the last to learn that it is in force.
    await keystore.refresh();
    for (const node of [first, fourth, second]) await eventually(async () => (await generationOn(node)) === 2);

    const inviteId = await invite(second);
    for (const node of [first, fourth]) await reaches(node, inviteId);
    const { current, federationId } = await first.get(FederationService).current();
    const recipientKey = current.guardians.find(({ index }) => index === 1)!.signingKey;
    const request = { method: 'POST', path: OFFER, recipientKey, body: utf8('{}') };
    const header = signPeerHeader(request, 2, old, Date.now(), systemRng.bytes(16));
    const refused = await first.call('public', 'POST', OFFER, { raw: '{}', headers: { [PEER_HEADER]: header } });
    expect(refused.body.code).toBe('INSTANCE_SUPERSEDED');
    const shown = await second.call('public', 'GET', '/v1/federation');
    expect(verifyMembership(shown.body.membership, federationId).generationOf(3, 2)).toBe(2);
    await second.stop();
    await second.start();
    await eventually(() => isActing(second));
    await isReached(second);
  });
});
