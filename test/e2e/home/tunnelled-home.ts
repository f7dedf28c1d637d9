/** "Your own relay" of docs/operations/home.md: nginx and sshd on a server, and ssh, Caddy and a node behind a firewall. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { findProgram } from '#scripts/test/prerequisites.mjs';
import { type GuardianNode, waitFor } from '../harness/index.js';
import { type Host, type Network, SUBNET } from './network.js';
import { documented, read } from './shipped.js';

const TUNNEL_PORT = 8443;
/** Shorter than documented, so that both ends notice a dead line sooner. */
const ALIVE_SECONDS = 3;

function loadStreamModule(): string {
  const { stderr } = spawnSync('debian-nginx', ['-V'], { encoding: 'utf8' });
  if (!stderr.includes('--with-stream=dynamic')) return '';
  return `load_module ${resolve(realpathSync(findProgram('debian-nginx')!), '../../lib/nginx/modules/ngx_stream_module.so')};`;
}

async function startRelay(relay: Host, key: string, hidesClients: boolean): Promise<void> {
  const block = documented('home.md', 'stream {');
  const stream = hidesClients ? block : block.replace(/proxy_pass .*/, '$& proxy_protocol on;');
  const nginx = `${loadStreamModule()} user root; daemon off; master_process off; pid nginx.pid; events {} ${stream}`;
  await relay.serve(443, ['debian-nginx', '-e', 'stderr', '-p', relay.folder, '-c', relay.write('nginx.conf', nginx)]);

  // The account exists only in the relay's namespaces. An sshd that is not root needs no other account or folder.
  relay.run(
    'mount',
    '--no-mtab',
    '--bind',
    relay.write('passwd', `tunnel:*:1000:1000::${relay.folder}:/bin/false\n`),
    '/etc/passwd',
  );
  const settings = [
    `HostKey ${key}`,
    `AuthorizedKeysFile ${key}.pub`,
    'StrictModes no',
    'PidFile none',
    `ClientAliveInterval ${ALIVE_SECONDS}`,
  ];
  const sshd = [findProgram('sshd')!, '-D', '-e', '-f', relay.write('sshd_config', settings.join('\n'))];
  relay.run('sh', '-c', 'echo 0 > /proc/sys/net/ipv4/ip_unprivileged_port_start');
  await relay.serve(22, ['unshare', '--map-user=1000', '--map-group=1000', ...sshd]);
}

export class TunnelledHome {
  private constructor(
    private readonly network: Network,
    readonly host: Host,
    private readonly relay: Host,
    readonly node: GuardianNode,
  ) {}

  /**
   * @param tlsEnd - The program that terminates TLS. Only the current Caddy reads a PROXY header.
   * @param signal - Stops the restarts of the tunnel.
   */
  static async start(
    network: Network,
    domain: string,
    tlsEnd: 'debian-caddy' | 'caddy' | 'node',
    signal: AbortSignal,
  ): Promise<TunnelledHome> {
    const relay = await network.add(domain);
    const host = await network.add(`home.${domain}`);
    host.run(...'iptables -A INPUT -i eth0 -p tcp --syn -j REJECT --reject-with tcp-reset'.split(' '));
    const key = join(host.folder, 'key');
    host.run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', key);
    await startRelay(relay, key, tlsEnd !== 'caddy');

    const node = host.node({
      url: `https://${domain}`,
      ...(tlsEnd === 'node' ? { tls: network.tls, publicPort: 443 } : { behindProxy: true }),
    });
    await node.init();
    const config = join(node.folder, 'node.json');
    // The bucket does not refill during a test.
    const settings = { guardianNetworks: [SUBNET], rateLimits: { claim: { perMinute: 0.001, burst: 10 } } };
    writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, 'utf8')), ...settings }));
    await node.start();
    if (tlsEnd !== 'node')
      await host.caddy(
        read('deploy/Caddyfile'),
        { WARDKEEP_DOMAIN: domain },
        tlsEnd === 'caddy' ? documented('home.md', 'listener_wrappers') : undefined,
        tlsEnd,
      );

    const home = new TunnelledHome(network, host, relay, node);
    void home.#keepTunnel(key, signal);
    await home.#untilTunnel('up');
    return home;
  }

  /** Drops the home's line. Until {@link untilTunnelDies}, the relay still accepts connections, which then hang. */
  drop(): void {
    this.network.drop(this.host);
  }

  untilTunnelDies(): Promise<void> {
    return this.#untilTunnel('down');
  }

  async reconnect(): Promise<void> {
    this.network.reconnect(this.host);
    await this.#untilTunnel('up');
  }

  async #untilTunnel(state: 'up' | 'down'): Promise<void> {
    await waitFor(
      `the tunnel of ${this.relay.name} to be ${state}`,
      () => this.relay.isListening(TUNNEL_PORT) === (state === 'up'),
    );
  }

  /** Does the job of a service manager. */
  async #keepTunnel(key: string, signal: AbortSignal): Promise<void> {
    const known = this.host.write('known_hosts', `${this.relay.name} ${readFileSync(`${key}.pub`, 'utf8')}`);
    const config = this.host.write('ssh_config', `IdentityFile ${key}\nUserKnownHostsFile ${known}\nBatchMode yes`);
    const [, ...args] = documented('home.md', 'ssh -N')
      .replace('guardian.example', this.relay.name)
      .replace('Interval=15', `Interval=${ALIVE_SECONDS}`)
      .split(' ');
    while (!signal.aborted) {
      await once(this.host.spawn(['ssh', '-F', config, ...args]), 'exit');
      await sleep(500);
    }
  }
}
