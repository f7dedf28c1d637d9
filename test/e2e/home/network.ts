/** Hosts in network namespaces, joined by a bridge. Nothing links them to the machine's own network. */
import { describe } from '@jest/globals';
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { connect as connectTls } from 'node:tls';
import { ROOT } from '#scripts/processes.mjs';
import { type CertificateFiles, makeCertificate } from '../../faults/self-signed.js';
import { describeWith } from '../../support/prerequisites.js';
import { GuardianNode, type NodePlan } from '../harness/guardian-node.js';
import { waitFor } from '../harness/wait.js';
import { World } from '../harness/world.js';

export const SUBNET = '203.0.113.0/24';

/** No script can install the right to create namespaces, so these tests run only where it is granted. */
export function describeWithNetwork(programs: readonly string[], title: string, tests: () => void): void {
  if (spawnSync('unshare', ['--net', '--mount', 'true']).status === 0) describeWith(['ip', ...programs], title, tests);
  else describe.skip(`${title} (needs the right to create network namespaces)`, tests);
}

export class Host {
  readonly #children = new Set<ChildProcess>();
  readonly #dials = new Map<number, (socket?: Socket, code?: string) => void>();
  #lastDial = 0;

  constructor(
    readonly name: string,
    readonly folder: string,
    private readonly network: Network,
    private readonly holder: ChildProcess,
  ) {
    this.#track(holder);
    holder.on('message', ({ id, code }: { id: number; code?: string }, socket) => {
      this.#dials.get(id)?.(socket as Socket | undefined, code);
      this.#dials.delete(id);
    });
  }

  get pid(): string {
    return String(this.holder.pid);
  }

