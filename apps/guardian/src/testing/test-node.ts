import { mkdtemp, rm } from 'node:fs/promises';
import { Agent, type IncomingHttpHeaders } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import supertest from 'supertest';
import { initNode } from '../node/init-node.js';
import { type RunningNode, startNode, type StartOverrides } from '../node/start-node.js';
import { loadConfig, type StartOptions } from '../platform/config/node-config.js';
import type { ListenerName } from '../platform/http/request-context.js';
import { createLog } from '../platform/logging/logger.js';

/** A response, with its body parsed if it is JSON. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- tests look into answers of every shape
export type TestResponse = { readonly status: number; readonly headers: IncomingHttpHeaders; readonly body: any };

/** Options of a test request. */
export type CallOptions = {
  readonly body?: unknown;
  /** Sent verbatim instead of `body`. */
  readonly raw?: string | Buffer;
  readonly token?: string;
  readonly headers?: Record<string, string>;
};

/** An in-process node. */
export type TestNode = {
  readonly folder: string;
  readonly running: RunningNode;
  /** Lines that it logged. */
  readonly lines: string[];
  /** The setup code from `init`. */
  readonly setupCode: string;
  call(listener: ListenerName, method: string, path: string, options?: CallOptions): Promise<TestResponse>;
  /** Stops it and removes its folder. */
  stop(): Promise<void>;
};

type Verb = 'get' | 'head' | 'post' | 'put' | 'delete' | 'options';

/** Sends one request with supertest, on a new connection. An error status is a response like any other. */
export async function call(
  where: { socketPath: string } | { port: number },
  method: string,
  path: string,
  { body, raw = body === undefined ? undefined : JSON.stringify(body), token, headers = {} }: CallOptions,
): Promise<TestResponse> {
  const listener = supertest('port' in where ? `http://127.0.0.1:${where.port}` : 'http://localhost');
  const sent = listener[method.toLowerCase() as Verb](path).unset('accept-encoding').responseType('blob');
  // Supertest's own `http+unix` addresses cannot hold a path with a space.
  if ('socketPath' in where)
    sent.agent(Object.assign(new Agent(), { createConnection: () => connect(where.socketPath) }));
  // Supertest would otherwise encode a buffer as JSON, and tests send malformed bytes on purpose.
  if (raw !== undefined)
    sent
      .type('json')
      .serialize((bytes: string) => bytes)
      .send(raw);
  if (token !== undefined) sent.auth(token, { type: 'bearer' });
  const response = await sent.set(headers);
  const text = Buffer.isBuffer(response.body) ? response.body.toString() : '';
  return {
    status: response.status,
    headers: response.headers,
    body: /[/+]json/.test(response.type) ? (JSON.parse(text) as unknown) : text,
  };
}

/**
 * Creates and starts a node in a temporary folder, on free ports. The caller must stop it.
 *
 * @param options - `node.json` settings, database, clock, randomness and log.
 */
export async function startTestNode(
  options: StartOverrides &
    Pick<StartOptions, 'portalApp' | 'adminApp'> & { readonly file?: object; readonly databaseUrl?: string } = {},
): Promise<TestNode> {
  const { file, databaseUrl, portalApp, adminApp, ...overrides } = options;
  const folder = await mkdtemp(join(tmpdir(), 'wardkeep-node-'));
  const anyPort = { host: '127.0.0.1', port: 0 };
  const defaults = { name: 'Test', publicUrl: 'http://127.0.0.1:1', public: anyPort, admin: anyPort };
  let setupCode = '';
  const onSetupCode = (code: string): void => {
    setupCode = code;
  };
  await initNode({ folder, databaseUrl, file: { ...defaults, ...file }, onSetupCode });
  const lines: string[] = [];
  const sink = new Writable({
    write: (chunk: Buffer, _, done) => {
      lines.push(chunk.toString());
      done();
    },
  });
  const log = createLog('debug', sink);
  const running = await startNode(await loadConfig({ folder, databaseUrl, portalApp, adminApp }), {
    log,
    ...overrides,
  });
  return {
    folder,
    running,
    lines,
    setupCode,
    call: (listener, method, path, callOptions = {}) =>
      call(
        listener === 'console' ? { socketPath: join(folder, 'node.sock') } : { port: running.ports[listener] },
        method,
        path,
        callOptions,
      ),
    stop: async () => {
      await running.stop();
      await rm(folder, { recursive: true, force: true });
    },
  };
}
