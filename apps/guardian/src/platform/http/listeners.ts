import { randomUUID } from 'node:crypto';
import { chmod, rm } from 'node:fs/promises';
import { createServer, type RequestListener, type Server, type ServerOptions } from 'node:http';
import { createServer as createTlsServer, type Server as TlsServer } from 'node:https';
import { isLoopback, type NodeConfig } from '../config/node-config.js';
import { withPrivateFiles } from '../files/private-files.js';
import { loadCertificate } from '../config/tls-files.js';
import { MAX_BODY_MS } from './body-stream.js';
import type { ConnectionLimits } from './connection-limits.js';
import { EXPRESS_MESSAGES } from './express-messages.js';
import { shedEarly } from './load-shedding.js';
import { listen } from './listen.js';
import { type ListenerName, tagRequest } from './request-context.js';
import type { RequestQueue } from './request-queue.js';

const SERVER_OPTIONS: ServerOptions = {
  // Above the limits of `BodyStream`, so that a slow client gets an error response instead of a closed connection.
  requestTimeout: MAX_BODY_MS + 10_000,
  headersTimeout: 15_000,
  keepAliveTimeout: 30_000,
  connectionsCheckingInterval: 5000,
  maxHeaderSize: 16 * 1024,
};
const DRAIN_TIME = 10_000;

export type Ports = { readonly public: number; readonly admin: number; readonly internetAdmin?: number };

/** The public, admin, internet and console listeners. All serve one application, and tag each request with their name. */
export class Listeners {
  readonly #servers: Server[] = [];
  readonly #tlsServers: TlsServer[] = [];

  constructor(
    private readonly config: NodeConfig,
    private readonly handler: RequestListener,
    private readonly limits: ConnectionLimits,
    private readonly queue: RequestQueue,
  ) {}

  /**
   * Starts listening, and returns the actual ports, which matters where 0 is configured.
   *
   * @param withConsole - Whether this process holds the folder lock, and therefore owns the console socket.
   * @throws StartError `PORT_IN_USE`, `ADDRESS_UNAVAILABLE`, `ACCESS_DENIED`, `TLS_INVALID`.
   */
  async open(withConsole: boolean): Promise<Ports> {
    const { file, consoleSocket } = this.config;
    const { internetAdmin } = file;
    const hasTls = ({ host }: { readonly host: string }): boolean => file.tls !== undefined && !isLoopback(host);
    const ports = {
      public: await this.#listen('public', file.tls !== undefined, file.public),
      admin: await this.#listen('admin', hasTls(file.admin), file.admin),
      ...(internetAdmin && {
        internetAdmin: await this.#listen('internetAdmin', hasTls(internetAdmin), internetAdmin),
      }),
    };
    if (withConsole) {
      // A killed process may have left the socket. The folder lock proves that none is running.
      await rm(consoleSocket, { force: true });
      await withPrivateFiles(() => this.#listen('console', false, { path: consoleSocket }));
      await chmod(consoleSocket, 0o600);
    }
    return ports;
  }

  /**
   * Reloads the certificate for new connections. Open connections keep the old one.
   *
   * @throws StartError `TLS_INVALID`, or a file system error. Nothing changes then.
   */
  reloadCertificate(): void {
    const certificate = loadCertificate(this.config);
    if (certificate === null) return;
    for (const server of this.#tlsServers) server.setSecureContext(certificate);
  }

  /** Stops accepting connections, waits a limited time for requests in progress, then closes the rest. */
  async close(): Promise<void> {
    const closed = this.#servers.map(
      (server) =>
        new Promise<void>((resolve) => {
          server.close(() => resolve());
          server.closeIdleConnections();
        }),
    );
    const sweep = setInterval(() => {
      for (const server of this.#servers) server.closeIdleConnections();
    }, 100);
    const cut = setTimeout(() => {
      for (const server of this.#servers) server.closeAllConnections();
    }, DRAIN_TIME);
    await Promise.all(closed);
    clearInterval(sweep);
    clearTimeout(cut);
  }

  async #listen(
    name: ListenerName | 'internetAdmin',
    withTls: boolean,
    where: { readonly host: string; readonly port: number } | { readonly path: string },
  ): Promise<number> {
    const queue = name === 'public' ? this.queue : undefined;
    const isInternet = name === 'internetAdmin';
    const listener: RequestListener = (request, response) => {
      tagRequest(request, { id: randomUUID(), listener: isInternet ? 'admin' : name, isInternet, queue });
      if (queue !== undefined && shedEarly(queue, request, response)) return;
      this.handler(request, response);
    };
    const server = withTls
      ? this.#createTls(listener)
      : createServer({ ...SERVER_OPTIONS, ...EXPRESS_MESSAGES }, listener);
    if (name !== 'console') this.limits.guard(server);
    if (queue !== undefined) server.on('connection', () => queue.noteConnection());
    const port = await listen(server, name, where);
    this.#servers.push(server);
    return port;
  }

  #createTls(listener: RequestListener): TlsServer {
    const server = createTlsServer(
      {
        ...SERVER_OPTIONS,
        ...EXPRESS_MESSAGES,
        ...loadCertificate(this.config),
        handshakeTimeout: SERVER_OPTIONS.headersTimeout,
      },
      listener,
    );
    this.#tlsServers.push(server);
    return server;
  }
}
