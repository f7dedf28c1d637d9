// A guardian that runs two processes on one PostgreSQL database, behind a load balancer that alternates between them.
import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';
import { join } from 'node:path';
import { ADMIN_API, type AdminRoute } from '@wardkeep/operator';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { Database } from '../platform/database/index.js';
import { rememberCopies } from '../testing/had-copies.js';
import { FederationNode } from '../testing/test-federation.js';
import type { TestResponse, CallOptions } from '../testing/test-node.js';
import { initNode } from './init-node.js';
import type { StartOverrides } from './start-node.js';

const HOST = '127.0.0.1';
/** The address of the admin app, which passkeys are bound to. */
export const ADMIN_URL = 'http://localhost:1234';

interface ActOptions extends Pick<CallOptions, 'headers'> {
  /** Values of the route's parameters, in order. */
  readonly params?: readonly string[];
}

/** Each action goes to the process that did not get the previous one, and each read to the one that did not get the last action. */
export class TwoProcesses {
  /** Actions since it was last cleared. */
  readonly used = new Set<AdminRoute>();
  #turn = 0;

  private constructor(
    readonly processes: readonly [FederationNode, FederationNode],
    private readonly balancer: Server,
  ) {}

  /** The first process is started first, and so takes the lease for background work. */
  static async start(
    parent: string,
    name: string,
    databaseUrl: string,
    overrides: StartOverrides = {},
  ): Promise<TwoProcesses> {
    const [port, ...ports] = [await findFreePort(), await findFreePort(), await findFreePort()] as const;
    let requests = 0;
    const balancer = createServer((incoming, outgoing) => {
      const { method, url: path, headers } = incoming;
      const passed = request({ host: HOST, port: ports[requests++ % 2], method, path, headers }, (response) =>
        response.pipe(outgoing.writeHead(response.statusCode!, response.headers)),
      );
      incoming.pipe(passed.on('error', () => outgoing.destroy()));
    });
    await once(balancer.listen(port, HOST), 'listening');
    const processes: FederationNode[] = [];
    for (const [at, own] of ports.entries()) {
      const folder = join(parent, `${name}-${String(at)}`);
      const listeners = { public: { host: HOST, port: own }, admin: { host: HOST, port: 0 } };
      const file = { name, publicUrl: `http://${HOST}:${String(port)}`, adminUrl: ADMIN_URL, ...listeners };
      const shared = at === 0 ? {} : { rootKey: join(processes[0]!.folder, 'root.key') };
      await initNode({ folder, databaseUrl, file, ...shared });
      processes.push(new FederationNode(folder, own, { ...overrides, databaseUrl }));
    }
    for (const each of processes) await each.start();
    await rememberCopies(processes[0]!.get(Database));
    return new TwoProcesses(processes as [FederationNode, FederationNode], balancer);
  }

  async stop(): Promise<void> {
    await Promise.all(this.processes.map((each) => each.stop()));
    this.balancer.closeAllConnections();
    await once(this.balancer.close(), 'close');
  }

  /** The process that did not get the last action. */
  get other(): FederationNode {
    return this.processes[this.#turn % 2]!;
  }

  /** Sends the next action to one process. */
  continueWith(at: 0 | 1): void {
    this.#turn = at;
  }

  /** Sends an action to the console, or to the admin listener if it has headers. */
  attempt(name: AdminRoute, body?: unknown, { params = [], headers }: ActOptions = {}): Promise<TestResponse> {
    const { method, path } = ADMIN_API[name];
    const filled = params.reduce<string>((text, value) => text.replace(/:\w+/, value), path);
    const node = this.other;
    this.#turn += 1;
    this.used.add(name);
    return headers === undefined
      ? node.call('console', method, filled, { body })
      : node.call('admin', method, filled, { body, headers });
  }

  /** As {@link attempt}, and throws unless it succeeds. */
  async act(name: AdminRoute, body?: unknown, options?: ActOptions): Promise<TestResponse['body']> {
    const answer = await this.attempt(name, body, options);
    if (answer.status >= 300) throw new Error(`${name}: ${JSON.stringify(answer.body)}`);
    return answer.body;
  }

  /** Reads at the console of {@link other}. */
  read(path: string): Promise<TestResponse['body']> {
    return this.other.admin('GET', path);
  }
}
