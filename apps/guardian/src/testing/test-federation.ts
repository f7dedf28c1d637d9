import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Writable } from 'node:stream';
import type { HomeChoice } from '@wardkeep/protocol/internal';
import { findFreePort } from '@wardkeep/testing/free-ports';
import { AppHomeService } from '../modules/federation/app-home/app-home.service.js';
import { PeerTransport } from '../modules/peers/transport.js';
import { initNode } from '../node/init-node.js';
import { type RunningNode, startNode, type StartOverrides } from '../node/start-node.js';
import { loadConfig, type StartOptions } from '../platform/config/node-config.js';
import { Database } from '../platform/database/index.js';
import type { ListenerName } from '../platform/http/request-context.js';
import { NodeSeal } from '../platform/keystore/index.js';
import { createLog } from '../platform/logging/logger.js';
import { rememberCopies } from './had-copies.js';
import { startTestHome } from './test-home.js';
import { type TestResponse, call, type CallOptions } from './test-node.js';

/** Below the test timeout, so that a failure names the condition that was awaited. */
const WAIT_MS = 60_000;

type NodeOverrides = StartOverrides &
  Pick<StartOptions, 'portalApp'> & {
    readonly databaseUrl?: string;
    /** Leaves it as a new node is: it admits no owner until guardians have had copies. */
    readonly awaitsCopies?: boolean;
  };

/** An in-process node that keeps its folder and port across restarts. */
export class FederationNode {
  /** Lines that it logged. */
  readonly lines: string[] = [];
  #running: RunningNode | undefined;

  constructor(
    readonly folder: string,
    readonly port: number,
    private readonly overrides: NodeOverrides,
  ) {}

  /** The node's folder and database. */
  get place(): StartOptions {
    return { folder: this.folder, databaseUrl: this.overrides.databaseUrl };
  }

  get running(): RunningNode {
    if (this.#running === undefined) throw new Error('node is down');
    return this.#running;
  }

  /** @returns A provider of its application. */
  get<T>(type: abstract new (...values: never[]) => T): T {
    return this.running.app.get<T>(type, { strict: false });
  }

  async start(): Promise<void> {
    const sink = new Writable({
      write: (chunk: Buffer, _, done) => {
        this.lines.push(chunk.toString());
        done();
      },
    });
    const { databaseUrl, portalApp, awaitsCopies: _awaitsCopies, ...overrides } = this.overrides;
    const config = await loadConfig({ folder: this.folder, databaseUrl, portalApp });
    this.#running = await startNode(config, { log: createLog('debug', sink), ...overrides });
    if (!this.get(NodeSeal).isSealed) this.#waitForPeers();
  }

  /** All nodes share one process, so request timeouts are raised to keep CPU contention from failing a test. */
  #waitForPeers(): void {
    const transport = this.get(PeerTransport);
    const send = transport.send.bind(transport);
    transport.send = (request) => send({ ...request, timeoutMs: Math.max(request.timeoutMs, WAIT_MS) });
  }

  async stop(): Promise<void> {
    await this.#running?.stop();
    this.#running = undefined;
  }

  call(listener: ListenerName, method: string, path: string, options: CallOptions = {}): Promise<TestResponse> {
    const { ports } = this.running;
    const where = listener === 'console' ? { socketPath: join(this.folder, 'node.sock') } : { port: ports[listener] };
    return call(where, method, path, options);
  }

