// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { fetchTransport, recover, veto } from '@wardkeep/client/internal';
import '@wardkeep/testing';
import {
  claimAs,
  enrolPerson,
  findCase,
  joinedDevice,
  type Person,
  textOf,
  untilKnown,
  untilReleasable,
} from '../support/claims/index.js';
import { holdCeremony } from '../harness/ceremony.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { agreeAll, reshareViewOn, untilStage } from '../harness/reshares.js';
import { describeWithNetwork, type Host, Network } from './network.js';
import { TunnelledHome } from './tunnelled-home.js';

const PROGRAMS = ['caddy', 'debian-caddy', 'debian-nginx', 'iptables', 'ssh', 'ssh-keygen', 'sshd'];
const LIMIT_MS = 300_000;

describeWithNetwork(PROGRAMS, 'when three guardians at home are reachable only through TLS-passthrough tunnels', () => {
  const ending = new AbortController();
  const people: Person[] = [];
  let network: Network;
  let federation: RunningFederation;
  let ada: TunnelledHome, ben: TunnelledHome, chen: TunnelledHome;
  let phone: Host, stranger: Host;

  const device = () => joinedDevice(federation, { transport: fetchTransport(phone.fetch) });

  beforeAll(async () => {
    network = await Network.create(['ada.example', 'ben.example', 'chen.example']);
    [phone, stranger] = [await network.add('phone'), await network.add('stranger')];
    ada = await TunnelledHome.start(network, 'ada.example', 'debian-caddy', ending.signal);
    ben = await TunnelledHome.start(network, 'ben.example', 'caddy', ending.signal);
    chen = await TunnelledHome.start(network, 'chen.example', 'node', ending.signal);
    const nodes = [ada.node, ben.node, chen.node];
    federation = new RunningFederation(
      network.world,
      nodes,
      await holdCeremony(nodes, { policies: { openEnrolment: true } }),
      await network.world.serveApp(),
    );
    while (people.length < 3) people.push(await enrolPerson(federation, { device: await device() }));
  }, LIMIT_MS);
  afterAll(async () => {
    ending.abort();
    await network?.close();
  });

  async function recoverSeed(person: Person, approvedBy: readonly number[]): Promise<string> {
    const claim = await claimAs(federation, person.identity, { device: await device(), approvedBy });
    await untilReleasable(claim);
    return textOf((await recover(claim.device, { ...person, afterwards: 'nothing' })).secrets);
  }

  /** Sends empty claims, each with another forwarded address, and counts those that pass the rate limit of 10. */
  async function countAdmitted(from: Host, { node }: TunnelledHome, requests: number): Promise<number> {
    const statuses = [];
    for (let number = 1; number <= requests; number++) {
      const headers = { 'content-type': 'application/json', 'x-forwarded-for': `198.51.100.${number}` };
      statuses.push((await from.fetch(`${node.url}/v1/claims`, { method: 'POST', headers, body: '{}' })).status);
    }
    expect(statuses.filter((status) => status !== 400 && status !== 429)).toEqual([]);
    return statuses.filter((status) => status === 400).length;
  }

  it('refuses a direct connection to a port that listens at home', async () => {
    (await ada.host.connect(ada.host.name, 443)).destroy();
    await expect(phone.connect(ada.host.name, 443)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
  });

  it(
    'delivers a veto to a guardian whose line had dropped, once it returns',
    async () => {
      const { identity, device: owner, backupId } = people[0]!;
      const { claimId } = await claimAs(federation, identity, { device: await device(), approvedBy: [1, 2] });
      await untilKnown(federation, claimId, [3]);
      const isVetoed = async () => (await findCase(federation, 3, claimId)).status === 'vetoed';
      chen.drop();
      const outcomes = await veto(owner, { claimId, backupId });
      expect(outcomes.filter(({ outcome }) => outcome === 'ok')).toHaveLength(2);
      await chen.untilTunnelDies();
      expect(await isVetoed()).toBe(false);
      await chen.reconnect();
      await waitFor('the veto to reach the third guardian', isVetoed, 120_000);
    },
    LIMIT_MS,
  );

  it(
    'recovers a secret while another line is down',
    async () => {
      ada.drop();
      expect(await recoverSeed(people[1]!, [2, 3])).toBe(people[1]!.seed);
      await ada.untilTunnelDies();
      await ada.reconnect();
    },
    LIMIT_MS,
  );

  it(
    'finishes a reshare during which every line drops, and recovers a secret afterwards',
    async () => {
      const homes = [ada, ben, chen];
      const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
      for (const home of homes) home.drop();
      for (const home of homes) await home.untilTunnelDies();
      expect((await reshareViewOn(ada.node, reshareId)).stage).not.toBe('done');
      for (const home of homes) await home.reconnect();
      await untilStage(federation.nodes, reshareId, 'done');
      expect(await recoverSeed(people[2]!, [1, 3])).toBe(people[2]!.seed);
    },
    LIMIT_MS,
  );

  it('limits each client separately if the relay passes on addresses, whatever header the client sends', async () => {
    expect(await countAdmitted(stranger, ben, 12)).toBe(10);
    expect(await countAdmitted(phone, ben, 1)).toBe(1);
  });

  it('gives all clients one allowance of claims if the relay hides addresses, and still serves other routes', async () => {
    for (const home of [ada, chen]) {
      expect(await countAdmitted(stranger, home, 12)).toBeLessThanOrEqual(10);
      expect(await countAdmitted(phone, home, 1)).toBe(0);
      expect((await phone.fetch(`${home.node.url}/v1/federation`)).status).toBe(200);
    }
  });
});
