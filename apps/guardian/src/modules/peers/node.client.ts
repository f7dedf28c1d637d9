import { Injectable } from '@nestjs/common';
import { lruCache } from '@wardkeep/crypto/internal';
import { type BodyOf, encodeBodyWhole, problemResponse, type ResponseOf } from '@wardkeep/protocol/internal';
import type { z } from 'zod';
import {
  type PeerResponse,
  PeerRejectedError,
  type PeerRequest,
  PeerTransport,
  PeerUnreachableError,
  PeerUnverifiedError,
} from './transport.js';

const TIMEOUT_MS = 10_000;
/** Fits an escaped page of statements, or one claim with parcels for fifty guardians. */
const MAX_RESPONSE_BYTES = 4 * 1024 * 1024;

/** Options of a request whose response can be large. It fails once it is a minute behind the minimum rate. */
export const DOWNLOAD = { timeoutMs: 60_000, isDownload: true } as const;

interface NodeCall {
  readonly method: 'GET' | 'POST';
  readonly body?: PeerRequest['body'];
  /** Called again for each URL that is tried. */
  readonly headers?: () => Readonly<Record<string, string>>;
  /** Checks a response's signature. After a failure the next URL is tried. */
  readonly isAuthentic?: ((response: PeerResponse) => boolean) | undefined;
  readonly timeoutMs?: number | undefined;
  readonly isDownload?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

interface NodeRoute {
  readonly method: 'POST';
  readonly path: string;
  readonly response: z.ZodType;
}

/** Sends unauthenticated requests to another node, trying its URLs in turn. */
@Injectable()
export class NodeClient {
  /** By URL list: the URL that responded last, which is tried first next time. */
  readonly #preferred = lruCache<string, string>(256);

  constructor(private readonly transport: PeerTransport) {}

  /**
   * Posts to a route and parses its response, which is still untrusted.
   *
   * @throws ZodError for a malformed response, and the errors of {@link call}.
   */
  async request<Route extends NodeRoute>(
    urls: readonly string[],
    { method, path, response }: Route,
    content: BodyOf<Route>,
    options: Omit<NodeCall, 'method' | 'body'>,
  ): Promise<ResponseOf<Route>> {
    const body = encodeBodyWhole(content);
    return response.parse((await this.call(urls, path, { ...options, method, body })).body) as ResponseOf<Route>;
  }

  /**
   * Tries the base URLs in the node's order of preference, and returns a successful response.
   *
   * @throws PeerRejectedError for an error response; PeerUnreachableError if no URL responds.
   */
  async call(urls: readonly string[], path: string, call: NodeCall): Promise<PeerResponse> {
    let last: PeerUnreachableError | undefined;
    for (const url of this.#ordered(urls)) {
      try {
        const response = await this.#send(url, path, call);
        if (response.body !== undefined && call.isAuthentic?.(response) === false)
          throw new PeerUnverifiedError(response.body, problemResponse.safeParse(response.body).data?.code);
        this.#prefer(urls, url);
        return requireSuccess(response);
      } catch (error) {
        if (!(error instanceof PeerUnreachableError) || call.signal?.aborted === true) throw error;
        if (!(last instanceof PeerUnverifiedError)) last = error;
      }
    }
    throw last ?? noUrl();
  }

  #send(url: string, path: string, call: NodeCall): Promise<PeerResponse> {
    return this.transport.send({
      method: call.method,
      url: `${url.replace(/\/+$/, '')}${path}`,
      headers: call.headers?.() ?? {},
      ...(call.body === undefined ? {} : { body: call.body }),
      timeoutMs: call.timeoutMs ?? TIMEOUT_MS,
      isDownload: call.isDownload,
      maxResponseBytes: MAX_RESPONSE_BYTES,
      signal: call.signal,
    });
  }

  #ordered(urls: readonly string[]): readonly string[] {
    const first = urls.length > 1 ? this.#preferred.get(urls.join(' ')) : undefined;
    return first === undefined ? urls : [first, ...urls.filter((url) => url !== first)];
  }

  #prefer(urls: readonly string[], url: string): void {
    if (urls.length < 2) return;
    this.#preferred.set(urls.join(' '), url);
  }
}

/** A response without a problem code comes from another server, such as a proxy whose node is down. */
function requireSuccess(response: PeerResponse): PeerResponse {
  if (response.status >= 200 && response.status < 300 && response.body !== undefined) return response;
  const problem = problemResponse.safeParse(response.body);
  if (problem.success) throw new PeerRejectedError(problem.data.code, response.status, problem.data);
  throw new PeerUnreachableError('CONNECTION_FAILED', `response with status ${response.status} is not from a node`);
}

const noUrl = () => new PeerUnreachableError('NO_URL', 'node has announced no url');
