// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  deleteBackup,
  estateRecord,
  recover,
  rehearse,
  sendEvidence,
  type ClientContext,
  openFederation,
} from '@wardkeep/client/internal';
import { utf8 } from '@wardkeep/crypto/internal';
import {
  parseEnvelope,
  PUBLIC_API,
  type PeerStatement,
  type CommitRequest,
  type StageRequest,
  inviteKeyOf,
  parseInvite,
  publicKeyText,
} from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { CorruptGuardian, openNode } from '../../faults/corrupt-guardian.js';
import { signPeerRequest } from '../../faults/peer-request.js';
import {
  claimAs,
  enrolPerson,
  joinedDevice,
  newIdentity,
  textOf,
  untilReleasable,
  untilReplicated,
  type Person,
} from '../support/claims/index.js';
import {
  contentOf,
  sendRaw,
  mutateBody,
  MutatingTransport,
  type RawAnswer,
  type RawRequest,
  type MutationResults,
} from '../support/enrolling/index.js';
import { approveHeirs } from '../support/claims/heirs.js';
import { RunningFederation } from '../harness/index.js';

const NODES = [1, 2, 3];
const POSTS = Object.values(PUBLIC_API).flatMap(({ method, path }) => (method === 'POST' ? [path] : []));
const NODE_POSTS = ['/ceremony/v1/preflight', '/ceremony/v1/proposal', '/ceremony/v1/signatures'];
const PEER_POSTS = ['/peer/v1/offer', '/peer/v1/parcel', '/peer/v1/pull', '/peer/v1/push', '/peer/v1/bearing'];
const COUNTED = ['statements', 'backups', 'payloads', 'claims', 'evidence', 'owners', 'absent_parcels', 'outbox'];

/** Mutations that are valid requests: the caller chooses nonces and digests, and the other members are optional. */
const STILL_VALID: Readonly<Record<string, RegExp>> = {
  [PUBLIC_API.currency.path]: /^nonce is "[\w-]{39}$/,
  [PUBLIC_API.kemKeys.path]: /^digests\.\d is "[\w-]{32}"$/,
  [PUBLIC_API.checkUp.path]: /^no (withSuite2|known|only)$|^known\.0 is "[\w-]{39}$/,
  [PUBLIC_API.queryClaim.path]: /^no (kem|known|only)$|^(known|only)\.0 is "[\w-]{39}$/,
};

