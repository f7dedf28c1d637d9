// @tier ci
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { verifyCard, verifyFreshnessProof, verifyMembership } from '@wardkeep/protocol/internal';
import request from 'supertest';
import { type FederationNode, startTestFederation, type NodeFederation } from '../../testing/test-federation.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';

const problem = (status: number, code: string) => ({ status, body: expect.objectContaining({ code }) });
const urlOf = (port: number | undefined) => `http://127.0.0.1:${String(port)}`;
const nonce = encodeBase64url(systemRng.bytes(32));

describe('the routes of a node without a federation', () => {
  let node: TestNode;
  let baseUrl: string;
  beforeAll(async () => {
    node = await startTestNode();
    baseUrl = urlOf(node.running.ports.public);
  });
  afterAll(() => node.stop());

  it('throw NOT_SEALED to clients', async () => {
    expect(await request(baseUrl).get('/v1/federation')).toMatchObject(problem(503, 'NOT_SEALED'));
    expect(await request(baseUrl).post('/v1/federation/currency').send({ nonce })).toMatchObject(
      problem(503, 'NOT_SEALED'),
    );
  });

  it('serve its card without authentication', async () => {
    const { status, body } = await request(baseUrl).get('/peer/v1/hello');
    expect([status, body.epoch, body.configId, body.protocolVersion]).toEqual([200, null, null, 1]);
    expect(verifyCard(body.card).body.name).toBe('Test');
  });

  it('report the unsealed federation and reject an instance claim, to operators only', async () => {
    const admin = urlOf(node.running.ports.admin);
    expect(await request(admin).get('/admin/v1/federation')).toMatchObject(problem(401, 'UNAUTHENTICATED'));
    expect(await request(admin).post('/admin/v1/node/claim-instance')).toMatchObject(problem(401, 'UNAUTHENTICATED'));
    const { body } = await node.call('console', 'GET', '/admin/v1/federation');
    expect(body).toMatchObject({ sealed: false, acting: false, putBack: null, config: null, peers: [] });
    const refused = await node.call('console', 'POST', '/admin/v1/node/claim-instance', {
      body: { formerDestroyed: false },
    });
    expect([refused.status, refused.body.code]).toEqual([503, 'NOT_SEALED']);
  });
});

describe('the federation routes of a guardian', () => {
  let federation: NodeFederation;
  let baseUrl: string;
  let first: FederationNode;
  beforeAll(async () => {
    federation = await startTestFederation(3);
    [first] = federation.nodes as [FederationNode];
    baseUrl = urlOf(first.port);
  });
  afterAll(() => federation.stop());

  it('serve a verifiable membership and freshness proof without authentication', async () => {
    const { status, body } = await request(baseUrl).get('/v1/federation');
    expect([status, body.node.index, body.announcements.length]).toEqual([200, 1, 3]);
    const membership = verifyMembership(body.membership);
    expect(membership.current.guardians.map(({ index }) => index)).toEqual([1, 2, 3]);
    const answer = await request(baseUrl).post('/v1/federation/currency').send({ nonce });
    expect(verifyFreshnessProof(answer.body.currency, membership, nonce, 1).by.index).toBe(1);
  });

  it.each(['more', '__proto__'])('ignore the unknown member %s', async (name) => {
    const sent = request(baseUrl)
      .post('/v1/federation/currency')
      .type('json')
      .send(`{"${name}":{"a":1},"nonce":"${nonce}"}`);
    expect(await sent).toMatchObject({ status: 200, body: { currency: expect.stringContaining(nonce) } });
  });

  it('throw BODY_INVALID without a nonce, and for a malformed request for a signature', async () => {
    for (const body of [{}, { nonce: 'short' }, { nonce, signResponse: { key: 'short' } }]) {
      expect(await request(baseUrl).post('/v1/federation/currency').send(body)).toMatchObject(
        problem(400, 'BODY_INVALID'),
      );
    }
  });

  it('throw NOT_PUT_BACK for an instance claim without a rollback', async () => {
    const refused = await first.call('console', 'POST', '/admin/v1/node/claim-instance', {
      body: { formerDestroyed: false },
    });
    expect([refused.status, refused.body.code]).toEqual([409, 'NOT_PUT_BACK']);
  });

  it('throw PEER_UNAUTHENTICATED without a peer header', async () => {
    for (const path of ['offer', 'push', 'pull']) {
      expect(await request(baseUrl).post(`/peer/v1/${path}`).send({})).toMatchObject(
        problem(401, 'PEER_UNAUTHENTICATED'),
      );
    }
  });
});