  /** Calls an admin route at the console and expects success. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- tests look into answers of every shape
  async admin<T = any>(method: string, path: string, body?: unknown): Promise<T> {
    const answer = await this.call('console', method, `/admin/v1${path}`, body === undefined ? {} : { body });
    if (answer.status >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(answer.body)}`);
    return answer.body as T;
  }
}

/** Nodes that can reach each other. */
export type NodeFederation = {
  readonly nodes: readonly FederationNode[];
  /** Stops all and removes their folders. */
  stop(): Promise<void>;
};

/**
 * Creates and starts nodes that do not know each other yet.
 *
 * @param overrides - Clock, randomness and log of each node, by position.
 */
export async function startTestNodes(
  count: number,
  overrides: (position: number) => NodeOverrides = () => ({}),
): Promise<NodeFederation> {
  const folder = await mkdtemp(join(tmpdir(), 'wardkeep-federation-'));
  const nodes: FederationNode[] = [];
  for (let at = 0; at < count; at++) {
    nodes.push(new FederationNode(join(folder, String(at)), await findFreePort(), overrides(at)));
  }
  for (const [at, node] of nodes.entries()) {
    const host = '127.0.0.1';
    const file = {
      name: `Guardian ${at + 1}`,
      publicUrl: `http://${host}:${node.port}`,
      contact: `guardian${at + 1}@example.org`,
      public: { host, port: node.port },
      admin: { host, port: 0 },
    };
    const { databaseUrl, awaitsCopies = false } = overrides(at);
    await initNode({ folder: node.folder, file, databaseUrl });
    await node.start();
    if (!awaitsCopies) await rememberCopies(node.get(Database));
  }
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map((node) => node.stop()));
    await rm(folder, { recursive: true, force: true });
  };
  return { nodes, stop };
}

/** Polls until a condition holds, or throws after the timeout. */
export async function eventually(holds: () => boolean | Promise<boolean>, withinMs = WAIT_MS): Promise<void> {
  const end = Date.now() + withinMs;
  while (!(await holds())) {
    if (Date.now() > end) throw new Error(`did not hold within ${withinMs} ms: ${holds.toString()}`);
    await new Promise((resolve) => setTimeout(resolve, 30));
  }
}

/** Whether a node is in a sealed federation and ready. */
export async function isActing(node: FederationNode): Promise<boolean> {
  return (await node.admin<{ acting: boolean }>('GET', '/federation')).acting;
}

async function knowsProposal(node: FederationNode): Promise<boolean> {
  const { proposals } = await node.admin<{ proposals: unknown[] }>('GET', '/federation/proposal?preflight=false');
  return proposals.length > 0;
}

/**
 * Starts nodes and runs the real founding ceremony.
 *
 * @param count - The number of guardians. Thresholds are a majority.
 * @param overrides - Clock, randomness and log of each node, by position.
 * @param policies - Overrides of the default policies.
 * @param home - Without one, the federation issues no invite: see {@link startFederationWithHome}.
 */
export async function startTestFederation(
  count: number,
  overrides: (position: number) => NodeOverrides = () => ({}),
  policies: object = {},
  home?: HomeChoice,
): Promise<NodeFederation> {
  const federation = await startTestNodes(count, overrides);
  const { nodes } = federation;
  const [first, ...others] = nodes as [FederationNode, ...FederationNode[]];
  const cards = await Promise.all(nodes.map(async (node) => (await node.admin<{ card: string }>('GET', '/card')).card));
  const request = { name: 'Test', cards, policies, home };
  const { configId } = await first.admin<{ configId: string }>('POST', '/federation/propose', request);
  for (const node of others) {
    await eventually(() => knowsProposal(node));
    await node.admin('POST', '/federation/sign', { configId, home });
  }
  for (const node of nodes) await eventually(() => isActing(node));
  if (home !== undefined) await untilHomeIs(home, nodes);
  return federation;
}

/** Waits until the nodes know that a home is in force. */
export async function untilHomeIs({ url }: HomeChoice, nodes: readonly FederationNode[]): Promise<void> {
  for (const node of nodes) await eventually(async () => (await node.get(AppHomeService).find())?.url === url);
}

/** Lets the guardians of a running federation sign a home, as after an upgrade. */
export async function agreeOnHome(home: HomeChoice, nodes: readonly FederationNode[]): Promise<void> {
  for (const node of nodes) await node.admin('POST', '/federation/home', home);
  await untilHomeIs(home, nodes);
}

/** As {@link startTestFederation}, with a home for the app. Its nodes hold one more statement of each founder. */
export async function startFederationWithHome(
  count: number,
  overrides?: (position: number) => NodeOverrides,
  policies?: object,
): Promise<NodeFederation> {
  const home = await startTestHome();
  const federation = await startTestFederation(count, overrides, policies, home.choice);
  const { nodes } = federation;
  // So that no vote arrives in the middle of a test.
  const countVotes = async (node: FederationNode) => (await node.get(AppHomeService).find())?.proof.length;
  for (const node of nodes) await eventually(async () => (await countVotes(node)) === count);
  return { nodes, stop: () => federation.stop().finally(() => home.stop()) };
}