describe('when nodes receive malformed requests', () => {
  const identity = newIdentity();
  let federation: RunningFederation;
  let person: Person;
  let mutationResults: ReadonlyMap<string, MutationResults>;

  beforeAll(async () => {
    // Nothing is done without the guardian that is fed.
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      recoverThreshold: 3,
      approvalThreshold: 3,
    });
    const transport = new MutatingTransport(federation.at(1).url);
    const deviceOf = async (): Promise<ClientContext> => {
      const device = await joinedDevice(federation, { transport });
      // All of a request's spoilt forms are sent while the client waits.
      return { ...device, patience: { ...device.patience, timeoutMs: 60_000, hedgeAfterMs: 60_000 } };
    };
    person = await enrolPerson(federation, { identity, device: await deviceOf() });
    const other = await enrolPerson(federation, { identity: newIdentity(), device: person.device });
    const tokenKey = publicKeyText(inviteKeyOf(parseInvite((await federation.createInvite()).code).enrolmentToken!));
    await (await openFederation(person.device)).guardians[0]!.checkInvite({ tokenKey }, { timeoutMs: 60_000 });
    await checkUp(person.device);
    expect(await rehearse(person.device, person)).toMatchObject({ outcome: 'right' });
    await deleteBackup(person.device, other.backupId);
    const device = await deviceOf();
    const pdf = new Uint8Array([...utf8('%PDF-1.7 '), ...new Uint8Array(500)]);
    const evidence = [{ mediaType: 'application/pdf', bytes: pdf }] as const;
    const claim = await claimAs(federation, identity, { device, evidence, approvedBy: NODES });
    await sendEvidence(device);
    await untilReleasable(claim);
    const { secrets } = await recover(device, { ...person, afterwards: 'nothing' });
    expect(textOf(secrets)).toBe(person.seed);
    const heirsDevice = await deviceOf();
    const [dead, heir] = [newIdentity(), newIdentity()];
    const { claimId } = await claimAs(federation, dead, { device: heirsDevice, heir: { identity: heir } });
    await approveHeirs(federation, NODES, { claimId, dead, heir });
    await untilReplicated(federation);
    expect(await estateRecord(heirsDevice)).toMatchObject({ status: 'approved' });
    mutationResults = await transport.mutationResults();
    await untilReplicated(federation);
  }, 300_000);
  afterAll(() => federation?.close());

  /** What is wrong with a refusal; empty when it is one as it should be. */
  const faultOf = ({ status, contentType, code }: RawAnswer): string => {
    if (status < 400 || status >= 500) return `status ${String(status)} ${String(code)}`;
    if (!contentType.startsWith('application/problem+json')) return `content type ${contentType}`;
    return typeof code === 'string' && /^[A-Z][A-Z0-9]*(_[A-Z0-9]+)*$/.test(code) ? '' : `code ${String(code)}`;
  };
  /** Whether a batch is answered with a refusal of each of its parts. */
  const isRefusedOneByOne = ({ body }: RawAnswer): boolean => {
    const { results } = (body ?? {}) as { results?: { accepted: boolean; code?: string }[] };
    return results?.every(({ accepted, code }) => !accepted && code !== undefined) ?? false;
  };
  const send = (path: string, request: RawRequest): Promise<RawAnswer> =>
    sendRaw(`${federation.at(1).url}${path}`, request);
  const countsOf = async (index: number): Promise<Record<string, unknown>> => {
    const { database } = await openNode(federation.at(index).folder);
    try {
      const counts: Record<string, unknown> = {};
      for (const table of COUNTED)
        counts[table] = (await database.query(`SELECT COUNT(*) AS n FROM ${table}`, [], {}))[0]?.n;
      return counts;
    } finally {
      await database.close();
    }
  };

  it.each([...POSTS, ...NODE_POSTS, ...PEER_POSTS])('rejects malformed requests on %s', async (path) => {
    const contents: Record<string, RawRequest> = {
      nothing: {},
      empty: { content: '' },
      'cut short': { content: '{"commit":"' },
      'not utf-8': { content: new Uint8Array([0x22, 0xff, 0xfe, 0x22]) },
      'byte order mark': { content: '\uFEFF{}' },
      deep: { content: `${'['.repeat(50_000)}${']'.repeat(50_000)}` },
      'many members': {
        content: JSON.stringify(Object.fromEntries(Array.from({ length: 5000 }, (_, at) => [at, at]))),
      },
      NaN: { content: '{"a":NaN}' },
      'no content type': { content: '{}', contentType: null },
      text: { content: '{}', contentType: 'text/plain' },
      form: { content: 'a=1', contentType: 'application/x-www-form-urlencoded' },
      'other charset': { content: '{}', contentType: 'application/json; charset=utf-16' },
      compressed: { content: '{}', headers: { 'content-encoding': 'gzip' } },
      put: { content: '{}', method: 'PUT' },
      delete: { method: 'DELETE' },
    };
    for (const [what, request] of Object.entries(contents)) {
      const answer = await send(path, request);
      expect([what, faultOf(answer)]).toEqual([what, '']);
    }
    if (PEER_POSTS.includes(path)) {
      for (const header of ['', '1', '1.x.y.z', '999.'.repeat(500), `2.${'A'.repeat(86)}`]) {
        const answer = await send(path, { content: '{}', headers: { 'wardkeep-peer': header } });
        expect([header, faultOf(answer)]).toEqual([header, '']);
      }
    }
  });

  it.each(POSTS)('rejects every single mutation of a request to %s, sent before the valid one', (path) => {
    const answers = mutationResults.get(path)?.answers ?? [];
    expect(answers.length).toBeGreaterThanOrEqual(23);
    const faults = answers.flatMap(({ how, answer }) => {
      if (isRefusedOneByOne(answer) || STILL_VALID[path]?.test(how)) return [];
      const fault = answer.code === 'CLAIMS_FULL' ? 'not looked at' : faultOf(answer);
      return fault === '' ? [] : [`${how}: ${fault}`];
    });
    expect(faults).toEqual([]);
  });

  it.each(POSTS)('stores nothing and has no internal error for mutations sent to %s afterwards', async (path) => {
    const before = await Promise.all(NODES.map(countsOf));
    for (const { how, body } of mutateBody(mutationResults.get(path)?.request.body)) {
      const { status } = await send(path, contentOf(body));
      // The signature of an already known statement is not checked again.
      expect(status < 500 || status === 503 ? '' : `${how}: ${String(status)}`).toBe('');
    }
    // The outbox empties by itself; nothing else changes.
    const after = await Promise.all(NODES.map(countsOf));
    expect(after.map((each) => ({ ...each, outbox: 0 }))).toEqual(before.map((each) => ({ ...each, outbox: 0 })));
  });

  it('stores nothing and has no internal error for mutated requests that a peer signs', async () => {
    const [one, two] = [await CorruptGuardian.of(federation.at(1), 1), await CorruptGuardian.of(federation.at(2), 2)];
    const ask = (path: string, content: unknown): Promise<RawAnswer> => {
      const signed = signPeerRequest({ index: 2, key: two.signing, recipientKey: one.key, path, content });
      return send(path, { ...signed, content: signed.body, contentType: signed.headers['content-type'] ?? null });
    };
    const [offer, parcel, pull, push] = PEER_POSTS as [string, string, string, string];
    const pulled = (await ask(pull, { after: 0, limit: 256 })).body as { statements: PeerStatement[] };
    const oneOfEach = new Map(pulled.statements.map((carried) => [parseEnvelope(carried.text).body.type, carried]));
    expect(oneOfEach.size).toBeGreaterThan(6);
    const { invite: _, ...staged } = mutationResults.get(PUBLIC_API.stage.path)!.request.body as StageRequest;
    const { commit } = mutationResults.get(PUBLIC_API.commit.path)!.request.body as CommitRequest;
    const good: [string, unknown][] = [
      [offer, { ids: pulled.statements.slice(0, 1).map(({ text }) => parseEnvelope(text).id) }],
      [pull, { after: 0, limit: 10 }],
      [parcel, { ...staged, commit }],
      ...[...oneOfEach.values()].map((carried): [string, unknown] => [push, { statements: [carried] }]),
    ];
    const before = await Promise.all(NODES.map(countsOf));
    for (const [path, body] of good) {
      expect([path, (await ask(path, body)).status]).toEqual([path, 200]);
      for (const spoiltBody of mutateBody(body)) {
        const answer = await ask(path, spoiltBody.body);
        expect([path, spoiltBody.how, answer.status === 200 ? '' : faultOf(answer)]).toEqual([
          path,
          spoiltBody.how,
          '',
        ]);
      }
    }
    const after = await Promise.all(NODES.map(countsOf));
    expect(after.map((each) => ({ ...each, outbox: 0 }))).toEqual(before.map((each) => ({ ...each, outbox: 0 })));
  });

  // A node answers GET / with the portal.
  it.each([
    '/nothing',
    '/v1',
    '/v1/nothing',
    '/v1/%zz',
    '/v1/federation/..%2f..%2fadmin',
    '/admin/v1/invites',
    '/admin/v1/me',
  ])('responds to %s on the public listener with a 4xx problem and a code', async (path) => {
    for (const method of ['GET', 'POST']) {
      const answer = await send(path, { method, contentType: null });
      expect([method, faultOf(answer)]).toEqual([method, '']);
    }
  });

  it('stays ready, logs no internal error, and still recovers the backup', async () => {
    for (const index of NODES) await federation.at(index).untilReady();
    expect(federation.world.readLogs()).not.toContain('"msg":"request failed"');
    const { backups } = await checkUp(person.device);
    expect(backups.find(({ backupId }) => backupId === person.backupId)).toMatchObject({ healthy: 3 });
    const claim = await claimAs(federation, identity, { approvedBy: NODES });
    await untilReleasable(claim);
    const { secrets } = await recover(claim.device, { ...person, backup: person.backupId });
    expect(textOf(secrets)).toBe(person.seed);
  });
});
