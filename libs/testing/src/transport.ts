/** Scripted nodes, and a transport that reaches them. */
import { fromUtf8 } from '@wardkeep/crypto/internal';
import {
  decodeFrame,
  encodeBodyWhole,
  FRAME_TYPE,
  hasGuardian,
  isProtocolError,
  PUBLIC_API,
  toMembershipRecord,
  type FederationResponse,
} from '@wardkeep/protocol/internal';
import type { TestFederation } from './federation.js';
import { signAsGuardian } from './statements.js';

/** Has the same shape as the client's transport request. */
export interface TestRequest {
  readonly url: string;
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly body?: unknown;
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** Has the same shape as the client's transport response. */
export interface TestResponse {
  readonly status: number;
  readonly body: unknown;
  readonly retryAfterMs?: number | undefined;
}

/** The client's `GuardianTransport`. */
export interface TestTransport {
  send(request: TestRequest): Promise<TestResponse>;
}

/** Name of a public route. */
type RouteName = keyof typeof PUBLIC_API;

/** A node's handler for each route. It returns a body or a {@link problem}, or throws to simulate no response. */
export type NodeScript = Partial<Record<RouteName, (body: never, request: TestRequest) => unknown>>;

const ANSWER = Symbol('whole answer');

/**
 * Builds an RFC 9457 error response.
 *
 * @param status - HTTP status
 * @param code - the node's code
 * @param extras - other members, and `retryAfterMs` for the header
 */
export function problem(status: number, code: string, extras: Record<string, unknown> = {}): TestResponse {
  const { retryAfterMs, ...members } = extras;
  const body = { type: 'about:blank', title: code.toLowerCase(), status, code, ...members };
  return Object.assign({ status, body, retryAfterMs: retryAfterMs as number | undefined }, { [ANSWER]: true });
}

/** Turns a verification error into an error response with its code, as nodes do. */
async function responseOf(answer: () => unknown): Promise<unknown> {
  try {
    return await answer();
  } catch (error) {
    if (isProtocolError(error)) return problem(409, error.code);
    throw error;
  }
}

/** A transport to scripted nodes that records every request. */
export interface ScriptedTransport extends TestTransport {
  /** Every request, in order. */
  readonly requests: readonly TestRequest[];
  /** Scripts by the nodes' base URLs; may be changed at any time. */
  readonly nodes: Map<string, NodeScript>;
}

/**
 * Creates a transport that responds from scripts. An unknown URL, or a route without a script, is unreachable.
 *
 * @param nodes - scripts by base URL
 */
export function scriptedTransport(nodes: Iterable<readonly [url: string, script: NodeScript]> = []): ScriptedTransport {
  const scripts = new Map(nodes);
  const requests: TestRequest[] = [];
  return {
    requests,
    nodes: scripts,
    async send(request) {
      requests.push(request);
      const script = scripts.get(request.url.slice(0, -request.path.length));
      const route = (Object.keys(PUBLIC_API) as RouteName[]).find((name) => PUBLIC_API[name].path === request.path);
      const handler = route === undefined ? undefined : script?.[route];
      if (handler === undefined) throw new Error(`nobody answers at ${request.url}`);
      // Serialise as on the wire, where only JSON and raw bytes survive.
      const sent = request.body === undefined ? undefined : overTheWire(request.body);
      const answer = await responseOf(() => handler(sent as never, request));
      if (isAnswer(answer)) return answer;
      return { status: 200, body: overTheWire(answer) };
    },
  };
}

/**
 * Scripts for honest guardians that serve the membership and freshness proofs. Guardians that left in the last reshare
 * serve only the membership.
 *
 * @param more - additional routes for the current guardians
 */
export function honestNodes(
  federation: TestFederation,
  more: (index: number) => NodeScript = () => ({}),
): readonly (readonly [string, NodeScript])[] {
  const { config, guardians, former } = federation;
  const left = (former?.guardians ?? []).filter(({ index }) => !hasGuardian(config, index));
  return [
    ...left.map(({ index, url }) => [url, formerNode(federation, index)] as const),
    ...guardians.map(({ index, url }): readonly [string, NodeScript] => [
      url,
      {
        federation: () => federationResponseOf(federation, index),
        currency: ({ nonce }: { nonce: string }) => ({
          currency: signAsGuardian(federation, index, 'currency', { nonce, configId: config.id }).text,
        }),
        ...more(index),
      },
    ]),
  ];
}

/** A former guardian, which serves the membership and rejects everything else. */
function formerNode(federation: TestFederation, index: number): NodeScript {
  const refusing = Object.keys(PUBLIC_API).map((route) => [route, () => problem(409, 'FEDERATION_MOVED')] as const);
  return { ...Object.fromEntries(refusing), federation: () => federationResponseOf(federation, index) };
}

/** A node's response to `GET /v1/federation`. */
export function federationResponseOf(
  { membership, guardians, now }: TestFederation,
  index: number,
): FederationResponse {
  return {
    membership: toMembershipRecord(membership),
    announcements: guardians.map(({ announcement }) => announcement.text),
    node: { index, softwareVersion: '0.1.0', time: now },
  };
}

function overTheWire(value: unknown): unknown {
  const { type, bytes } = encodeBodyWhole(value);
  return type === FRAME_TYPE ? decodeFrame(bytes) : (JSON.parse(fromUtf8(bytes)) as unknown);
}

function isAnswer(value: unknown): value is TestResponse {
  return typeof value === 'object' && value !== null && ANSWER in value;
}
