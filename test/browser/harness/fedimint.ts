/**
 * A mock of a Fedimint federation: each guardian's websocket API, in the formats of fedimintd, and each one's invite.
 * Its mint has a history but no keys, so no client has e-cash. `test/fedimint/web-wallet.fedimint.spec.ts` compares it with real guardians.
 */
import { createHash } from 'node:crypto';
import type { AddressInfo } from 'node:net';
import { fedimintInvite } from '@wardkeep/testing';
import { WebSocketServer } from 'ws';

const [MINT_MODULE, META_MODULE] = [1, 3];
const CORE_VERSION = { major: 2, minor: 1 };
/** A config is its module's number, its length and its fields. A mint's has no keys or fees. */
const MINTS = {
  mintv2: { kind: 'mintv2', version: { major: 1, minor: 0 }, config: '01050000000000' },
  mint: { kind: 'mint', version: { major: 2, minor: 0 }, config: '01050000000003' },
};
const META = { kind: 'meta', version: { major: 0, minor: 0 }, config: '0300' };
const NONCE = Buffer.alloc(20, 7);
/** One spent note: a count, then the item's type, length and nonce. */
const HISTORY = Buffer.from([1, 1, NONCE.length, ...NONCE]);
const SLICES = {
  mintv2: [{ Input: { nonce_hash: NONCE.toString('hex') } }],
  mint: [Buffer.from([HISTORY.length, ...HISTORY]).toString('base64url')],
};
const API_MINORS: Readonly<Record<string, number>> = { core: 1, mintv2: 2, mint: 1, meta: 0 };
const apiOf = (kind: string) => ({ core_consensus: CORE_VERSION, api: [{ major: 0, minor: API_MINORS[kind] }] });
/** The generator of secp256k1. Nothing is signed with it. */
const BROADCAST_KEY = '0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798';

export type MintKind = keyof typeof MINTS;

/** What the federation says of itself. */
interface FedimintSetting {
  /** By default `mintv2`, as in fedimintd. */
  readonly mint?: MintKind;
  /** The mint has never issued a note, unlike any that people use. */
  readonly isUnused?: boolean;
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
  /** The first of `invites`. */
  readonly invite: string;
  /** Each names one guardian. */
  readonly invites: readonly string[];
  readonly urls: readonly string[];
  /** Requests that any guardian has received. */
  readonly requests: FedimintRequest[];
  /** Methods that get no response. */
  readonly ignored: Set<string>;
  stopGuardian(peer: number): Promise<void>;
  close(): Promise<void>;
}

// Lengths and numbers below 253 are one byte in Fedimint's encoding.
const counted = (bytes: Uint8Array): Buffer => Buffer.from([bytes.length, ...bytes]);
const text = (value: string): Buffer => counted(Buffer.from(value));

async function stop(server: WebSocketServer): Promise<void> {
  for (const socket of server.clients) socket.terminate();
  await new Promise((resolve) => server.close(resolve));
}

/** Starts a federation with as many guardians as `since` has answers. */
export async function serveFedimint(setting: FedimintSetting): Promise<RunningFedimint> {
  const { mint = 'mintv2', isUnused = false, founded, since } = setting;
  const modules = { [MINT_MODULE]: MINTS[mint], [META_MODULE]: META };
  const versions = Object.entries(modules).map(([id, { kind, version }]) => [
    id,
    { ...apiOf(kind), module_consensus: version },
  ]);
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
    modules,
  };
  const requests: FedimintRequest[] = [];
  const ignored = new Set<string>();
  for (const [index, server] of servers.entries()) {
    const value = since[index] ?? null;
    const consensus = value && { revision: 1, value: Buffer.from(JSON.stringify(value)).toString('hex') };
    const answers = new Map<string, unknown>([
      ['client_config', config],
      ['version', { core: apiOf('core'), modules: Object.fromEntries(versions) }],
      ['api_announcements', {}],
      ['recover', null],
      [`module_${String(MINT_MODULE)}_recovery_count`, isUnused ? 0 : 1],
      [`module_${String(MINT_MODULE)}_recovery_slice_hash`, createHash('sha256').update(HISTORY).digest('hex')],
      [`module_${String(MINT_MODULE)}_recovery_slice`, SLICES[mint]],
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
  const invites = guardians.map(({ url }, peer) => fedimintInvite({ federation: id, guardians: [[peer, url]] }));
  return {
    invite: invites[0]!,
    invites,
    urls: guardians.map(({ url }) => url),
    requests,
    ignored,
    stopGuardian: (peer) => stop(servers[peer]!),
    async close() {
      await Promise.all(servers.map(stop));
    },
  };
}
