// @tier ci
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { blind, encodeBase64url, systemRng, utf8 } from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  decodeFrame,
  encodeBodyWhole,
  FRAME_TYPE,
  releaseResponse,
  type BuiltClaim,
  type ReleaseResponse,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import request from 'supertest';
import { describeOnBothEngines } from '../../testing/databases.js';
import { forged } from '../../testing/forged.js';
import { eventually } from '../../testing/test-federation.js';
import { IDENTITY, keyOf, OPERATOR, releaseRequestOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

const PAPERS = { identity: IDENTITY, method: 'in-person', documents: ['passport'] };

describeOnBothEngines('the recovery routes', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  let publicUrl: string;
  let adminUrl: string;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open());
    sealed = await node.enrol();
    const ports = await node.listen();
    publicUrl = `http://127.0.0.1:${ports.public}`;
    adminUrl = `http://127.0.0.1:${ports.admin}`;
    built = await node.buildClaim();
  });
  afterEach(() => node.stop());

  const post = (path: string, body: object) => {
    const { type, bytes } = encodeBodyWhole(body);
    return request(publicUrl)
      .post(path)
      .type(type)
      .send(type === FRAME_TYPE ? Buffer.from(bytes) : body);
  };
  const open = () => post('/v1/claims', { claim: built.claim.text, parcels: built.parcels });
  const asOperator = (role: string, path: string, body: object = {}) =>
    request(adminUrl).post(`/admin/v1/${path}`).set('Authorization', `Bearer ${role}`).send(body);
  const getAsOperator = (role: string, path: string) =>
    request(adminUrl).get(`/admin/v1/${path}`).set('Authorization', `Bearer ${role}`);
  const problem = (status: number, code: string) => ({ status, body: expect.objectContaining({ code }) });

  it('count a relayed claim against the limit of its sender', async () => {
    const statements = [{ text: built.claim.text, parcels: built.parcels }];
    const relayFrom = async (address: string) =>
      (await post('/v1/statements', { statements }).set('X-Forwarded-For', address)).body.results;
    for (let taken = 0; taken < 20; taken++) await node.admission.admit(undefined, '192.0.2.1');
    expect(await relayFrom('192.0.2.1')).toMatchObject([{ accepted: false, code: 'RATE_LIMITED' }]);
    expect(await node.count('claims')).toBe(0);
    expect(await relayFrom('198.51.100.1')).toEqual([{ id: built.claim.id, accepted: true }]);
  });

  it('park an owner’s veto on an unknown claim, and report it as not accepted', async () => {
    const { backupId } = sealed.manifest.body.header;
    const statements = ['ada', 'eve'].map((owner) =>
      node.signAsOwner(owner, 'veto', { claimId: built.claim.id, backupId }),
    );
    const refused = { accepted: false, code: 'CLAIM_NOT_FOUND' };
    expect((await post('/v1/statements', { statements })).body).toMatchObject({ results: [refused, refused] });
    expect(await node.count('parked_statements')).toBe(1);
    await open();
    await eventually(async () => (await node.count('statements', "type = 'veto'")) === 1);
  });

  it('rate-limit claims per IPv6 /64, not per address', async () => {
    for (let at = 0; at < 20; at++) await node.admission.admit(undefined, '2001:db8:1:2::/64');
    const from = (address: string) => open().set('X-Forwarded-For', address);
    expect(await from('2001:db8:1:2::99')).toMatchObject(problem(429, 'RATE_LIMITED'));
    expect((await from('2001:db8:1:3::99')).status).toBe(201);
  });

  it('open claims without authentication, and show the status only to the claimant', async () => {
    expect(await open()).toMatchObject({ status: 201, body: { claimId: built.claim.id, status: 'open' } });
    expect((await post('/v1/claims', { claim: built.claim.text })).status).toBe(400);
    expect((await request(adminUrl).post('/v1/claims').send({})).status).toBe(404);
    const fields = { claimId: built.claim.id, nonce: built.claim.id };
    const query = node.signAsClaimant(built, 'claim-query', fields);
    expect(await post('/v1/claims/query', { query })).toMatchObject({ status: 200, body: { status: 'open' } });
    const thief = { ...built, session: { ...built.session, signing: keyOf('thief') } };
    const stolen = node.signAsClaimant(thief, 'claim-query', fields);
    expect(await post('/v1/claims/query', { query: stolen })).toMatchObject(problem(422, 'WRONG_SIGNER'));
    const evidence = { claimId: built.claim.id, digest: built.claim.id, payload: new Uint8Array(3) };
    expect(await post('/v1/claims/evidence', evidence)).toMatchObject(problem(404, 'EVIDENCE_NOT_FOUND'));
  });

  it('throw CLAIMS_FULL before they verify a claim’s signature', async () => {
    const unsigned = { claim: forged(built.claim.text), parcels: built.parcels };
    expect(await post('/v1/claims', unsigned)).toMatchObject(problem(422, 'SIGNATURE_INVALID'));
    for (let admitted = 0; admitted < 60; admitted++) await node.admission.admit(undefined);
    expect(await post('/v1/claims', unsigned)).toMatchObject(problem(503, 'CLAIMS_FULL'));
    const { code: admissionCode } = await node.admission.createCode(OPERATOR);
    const bad = { ...unsigned, admissionCode: 'none' };
    expect(await post('/v1/claims', bad)).toMatchObject(problem(503, 'CLAIMS_FULL'));
    expect(await post('/v1/claims', { ...unsigned, admissionCode })).toMatchObject(problem(422, 'SIGNATURE_INVALID'));
    // The invalid claim did not use up the admission code.
    const good = { claim: built.claim.text, parcels: built.parcels, admissionCode };
    expect((await post('/v1/claims', good)).status).toBe(201);
  });

  it('issue tickets, evaluate and release for an approved claim, and reject with specific codes', async () => {
    await open();
    await node.identityChecked(built.claim.id);
    const wanted = { claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' } as const;
    const { alpha } = blind(utf8('x'), systemRng);
    const fields = { ...wanted, configId: node.config.id, attempt: 1, alphaDigest: alphaDigestOf(alpha) };
    const ask = (change: object = {}) =>
      post('/v1/attempts/ticket', {
        request: node.signAsClaimant(built, 'attempt-request', { ...fields, ...change }),
      });
    expect(await ask()).toMatchObject(problem(403, 'NOT_APPROVED'));
    await node.approve(built.claim.id);
    const granted = await ask();
    expect(granted.status).toBe(200);
    const refused = await ask({ alphaDigest: built.claim.id });
    expect(refused).toMatchObject({ status: 409, body: { code: 'ATTEMPT_TAKEN', ticket: granted.body.ticket } });
    const attempt = node.signAsClaimant(built, 'attempt-request', fields);
    const body = { request: attempt, alpha: encodeBase64url(alpha), tickets: [granted.body.ticket] };
    expect(await post('/v1/attempts/evaluate', body)).toMatchObject(problem(422, 'TICKETS_TOO_FEW'));
    const tickets = node.quorum.map((index) => node.signAs(index, 'ticket', fields).text);
    const evaluated = await post('/v1/attempts/evaluate', { ...body, tickets });
    expect(evaluated).toMatchObject({ status: 200, body: { evaluation: expect.any(String) } });
    const keys = { session: built.session.signing, claimKey: await node.claimKeyOf(sealed) };
    const asked = { ...wanted, attempt: 1, guardianIndex: 1 };
    const { text, kem } = releaseRequestOf(asked, node.config, keys, node.clock.now(), systemRng);
    const released = await post('/v1/releases', { request: text, withPayload: true, kem });
    expect(released).toMatchObject({ status: 200, type: FRAME_TYPE });
    const answer = decodeFrame(released.body as Uint8Array) as ReleaseResponse;
    expect(releaseResponse.keyof().options).toEqual(Object.keys(answer));
    expect(Uint8Array.from(answer.payload!)).toEqual(sealed.payload);
    node.gate.isOpen = false;
    expect(await post('/v1/releases', { request: text, withPayload: false, kem })).toMatchObject(
      problem(503, 'NOT_ACTING'),
    );
  });

  it('accept signed statements from anyone, and return a result for each in order', async () => {
    await open();
    const vote = (claimId: string) => {
      const fields = {
        claimId,
        configId: node.config.id,
        decision: 'approve',
        method: 'video',
        documents: ['passport'],
      };
      return node.signAs(2, 'vote', fields);
    };
    const [known, unknown] = [vote(built.claim.id), vote(sealed.manifest.id)];
    const answer = await post('/v1/statements', { statements: [known.text, unknown.text, 'nonsense'] });
    expect(answer).toMatchObject({
      status: 200,
      body: {
        results: [
          { id: known.id, accepted: true },
          { id: unknown.id, accepted: false, code: 'CLAIM_NOT_FOUND' },
          { id: '', accepted: false },
        ],
      },
    });
  });

  it('limit operators’ reads and decisions to their role', async () => {
    await open();
    await node.identityChecked(built.claim.id);
    const { id } = built.claim;
    expect((await request(adminUrl).get('/admin/v1/cases')).status).toBe(401);
    expect(await getAsOperator('viewer', 'cases?status=live')).toMatchObject({
      status: 200,
      body: { cases: [{ claimId: id }] },
    });
    expect(await getAsOperator('viewer', `cases/${sealed.manifest.id}`)).toMatchObject(problem(404, 'CLAIM_NOT_FOUND'));
    const approve = { decision: 'approve', ...PAPERS };
    expect(await asOperator('viewer', `cases/${id}/vote`, approve)).toMatchObject(problem(403, 'FORBIDDEN'));
    const voted = await asOperator('case-officer', `cases/${id}/vote`, approve);
    expect(voted).toMatchObject({ status: 200, body: { ownDecision: 'approve', approvals: 1 } });
    const unlock = { manifestId: sealed.manifest.id, limit: 12 };
    expect(await asOperator('case-officer', `cases/${id}/unlock`, unlock)).toMatchObject(problem(403, 'NOT_APPROVED'));
    const override = { backupId: sealed.manifest.body.header.backupId, ...PAPERS };
    const refused = await asOperator('case-officer', `cases/${id}/override`, override);
    expect(refused).toMatchObject(problem(422, 'SINCE_INVALID'));
    const missing = await getAsOperator('viewer', `cases/${id}/evidence/${id}`);
    expect(missing).toMatchObject(problem(404, 'EVIDENCE_NOT_FOUND'));
    expect((await asOperator('case-officer', 'admission-codes')).body).toHaveProperty('code');
    expect((await asOperator('case-officer', 'practice', { identity: IDENTITY })).status).toBe(403);
    const practice = await asOperator('admin', 'practice', { identity: IDENTITY });
    expect(practice).toMatchObject({ status: 201, body: { words: expect.any(Array) } });
    expect(await node.count('audit_entries', "action = 'practice.open'")).toBe(1);
  });
});
