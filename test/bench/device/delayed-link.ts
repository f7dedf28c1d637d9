import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

/** TCP and TLS 1.3 take one each. The nodes here speak plain HTTP, so the link adds both. */
export const SET_UP_ROUND_TRIPS = 2;

export interface SeenRequest {
  /** The node's own host and port. */
  readonly host: string;
  readonly method: string;
  readonly path: string;
  /** One more than the highest depth that this node had responded to: requests sent side by side have the same. */
  readonly depth: number;
}

/** A TCP proxy before each node, which delays every byte. Playwright's request interception would suppress preflights. */
export class DelayedLink {
  /** The proxy's host and port, by the node's. */
  readonly hosts = new Map<string, string>();
  /** Requests since the last {@link reset}, in the order sent. */
  requests: SeenRequest[] = [];
  readonly #depths = new Map<string, number>();
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();

  private constructor(private readonly roundTripMs: number) {}

  static async open(urls: readonly string[], roundTripMs: number): Promise<DelayedLink> {
    const link = new DelayedLink(roundTripMs);
    for (const url of urls) await link.#listenFor(new URL(url));
    return link;
  }

  /** The URL that leads to the same place over this link. */
  route(target: string): string {
    const url = new URL(target);
    const host = this.hosts.get(url.host);
    if (host === undefined) throw new RangeError(`the link does not lead to ${url.host}`);
    url.host = host;
    return url.href;
  }

  /** Makes Chromium use this link for the nodes' own URLs. */
  get chromiumFlag(): string {
    return `--host-resolver-rules=${[...this.hosts].map(([node, proxy]) => `MAP ${node} ${proxy}`).join(',')}`;
  }

  /** Closes every connection, and forgets the requests. */
  reset(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#sockets.clear();
    this.#depths.clear();
    this.requests = [];
  }

  async close(): Promise<void> {
    this.reset();
    await Promise.all(this.#servers.map((server) => once(server.close(), 'close')));
  }

  async #listenFor({ host, hostname, port }: URL): Promise<void> {
    const server = createServer({ noDelay: true }, (device) => {
      const node = connect({ host: hostname, port: Number(port), noDelay: true });
      const openAt = performance.now() + SET_UP_ROUND_TRIPS * this.roundTripMs;
      this.#forward(device, node, openAt);
      this.#forward(node, device, openAt);
      let depth = 0;
      const reached = (): number => this.#depths.get(host) ?? 0;
      node.on('data', () => this.#depths.set(host, Math.max(reached(), depth)));
      device.on('data', (chunk: Buffer) => {
        // Clients do not pipeline, so a request begins a chunk.
        const [, method, path] = /^([A-Z]+) (\S+) HTTP\/1\.1\r\n/.exec(chunk.toString('latin1', 0, 256)) ?? [];
        if (method === undefined || path === undefined) return;
        // Nothing waits for the request that only opens a connection.
        depth = path === '/health/live' ? 0 : reached() + 1;
        this.requests.push({ host, method, path, depth });
      });
    });
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    this.hosts.set(host, `127.0.0.1:${String((server.address() as AddressInfo).port)}`);
  }

  #forward(from: Socket, to: Socket, openAt: number): void {
    this.#sockets.add(from);
    let queue = Promise.resolve();
    const later = (deliver: () => void): void => {
      const dueAt = Math.max(openAt, performance.now()) + this.roundTripMs / 2;
      queue = queue.then(async () => {
        const waitMs = dueAt - performance.now();
        if (waitMs > 0) await sleep(Math.ceil(waitMs));
        if (to.writable) deliver();
      });
    };
    from.on('data', (chunk: Buffer) => later(() => to.write(chunk)));
    from.on('end', () => later(() => to.end()));
    // The other end reports a broken connection.
    from.on('error', () => later(() => to.destroy()));
  }
}
