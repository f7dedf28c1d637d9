// @tier ci
import { Agent, request as httpRequest } from 'node:http';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import {
  encodeBodyWhole,
  FRAME_TYPE,
  parseEnvelopeOf,
  PEER_HEADER,
  verifyReceipt,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { guardianAt } from '@wardkeep/testing';
import request from 'supertest';
import { describeOnBothEngines } from '../../../testing/databases.js';
import { forged } from '../../../testing/forged.js';
import { OWN_INDEX } from '../../../testing/node-under-test.js';
import { signPeerHeader } from '../../peers/peer-header.js';
import { commitOf, EPOCHS, ownerStatement, sealFor, stageOf, versionOf } from './enrolment.fixture.js';
import { buildNode, type EnrolmentNode } from './enrolment-node.fixture.js';

const NONCE = encodeBase64url(new Uint8Array(32).fill(5));

describeOnBothEngines('the enrolment routes', (databases) => {
  const [, movedEpoch] = EPOCHS[1]!;
  let node: EnrolmentNode;
  let sealed: SealedBackup;
  let publicUrl: string;
  let adminUrl: string;
  beforeEach(async () => {
    node = await buildNode(await databases.open(), movedEpoch());
    sealed = await sealFor(node.federation, 'ada');
    const ports = await node.listen();
    publicUrl = `http://127.0.0.1:${ports.public}`;
    adminUrl = `http://127.0.0.1:${ports.admin}`;
  });
  afterEach(() => node.stop());

  const post = (path: string, body: object, baseUrl = publicUrl) => {
    const { type, bytes } = encodeBodyWhole(body);
    return request(baseUrl)
      .post(path)
      .type(type)
      .send(type === FRAME_TYPE ? Buffer.from(bytes) : body);
  };
  const problem = (status: number, code: string) => ({ status, body: expect.objectContaining({ code }) });
  const stage = async (): Promise<string> => {
    const { body } = await post('/v1/enrolments/stage', stageOf(sealed));
    return (body as { receipt: string }).receipt;
  };

  it('stage a version and return a receipt, on the public listener only', async () => {
    const receipt = await stage();
    verifyReceipt(receipt, node.federation.membership, versionOf(sealed), { index: OWN_INDEX });
    expect(await post('/v1/enrolments/stage', stageOf(sealed))).toMatchObject({ status: 200, body: { receipt } });
    expect((await post('/v1/enrolments/stage', stageOf(sealed), adminUrl)).status).toBe(404);
  });
  it('reject a malformed body with 400, and other failures with their error codes', async () => {
    const body = stageOf(sealed);
    expect((await post('/v1/enrolments/stage', { ...body, parcel: 1 })).status).toBe(400);
    expect((await post('/v1/enrolments/stage', { ...body, manifest: undefined })).status).toBe(400);
    const bo = stageOf(await sealFor(node.federation, 'bo'));
    const mixed = await post('/v1/enrolments/stage', { ...body, payload: bo.payload });
    expect(mixed).toMatchObject(problem(422, 'PAYLOAD_DIGEST_MISMATCH'));
    node.disk.isFull = true;
    expect(await post('/v1/enrolments/stage', body)).toMatchObject(problem(507, 'DISK_FULL'));
  });
  it('reject a missing invite or a full disk before reading the payload or verifying', async () => {
    /** Announces a 16 MiB payload and sends none of it. The manifest's signature is forged. */
    const announce = (change: object = {}) => {
      const { payload: _, ...head } = stageOf(sealed);
      const json = `${JSON.stringify({ ...head, manifest: forged(head.manifest), parcel: 'AAAA', ...change })}\n`;
      return new Promise<unknown>((resolve, reject) => {
        const headers = { 'content-type': FRAME_TYPE, 'content-length': Buffer.byteLength(json) + 16 * 1024 * 1024 };
        const sent = httpRequest(`${publicUrl}/v1/enrolments/stage`, { method: 'POST', headers }, (response) => {
          response.once('data', (chunk: Buffer) => {
            sent.destroy();
            resolve((JSON.parse(chunk.toString()) as { code: unknown }).code);
          });
        });
        sent.on('error', reject);
        sent.write(json);
      });
    };
    node.disk.isFull = true;
    expect(await announce()).toBe('DISK_FULL');
    const closed = await buildNode(await databases.open(), movedEpoch({ openEnrolment: false }));
    try {
      const { public: port } = await closed.listen();
      publicUrl = `http://127.0.0.1:${port}`;
      sealed = await sealFor(closed.federation, 'ada');
      expect(await announce()).toBe('INVITE_REQUIRED');
      const { invite } = stageOf(sealed, new Uint8Array(16));
      expect(await announce({ invite })).toBe('INVITE_UNKNOWN');
    } finally {
      await closed.stop();
    }
  });
  it('serve the next request on a connection after an unread payload', async () => {
    node.disk.isFull = true;
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const { type, bytes } = encodeBodyWhole({ ...stageOf(sealed), payload: new Uint8Array(400_000) });
    for (let at = 0; at < 3; at++) {
      const answer = await new Promise<string>((resolve, reject) => {
        const options = { method: 'POST', agent, headers: { 'content-type': type, 'content-length': bytes.length } };
        const sent = httpRequest(`${publicUrl}/v1/enrolments/stage`, options, (response) => {
          let text = '';
          response.on('data', (chunk: Buffer) => (text += chunk.toString())).on('end', () => resolve(text));
        });
        sent.setTimeout(5000, () => sent.destroy(new Error('no answer')));
        sent.on('error', reject);
        sent.end(bytes);
      });
      expect(answer).toContain('DISK_FULL');
    }
    agent.destroy();
  });
  it('reject a payload inside the JSON, and an oversized frame head', async () => {
    const { payload, ...head } = stageOf(sealed);
    const inside = { ...head, payload: encodeBase64url(payload) };
    expect(await post('/v1/enrolments/stage', inside)).toMatchObject(problem(415, 'CONTENT_TYPE_UNSUPPORTED'));
    const framed = Buffer.from(`${JSON.stringify(inside)}\n`);
    const sent = request(publicUrl).post('/v1/enrolments/stage').type(FRAME_TYPE).send(framed);
    expect(await sent).toMatchObject(problem(422, 'PAYLOAD_DIGEST_MISMATCH'));
    const endless = request(publicUrl).post('/v1/enrolments/stage').type(FRAME_TYPE).send(Buffer.alloc(600_000, 0x20));
    expect(await endless).toMatchObject(problem(413, 'BODY_TOO_LARGE'));
  });
  it('commit a staged version without authenticating the sender', async () => {
    const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
    const early = await post('/v1/enrolments/commit', { commit, absentParcels: [] });
    expect(early).toMatchObject(problem(404, 'BACKUP_NOT_FOUND'));
    await stage();
    const parcel = { index: node.others[0]!, parcel: 'AAAA' };
    const rubbish = await post('/v1/enrolments/commit', { commit, absentParcels: [parcel] });
    expect(rubbish).toMatchObject(problem(422, 'WRONG_SUBJECT'));
    const answer = await post('/v1/enrolments/commit', { commit, absentParcels: [] });
    expect(answer).toMatchObject({ status: 200, body: { status: 'committed' } });
  });
  it('respond to a check-up once per nonce', async () => {
    await stage();
    const fields = { guardianIndex: OWN_INDEX, nonce: NONCE };
    const body = { request: ownerStatement(node.federation, 'ada', 'check-up-request', fields) };
    const answer = await post('/v1/owner/check-up', body);
    expect(answer).toMatchObject({ status: 200, body: { claims: [] } });
    const { health, statements } = answer.body as { health: string; statements: string[] };
    expect(parseEnvelopeOf(health, 'health').body.backups).toMatchObject([{ status: 'staged', held: true }]);
    expect(statements).toEqual([sealed.manifest.text, sealed.epochPart.text, sealed.policy.text]);
    expect(await post('/v1/owner/check-up', body)).toMatchObject(problem(409, 'NONCE_USED'));
  });
  it('accept a delivery from guardians only', async () => {
    const path = '/peer/v1/parcel';
    const commit = commitOf(node.federation, 'ada', sealed, { others: node.others });
    const { type, bytes } = encodeBodyWhole({ ...stageOf(sealed), commit });
    const deliverAs = (index: number, key = guardianAt(node.federation, index).signing) => {
      const recipientKey = encodeBase64url(guardianAt(node.federation, OWN_INDEX).signing.publicKey);
      const signed = { method: 'POST', path, recipientKey, body: bytes };
      const header = signPeerHeader(signed, index, key, node.clock.now(), new Uint8Array(16));
      return request(publicUrl).post(path).set('content-type', type).set(PEER_HEADER, header).send(Buffer.from(bytes));
    };
    const [peer, other] = node.others as [number, number];
    expect((await request(publicUrl).post(path).send({})).status).toBe(401);
    const thief = guardianAt(node.federation, other).signing;
    expect(await deliverAs(peer, thief)).toMatchObject(problem(401, 'PEER_UNAUTHENTICATED'));
    const answer = await deliverAs(peer);
    expect(answer.status).toBe(200);
    const { receipt } = answer.body as { receipt: string };
    verifyReceipt(receipt, node.federation.membership, versionOf(sealed), { index: OWN_INDEX });
    expect(await node.find(sealed)).toMatchObject({ status: 'committed' });
  });
});
