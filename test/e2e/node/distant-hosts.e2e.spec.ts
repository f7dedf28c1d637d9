// @tier full
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { holdCeremony } from '../harness/ceremony.js';
import { type GuardianNode, RunningFederation } from '../harness/index.js';
import { callConsole } from '../harness/node-console.js';
import { describeWithNetwork, type Host, Network, SUBNET } from '../home/network.js';

const NAMES = ['ada.example', 'ben.example', 'chen.example'];
/** Loses the first packet of each connection, which the sender repeats after a second. */
const SLOW_HANDSHAKES =
  'iptables -A INPUT -p tcp --syn -m hashlimit --hashlimit-name first --hashlimit-mode srcip,srcport --hashlimit-upto 1/minute --hashlimit-burst 1 -j DROP';

describeWithNetwork(
  ['iptables'],
  'when hosts take a second to connect, and their IPv6 addresses are unreachable',
  () => {
    const hosts: Host[] = [];
    let network: Network;
    let federation: RunningFederation;

    beforeAll(async () => {
      network = await Network.create(NAMES);
      const nodes: GuardianNode[] = [];
      for (const name of NAMES) {
        const host = await network.add(name);
        const node = host.node({ url: `https://${name}`, tls: network.tls, publicPort: 443 });
        await node.init();
        const config = join(node.folder, 'node.json');
        const settings = { guardianNetworks: [SUBNET, '2001:db8::/32'], public: { host: '0.0.0.0', port: 443 } };
        writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, 'utf8')), ...settings }));
        await node.start();
        hosts.push(host);
        nodes.push(node);
      }
      federation = new RunningFederation(
        network.world,
        nodes,
        await holdCeremony(nodes, {}),
        await network.world.serveApp(),
      );
      for (const [at, host] of hosts.entries()) {
        appendFileSync(join(network.world.folder, 'hosts'), `2001:db8::${at + 1} ${host.name}\n`);
        host.run(...SLOW_HANDSHAKES.split(' '));
      }
    });
    afterAll(() => network?.close());

    const runNode = (...args: string[]): string =>
      hosts[0]!.run('env', '-i', `NODE_EXTRA_CA_CERTS=${network.tls.cert}`, process.execPath, ...args);

    it("is a network on which Node.js's own defaults fail", () => {
      const program = "fetch('https://ben.example').catch(({ cause }) => console.log(cause.code))";
      expect(runNode('--eval', program)).toBe('UND_ERR_CONNECT_TIMEOUT\n');
    });

    it('lets a restarted node reach its peers', async () => {
      const node = federation.at(1);
      await node.stop();
      await node.start();
      expect((await node.get('/admin/v1/federation')).peers).toMatchObject([{ problem: null }, { problem: null }]);
    });

    it('lets the command line join', () => {
      const args = ['join', federation.plainInvite(), '--state', join(hosts[0]!.folder, 'state'), '--json'];
      expect(runNode(join(ROOT, 'scripts/bin/wardkeep.mjs'), ...args)).toContain(federation.proposal.federationId);
    });

    it('says that mail ports are often blocked if the mail server never answers', async () => {
      hosts[1]!.run(...'iptables -A INPUT -p tcp --dport 465 -j DROP'.split(' '));
      const socket = join(federation.at(1).folder, 'node.sock');
      for (const host of ['ben.example', SUBNET.replace('0/24', '2')]) {
        const settings = { host, port: 465, security: 'tls', user: '', from: 'ada@ada.example' };
        await callConsole(socket, 'PUT', '/admin/v1/mail', { settings });
        await expect(
          callConsole(socket, 'POST', '/admin/v1/mail/test', { to: 'ben@ben.example' }),
        ).rejects.toMatchObject({
          problem: { detail: expect.stringContaining('often block mail ports') },
        });
      }
    });
  },
);