  get #enter(): string[] {
    return ['--target', this.pid, '--net', '--mount'];
  }

  run(...command: readonly string[]): string {
    return execFileSync('nsenter', [...this.#enter, ...command], { encoding: 'utf8' });
  }

  write(name: string, text: string): string {
    writeFileSync(join(this.folder, name), text);
    return join(this.folder, name);
  }

  /** Starts a program that ends with the host, or with the test's process. */
  spawn(command: readonly string[], variables: Readonly<Record<string, string>> = {}): ChildProcess {
    const log = openSync(join(this.folder, 'log'), 'a');
    const env = { PATH: process.env.PATH, HOME: this.folder, ...variables };
    const child = spawn('nsenter', [...this.#enter, 'setpriv', '--pdeathsig=KILL', ...command], {
      env,
      stdio: ['ignore', log, log],
    });
    closeSync(log);
    return this.#track(child);
  }

  isListening(port: number): boolean {
    return this.run('ss', '-Hltn', `sport = :${port}`) !== '';
  }

  /** Starts a server, and waits until it listens. */
  async serve(port: number, ...program: Parameters<Host['spawn']>): Promise<void> {
    const child = this.spawn(...program);
    await waitFor(`${this.name} to listen on ${port}`, () => {
      if (!this.#children.has(child)) throw new Error(readFileSync(join(this.folder, 'log'), 'utf8'));
      return this.isListening(port);
    });
  }

  /** Starts Caddy with the network's certificate, and without any contact to a certificate authority. */
  async caddy(
    sites: string,
    variables: Readonly<Record<string, string>>,
    globals = '{\n}',
    program = 'caddy',
  ): Promise<void> {
    const { cert, key } = this.network.tls;
    const offline = globals.replace('{', '{\nadmin off\nauto_https disable_certs\nocsp_stapling off');
    const file = this.write(
      'Caddyfile',
      `${offline}\n${sites.replaceAll(/^\treverse_proxy/gm, `tls ${cert} ${key}\n$&`)}`,
    );
    await this.serve(443, [program, 'run', '--config', file], variables);
  }

  /** A node on this host with the usual ports, neither initialised nor started. */
  node(plan: Pick<NodePlan, 'url'> & Partial<NodePlan>): GuardianNode {
    const { world, tls } = this.network;
    const node = new GuardianNode({
      name: this.name,
      folder: join(this.folder, 'node'),
      logFile: join(world.logs, `${this.name}.log`),
      publicPort: 8420,
      adminPort: 8421,
      launcher: ['nsenter', ...this.#enter],
      ...plan,
      environment: { NODE_EXTRA_CA_CERTS: tls.cert, ...plan.environment },
    });
    world.nodes.push(node);
    return node;
  }

  connect(host: string, port: number): Promise<Socket> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastDial;
      this.#dials.set(id, (socket, code) =>
        socket ? resolve(socket) : reject(Object.assign(new Error(`${host}:${port}: ${code}`), { code })),
      );
      this.holder.send({ id, host, port }, (error) => error && reject(error));
    });
  }

  /** Sends a request from this host, on a new connection. Unlike the global `fetch`, it lets the caller set `Host`. */
  readonly fetch: typeof fetch = async (input, init) => {
    const sent = new Request(input, init);
    const { protocol, host, hostname, port, pathname, search } = new URL(sent.url);
    const body = Buffer.from(await sent.arrayBuffer());
    let socket = await this.connect(hostname, Number(port || 443));
    if (protocol === 'https:') {
      socket = connectTls({ socket, servername: hostname, ca: readFileSync(this.network.tls.cert) });
      // Node.js sends no request on a socket with unread data, as during a handshake.
      await once(socket, 'secureConnect');
    }
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = {
        method: sent.method,
        path: pathname + search,
        headers: { host, ...Object.fromEntries(sent.headers) },
        signal: init?.signal ?? undefined,
        createConnection: () => socket,
      };
      request(options, resolve).on('error', reject).end(body);
    });
    const content = new Uint8Array(await buffer(response));
    return new Response(content.length === 0 ? null : content, {
      status: response.statusCode!,
      headers: response.headers as Record<string, string>,
    });
  };

  async close(): Promise<void> {
    const ended = [...this.#children].map((child) => once(child, 'exit'));
    for (const child of this.#children) child.kill('SIGKILL');
    await Promise.all(ended);
  }

  #track(child: ChildProcess): ChildProcess {
    this.#children.add(child);
    return child.once('exit', () => this.#children.delete(child));
  }
}

export class Network {
  /** The first one holds the bridge. */
  readonly #hosts: Host[] = [];

  private constructor(
    readonly world: World,
    readonly tls: CertificateFiles,
  ) {}

  /** @param names - The names in the one certificate that all hosts trust. */
  static async create(names?: readonly string[]): Promise<Network> {
    const world = new World();
    const network = new Network(world, await makeCertificate(join(world.folder, 'tls'), names));
    writeFileSync(join(world.folder, 'hosts'), '127.0.0.1 localhost\n');
    (await network.#unshare('switch')).run('ip', 'link', 'add', 'name', 'br0', 'up', 'type', 'bridge');
    return network;
  }

  /** Adds a host that the others find by any of its names. */
  async add(name: string, ...aliases: readonly string[]): Promise<Host> {
    const host = await this.#unshare(name);
    const address = SUBNET.replace('0/24', String(this.#hosts.indexOf(host)));
    appendFileSync(join(this.world.folder, 'hosts'), `${[address, name, ...aliases].join(' ')}\n`);
    this.#link(`add name v${host.pid} up master br0 type veth peer name eth0 netns ${host.pid}`);
    host.run('mount', '--no-mtab', '--bind', join(this.world.folder, 'hosts'), '/etc/hosts');
    host.run('ip', 'address', 'add', `${address}/24`, 'dev', 'eth0');
    for (const device of ['lo', 'eth0']) host.run('ip', 'link', 'set', device, 'up');
    return host;
  }

  /** Discards a host's packets in both directions, without telling either end. */
  drop(host: Host): void {
    this.#link(`set v${host.pid} nomaster`);
  }

  reconnect(host: Host): void {
    this.#link(`set v${host.pid} master br0`);
  }

  async close(): Promise<void> {
    for (const host of this.#hosts.toReversed()) await host.close();
    await this.world.close();
  }

  #link(command: string): void {
    this.#hosts[0]!.run('ip', 'link', ...command.split(' '));
  }

  async #unshare(name: string): Promise<Host> {
    const folder = join(this.world.folder, name);
    mkdirSync(folder);
    const holder = spawn('unshare', ['--net', '--mount', process.execPath, join(ROOT, 'test/e2e/home/dial.mjs')], {
      env: { PATH: process.env.PATH },
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    // Until it answers, its process id may still name the machine's own namespaces.
    await once(holder, 'message');
    const host = new Host(name, folder, this, holder);
    this.#hosts.push(host);
    return host;
  }
}
