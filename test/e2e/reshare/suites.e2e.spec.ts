// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import {
  checkUp,
  fetchTransport,
  type GuardianTransport,
  openClaim,
  openFederation,
  recover,
  type TransportRequest,
} from '@wardkeep/client/internal';
import { decodeBase64url, generateKemKeyPair, signingKeyPairFromSeed, systemRng } from '@wardkeep/crypto/internal';
import { buildKemOffer, buildPolicy, EMPTY_PLAN, kemDigestsOf } from '@wardkeep/protocol/internal';
import { openNode } from '../../faults/corrupt-guardian.js';
import {
  claimAs,
  enrolPerson,
  joinedDevice,
  newIdentity,
  textOf,
  untilApproved,
  untilReleasable,
} from '../support/claims/index.js';
import { type Answer, RunningFederation } from '../harness/index.js';
import { agreeAll, untilStage } from '../harness/reshares.js';
import { signSuite1Cards } from '../harness/suite-1.js';

const network = fetchTransport();
const post = async (url: string, body: unknown): Promise<Answer> =>
  (await network.send({ url, path: '', method: 'POST', body, timeoutMs: 30_000 })).body;

function recording() {
  const sent: (TransportRequest & { body: Answer })[] = [];
  const transport: GuardianTransport = {
    send(request) {
      sent.push({ body: undefined, ...request });
      return network.send(request);
    },
  };
  return { transport, sentTo: (path: string) => sent.filter((request) => request.path === path) };
}

describe('a federation that has switched to suite 2', () => {
  let federation: RunningFederation;
  let stale: Awaited<ReturnType<typeof joinedDevice>>;
  const staleTraffic = recording();

  beforeAll(async () => {
    const offerSuite2 = await signSuite1Cards();
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { recoveryDelaySeconds: 0 },
    }).finally(offerSuite2);
    stale = await joinedDevice(federation, { transport: staleTraffic.transport });
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    for (const node of federation.nodes) await node.untilReady();
  });
  afterAll(() => federation?.close());

  async function damageKeys(index: number, where = '1 = 1'): Promise<void> {
    const { database } = await openNode(federation.at(index).folder);
    await database.write(
      async (tx) => void (await tx.execute(`UPDATE kem_keys SET sealing = reshare WHERE ${where}`, [])),
    );
    await database.close();
  }

  it('gets no enrolment from a client that cannot fetch the X-Wing keys', async () => {
    const { transport, sentTo } = recording();
    const send: GuardianTransport['send'] = (request) =>
      request.path.endsWith('kem-keys')
        ? Promise.resolve({ status: 200, body: { keys: [] } })
        : transport.send(request);
    const device = await joinedDevice(federation, { transport: { send } });
    await expect(enrolPerson(federation, { device })).rejects.toMatchObject({ code: 'TOO_FEW_GUARDIANS' });
    expect(sentTo('/v1/enrolments/stage')).toEqual([]);
  });

  it('gets only X-Wing parcels in the claim of a device that has missed the switch', async () => {
    expect(kemDigestsOf((await openFederation(stale)).config)).toEqual([]);
    await openClaim(stale, { identity: newIdentity() });
    const sizes = staleTraffic.sentTo('/v1/claims').map(({ body }) => decodeBase64url(body.parcels[0].sealed).length);
    expect(sizes.map((size) => size > 1024 + 1120)).toEqual([true, true, true]);
  });

  it('refuses an X25519 plan for a suite 2 backup', async () => {
    const { device, backupId } = await enrolPerson(federation);
    const { membership } = await openFederation(device);
    const ownerKey = signingKeyPairFromSeed(decodeBase64url(JSON.parse((await device.store.load())!).owners[0].seed));
    const change = { number: 2, paths: { recovery: {} }, plan: EMPTY_PLAN };
    const { policy, parcels } = await buildPolicy(
      { membership, ownerKey, backupId, policy: change, issuedAt: Date.now() },
      systemRng,
    );
    const { results } = await post(`${federation.at(1).url}/v1/statements`, {
      statements: [{ text: policy.text, parcels }],
    });
    expect(results).toMatchObject([{ accepted: false, code: 'UPGRADE_NEEDED' }]);
    expect((await checkUp(device)).backups).toMatchObject([{ healthy: 3 }]);
  });

  it('refuses a recorded request whose X-Wing key is replaced, and releases nothing without one', async () => {
    const person = await enrolPerson(federation);
    const { transport, sentTo } = recording();
    const claim = await claimAs(federation, person.identity, {
      device: await joinedDevice(federation, { transport }),
      approvedBy: [1, 2, 3],
    });
    await untilApproved(federation, claim, [1, 2, 3]);
    await untilReleasable(claim);
    expect(textOf((await recover(claim.device, person)).secrets)).toBe(person.seed);
    const kem = buildKemOffer(generateKemKeyPair(systemRng), systemRng);
    for (const path of ['/v1/claims/query', '/v1/releases']) {
      const { url, body } = sentTo(path).at(-1)!;
      const withoutKey = path === '/v1/releases' ? { code: 'UPGRADE_NEEDED' } : { backups: [expect.anything()] };
      expect(await post(url, { ...body, kem: undefined, known: undefined })).toMatchObject(withoutKey);
      expect(await post(url, { ...body, kem })).toMatchObject({ code: 'WRONG_NONCE' });
    }
  });

  it('fetches damaged keys again, and names the guardian whose keys no node has', async () => {
    const digests = kemDigestsOf((await openFederation(stale)).config);
    const first = federation.at(1);
    const served = async () => (await post(`${first.url}/v1/federation/kem-keys`, { digests })).keys;
    const seal = () => first.post('/admin/v1/practice', { identity: newIdentity() });
    await damageKeys(1);
    expect(await served()).toHaveLength(0);
    await seal();
    expect(await served()).toHaveLength(3);
    for (const index of [1, 2, 3]) await damageKeys(index, `digest = '${digests[1]}'`);
    await expect(seal()).rejects.toThrow(/KEM_KEYS_MISSING/);
    await expect(seal()).rejects.toThrow(federation.at(2).name);
  });
});
