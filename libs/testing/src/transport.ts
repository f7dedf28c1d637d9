/** Scripted nodes, and a transport that reaches them. */
import { fromUtf8, type SigningKey } from '@wardkeep/crypto/internal';
import {
  decodeFrame,
  encodeBodyWhole,
  FRAME_TYPE,
  hasGuardian,
  isProtocolError,
  kemDigestOf,
  PUBLIC_API,
  signResponse,
  toMembershipRecord,
  type FederationResponse,
} from '@wardkeep/protocol/internal';
import type { TestFederation } from './federation.js';
import { TEST_VERSION } from './guardian.js';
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

const SIGNING_KEY = Symbol('signing key');

/** A script whose responses are signed on request, as a node's are. A copy that is made by spreading keeps the key. */
export const signedBy = (key: SigningKey, script: NodeScript): NodeScript =>
  Object.assign({ ...script }, { [SIGNING_KEY]: key });

/** For each signed response, the function with which its node signs another body. */
const signers = new WeakMap<TestResponse, (body: unknown) => TestResponse>();

/** The response with another body. It is signed again if a scripted node signed it. */
export const withBody = (response: TestResponse, body: unknown): TestResponse =>
  signers.get(response)?.(body) ?? { ...response, body };

function signed(request: { path: string; body: object }, response: TestResponse, key: SigningKey): TestResponse {
  const { status, body } = response;
  if (typeof body !== 'object' || body === null) return response;
  const result = { ...response, body: signResponse(request, { status, body }, key) };
  signers.set(result, (other) => signed(request, { ...response, body: other }, key));
  return result;
}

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

/** A rejection that the addressed guardian has signed. A bare {@link problem} from a fault is a proxy's, which no client believes. */
export function refusal(
  { guardians }: TestFederation,
  { url, path, body }: TestRequest,
  ...content: Parameters<typeof problem>
): TestResponse {
  const guardian = guardians.find((each) => url === each.url + path);
  if (guardian === undefined) throw new RangeError(`no guardian at ${url}`);
  return signed({ path, body: overTheWire(body) as object }, problem(...content), guardian.signing);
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
      const response = isAnswer(answer) ? answer : { status: 200, body: overTheWire(answer) };
      const key = (script as { [SIGNING_KEY]?: SigningKey })[SIGNING_KEY];
      const isAsked = typeof sent === 'object' && sent !== null && 'signResponse' in sent;
      return key && isAsked ? signed({ path: request.path, body: sent }, response, key) : response;
    },
  };
}

/**
 * Scripts for honest guardians that serve the membership, freshness proofs and X-Wing keys, and sign their responses.
 * Guardians that left in the last reshare serve only the membership.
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
    ...left.map(({ index, url, signing }) => [url, signedBy(signing, formerNode(federation, index))] as const),
    ...guardians.map(({ index, url, signing }): readonly [string, NodeScript] => [
      url,
      signedBy(signing, {
        federation: () => federationResponseOf(federation, index),
        currency: ({ nonce }: { nonce: string }) => ({
          currency: signAsGuardian(federation, index, 'currency', { nonce, configId: config.id }).text,
        }),
        kemKeys: ({ digests }: { digests: string[] }) => ({
          keys: guardians.map(({ kemKeys }) => kemKeys).filter((keys) => digests.includes(kemDigestOf(keys))),
        }),
        ...more(index),
      }),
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
    node: { index, softwareVersion: TEST_VERSION, time: now },
  };
}

function overTheWire(value: unknown): unknown {
  const { type, bytes } = encodeBodyWhole(value);
  return type === FRAME_TYPE ? decodeFrame(bytes) : (JSON.parse(fromUtf8(bytes)) as unknown);
}

function isAnswer(value: unknown): value is TestResponse {
  return typeof value === 'object' && value !== null && ANSWER in value;
}
