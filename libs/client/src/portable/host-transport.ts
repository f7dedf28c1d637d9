/** HTTP transport through the host of the portable build. */
import { CryptoError } from '@wardkeep/crypto/internal';
import { encodeBodyWhole } from '@wardkeep/protocol/internal';
import { ACCEPTED, decodeResponse, MAX_RESPONSE_BYTES } from '../core/response-body.js';
import { TransportError, type GuardianTransport } from '../core/transport.js';

/** A request that the host sends as it is, without cookies or a cache. It should not follow redirects. */
export interface HttpRequest {
  readonly url: string;
  readonly method: 'GET' | 'POST';
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array<ArrayBuffer> | null;
  /** The host should stop reading a longer response, and fail. */
  readonly maxResponseBytes: number;
  /** Registers a function that runs when the client stops waiting, so that the host can close the connection. */
  readonly onCancel: (cancel: () => void) => void;
}

/** A response with any status. */
export interface HttpResponse {
  readonly status: number;
  /** At least `Content-Type` and `Retry-After`, if the response has them. The case of names does not matter. */
  readonly headers: Readonly<Record<string, string | null | undefined>>;
  readonly body: Uint8Array;
}

export type Http = (request: HttpRequest) => Promise<HttpResponse>;

/** The client enforces the timeout, so the host needs none. */
export function hostTransport(http: Http): GuardianTransport {
  return {
    async send({ url, method, body, timeoutMs, signal }) {
      const sent = body === undefined ? null : encodeBodyWhole(body);
      const timeout = new AbortController();
      const over = AbortSignal.any(signal === undefined ? [timeout.signal] : [timeout.signal, signal]);
      const timer = setTimeout(() => timeout.abort(), timeoutMs);
      let isAnswered = false;
      const aborted = new Promise<void>((resolve) => {
        over.addEventListener('abort', () => (isAnswered ? undefined : resolve()));
      });
      try {
        over.throwIfAborted();
        const response = await Promise.race([
          http({
            url,
            method,
            headers: sent === null ? { accept: ACCEPTED } : { accept: ACCEPTED, 'content-type': sent.type },
            body: sent?.bytes ?? null,
            maxResponseBytes: MAX_RESPONSE_BYTES,
            onCancel: (cancel) => void aborted.then(cancel),
          }),
          aborted.then(() => over.throwIfAborted()),
        ]);
        isAnswered = true;
        const { status, headers, body: bytes } = parseResponse(response);
        const header = (wanted: string) => Object.entries(headers).find(([name]) => name.toLowerCase() === wanted)?.[1];
        return decodeResponse(status, header, new Uint8Array(bytes));
      } catch (cause) {
        throw new TransportError(timeout.signal.aborted ? 'timeout' : 'failed', { cause });
      } finally {
        clearTimeout(timer);
      }
    },
  };
}

/** A guardian may provoke a host's fault, so it fails one request and never the operation. */
function parseResponse(response: unknown): HttpResponse {
  const { status, headers, body } = (response ?? {}) as Partial<HttpResponse>;
  if (typeof status !== 'number' || typeof headers !== 'object' || !(body instanceof Uint8Array))
    throw new CryptoError('HOST_INVALID', "the host's http must return a status, headers and a Uint8Array body");
  if (body.length > MAX_RESPONSE_BYTES) throw new RangeError(`response must be at most ${MAX_RESPONSE_BYTES} bytes`);
  return { status, headers, body };
}
