/**
 * A mock of a Fedimint federation: each guardian's websocket API, in the formats of fedimintd, and an invite to them all.
 * Fedimint's own client reads both, so a mistake in a format fails the test. Its mint has no keys, history or snapshots,
 * so a client can join and recover, but never has e-cash.
 */
import { createHash } from 'node:crypto';
import type { AddressInfo } from 'node:net';
import { encodeBech32m } from '@wardkeep/crypto';
import { WebSocketServer } from 'ws';

const [MINT_MODULE, META_MODULE] = [1, 3];
const CORE_VERSION = { major: 2, minor: 0 };
/** A config is its module's number, its length and its fields. The mint's has no keys or fees. */
const MODULES = {
  [MINT_MODULE]: { kind: 'mint', version: { major: 2, minor: 0 }, config: '01050000000003' },
  [META_MODULE]: { kind: 'meta', version: { major: 0, minor: 0 }, config: '0300' },
};
const API = { core_consensus: CORE_VERSION, api: [{ major: 0, minor: 1 }] };
const VERSIONS = {
  core: API,
  modules: Object.fromEntries(
    Object.entries(MODULES).map(([id, { version }]) => [id, { ...API, module_consensus: version }]),
  ),
};
/** The generator of secp256k1. Nothing is signed with it. */
const BROADCAST_KEY = '0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798';

/** What the federation says of itself. */
interface FedimintSetting {
  /** Meta that it was founded with. */
  readonly founded: Readonly<Record<string, string>>;
  /** What each guardian gives out as the meta that was agreed on since; null where nothing was. */
  readonly since: readonly (object | null)[];
}

interface FedimintRequest {
  readonly id: number;
  readonly method: string;
  readonly params: readonly [{ readonly params: unknown }];
}

/** A running federation. */
export interface RunningFedimint {
  readonly invite: string;
  /** Requests that any guardian has received. */
  readonly requests: FedimintRequest[];
  /** Methods that get no response. */
  readonly ignored: Set<string>;
  close(): Promise<void>;
}

// Lengths and numbers below 253 are one byte in Fedimint's encoding.
const counted = (bytes: Uint8Array): Buffer => Buffer.from([bytes.length, ...bytes]);
const text = (value: string): Buffer => counted(Buffer.from(value));

/** Starts a federation with as many guardians as `since` has answers. */
export async function serveFedimint({ founded, since }: FedimintSetting): Promise<RunningFedimint> {
  const servers = since.map(() => new WebSocketServer({ host: '127.0.0.1', port: 0 }));
  await Promise.all(servers.map((server) => new Promise((resolve) => server.once('listening', resolve))));
  const guardians = servers.map((server, index) => ({
    url: `ws://127.0.0.1:${String((server.address() as AddressInfo).port)}/`,
    name: `Guardian ${String(index)}`,
  }));
  const config = {
    api_endpoints: Object.fromEntries(guardians.entries()),
    broadcast_public_keys: Object.fromEntries(guardians.map((_, index) => [index, BROADCAST_KEY])),
    consensus_version: CORE_VERSION,
    meta: founded,
    modules: MODULES,
  };
  const requests: FedimintRequest[] = [];
  const ignored = new Set<string>();
  for (const [index, server] of servers.entries()) {
    const value = since[index] ?? null;
    const consensus = value && { revision: 1, value: Buffer.from(JSON.stringify(value)).toString('hex') };
    const answers = new Map<string, unknown>([
      ['client_config', config],
      ['version', VERSIONS],
      ['api_announcements', {}],
      ['recover', null],
      [`module_${String(MINT_MODULE)}_recovery_count`, 0],
      [`module_${String(META_MODULE)}_get_consensus`, consensus],
    ]);
    server.on('connection', (socket) => {
      socket.on('message', (data: Buffer) => {
        const request = JSON.parse(data.toString()) as FedimintRequest;
        const { id, method } = request;
        requests.push(request);
        if (ignored.has(method)) return;
        const answer = answers.has(method)
          ? { result: answers.get(method) }
          : { error: { code: -32601, message: 'Method not found' } };
        socket.send(JSON.stringify({ jsonrpc: '2.0', id, ...answer }));
      });
    });
  }
  const endpoints = guardians.flatMap(({ url, name }, index) => [Buffer.from([index]), text(url), text(name)]);
  const id = createHash('sha256')
    .update(Buffer.concat([Buffer.from([guardians.length]), ...endpoints]))
    .digest();
  // As many guardians as make sure that one of them is honest and up, then the federation's id.
  const named = guardians.slice(0, Math.floor((guardians.length - 1) / 3) + 1);
  const parts = named.map(({ url }, index) => [0, ...counted(Buffer.concat([text(url), Buffer.from([index])]))]);
  return {
    invite: encodeBech32m('fed1', Uint8Array.from([parts.length + 1, ...parts.flat(), 1, ...counted(id)])),
    requests,
    ignored,
    async close() {
      for (const server of servers) for (const socket of server.clients) socket.terminate();
      await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
    },
  };
}
