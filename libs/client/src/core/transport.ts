/** HTTP transport to guardian nodes. */
import { GrowingBytes } from '@wardkeep/crypto/internal';
import { encodeBody, FRAME_TYPE, LIVENESS_PATH, SAFELISTED_TYPE } from '@wardkeep/protocol/internal';
import { ACCEPTED, decodeResponse, MAX_RESPONSE_BYTES } from './response-body.js';
import { StallTimer } from './stall-timer.js';
import { markCopying } from './state/release-bytes.js';
import { findUpload, type UploadInit } from './upload.js';

/** One HTTP request to one node. */
export interface TransportRequest {
  /** Absolute URL. */
  readonly url: string;
  readonly method: 'GET' | 'POST';
  /** The route's path, for logs and tests. `url` already includes it. */
  readonly path: string;
  /** Sent as JSON. A `payload` member of bytes is appended as raw bytes. */
  readonly body?: unknown;
  /** Limit for the whole exchange. It grows with the size of a large payload. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
  /** Set if the request or its response has a large payload. A transport may ignore it. */
  readonly transfer?: TransferWatch | undefined;
}

/** Lets a transport report the progress of a large payload, and give up early when there is none. */
export interface TransferWatch {
  /** Milliseconds without progress after which the request should time out. */
  readonly stallMs: number;
  /** Receives the total bytes sent so far, or those received if the request has no payload. */
  readonly onBytes: (bytes: number) => void;
}

/** A node's response, with any status. */
export interface TransportResponse {
  readonly status: number;
  /** The parsed JSON, with any raw bytes as its `payload` member; undefined if the body could not be parsed. */
  readonly body: unknown;
  /** The `Retry-After` header, in milliseconds. */
  readonly retryAfterMs?: number | undefined;
}

/** Sends requests to nodes. Implement it for tests or for other networks. */
export interface GuardianTransport {
  /**
   * @returns the response, even if it has an error status
   * @throws TransportError if no response arrives; any other error is treated the same way
   */
  send(request: TransportRequest): Promise<TransportResponse>;
}

/** No usable response arrived: connection, DNS or TLS failure, timeout, or an oversized body. */
export class TransportError extends Error {
  override readonly name = 'TransportError';

  constructor(
    readonly kind: 'failed' | 'timeout',
    options?: ErrorOptions,
  ) {
    super(kind === 'timeout' ? 'request timed out' : 'request failed', options);
  }
}

/** Large enough for most responses. */
const INITIAL_BUFFER_BYTES = 64 * 1024;

/** Operating systems and local proxies accept several megabytes at once, and a slow line takes this long to drain them. */
const SEND_BUFFER_MS = 120_000;

/**
 * The default transport in browsers and Node: `fetch` without redirects, cookies or cache. Browsers send large payloads
 * with `XMLHttpRequest`, which reports their progress, unless a `fetcher` is given.
 */
export function fetchTransport(fetcher?: typeof fetch): GuardianTransport {
  const upload = fetcher === undefined ? findUpload() : undefined;
  const request = fetcher ?? globalThis.fetch;
  // Not `location`, which some runtimes that send no `Origin` define too.
  const isBrowser = fetcher === undefined && 'isSecureContext' in globalThis;
  const transport: GuardianTransport = {
    async send({ url, method, body, timeoutMs, signal, transfer }) {
      const stall = transfer && new StallTimer(transfer.stallMs);
      const timeouts = [AbortSignal.timeout(timeoutMs), ...(stall ? [stall.signal] : [])];
      const sent = body === undefined ? undefined : encodeBody(body);
      const init: UploadInit = {
        method,
        redirect: 'error',
        credentials: 'omit',
        // A POST is never cached, and `no-store` would also bypass Chromium's cache of preflights.
        cache: method === 'POST' ? 'default' : 'no-store',
        headers: sent === undefined ? { accept: ACCEPTED } : { accept: ACCEPTED, 'content-type': sent.type },
        signal: AbortSignal.any(signal === undefined ? timeouts : [...timeouts, signal]),
      };
      const isUpload = sent?.type === FRAME_TYPE;
      // A frame is sent as a Blob, because `fetch` cannot stream a request over HTTP/1.1.
      const content = () => (isUpload ? new Blob([...sent.parts] as BlobPart[]) : sent && JSON.stringify(body));
      let moved = 0;
      const onBytes = (total: number): void => {
        stall?.advance(total - moved, isUpload ? SEND_BUFFER_MS : 0);
        moved = total;
        transfer?.onBytes(total);
      };
      try {
        // An upload whose progress is invisible has only the overall timeout.
        if (!isUpload || upload) stall?.start();
        const send = isBrowser && sent !== undefined ? fetchWithoutPreflight : request;
        const response = await (isUpload && upload && transfer
          ? upload(url, init, sent.parts, onBytes)
          : send(url, { ...init, body: content() ?? null }));
        const bytes = await readBytes(response, isUpload ? undefined : onBytes);
        return decodeResponse(response.status, (name) => response.headers.get(name), bytes);
      } catch (cause) {
        throw new TransportError(timeouts.some(({ aborted }) => aborted) ? 'timeout' : 'failed', { cause });
      } finally {
        stall?.stop();
      }
    },
  };
  if (isBrowser) browserTransports.add(transport);
  return markCopying(transport);
}

const browserTransports = new WeakSet<GuardianTransport>();
const PRECONNECT_TIMEOUT_MS = 5000;

export const joinUrl = (base: string, path: string): string => `${base.replace(/\/+$/, '')}${path}`;

/**
 * Opens a browser's connection to a node ahead of its use, with the cheapest request: a worker has no other way. A wallet's
 * own transport gets no such request, and in Node it could keep the process alive.
 */
export function preconnect(transport: GuardianTransport, base: string): void {
  if (!browserTransports.has(transport)) return;
  const path = LIVENESS_PATH;
  const url = joinUrl(base, path);
  // The request that needs the connection reports an unreachable node.
  transport.send({ url, method: 'GET', path, timeoutMs: PRECONNECT_TIMEOUT_MS }).catch(() => undefined);
}

/** Saves a round trip. Nodes accept this type only with the `Origin` header, which browsers add to every POST. */
const fetchWithoutPreflight = (url: string, init: UploadInit): Promise<Response> =>
  fetch(url, { ...init, headers: { ...init.headers, 'content-type': SAFELISTED_TYPE } });

async function readBytes(response: Response, onBytes?: (total: number) => void): Promise<Uint8Array> {
  if (response.body === null) return new Uint8Array();
  const reader = (response.body as ReadableStream<Uint8Array>).getReader();
  const received = new GrowingBytes(INITIAL_BUFFER_BYTES);
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return received.bytes;
    if (received.length + value.length > MAX_RESPONSE_BYTES) {
      await reader.cancel();
      throw new RangeError(`response must be at most ${String(MAX_RESPONSE_BYTES)} bytes`);
    }
    received.append(value);
    onBytes?.(received.length);
  }
}
