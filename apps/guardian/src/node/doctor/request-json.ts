import { once } from 'node:events';
import { type IncomingHttpHeaders, type IncomingMessage, request as httpRequest, type RequestOptions } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { type PeerCertificate, TLSSocket } from 'node:tls';
import { DeadlineError } from '../../platform/tasks/deadline.js';

/** Far more than any response that the checks use. */
const MAX_BYTES = 1024 * 1024;

export interface JsonResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  /** Undefined if the body is not JSON, or too long. */
  readonly body: unknown;
  readonly certificate: PeerCertificate | null;
}

/**
 * Sends a request without a body on a new connection. It follows no redirect, as peers do not.
 *
 * @throws DeadlineError, or the error of the socket.
 */
export async function requestJson(url: string, limitMs: number, options: RequestOptions = {}): Promise<JsonResponse> {
  const signal = AbortSignal.timeout(limitMs);
  const sent = (url.startsWith('https:') ? httpsRequest : httpRequest)(url, { ...options, agent: false, signal });
  // Once the response has begun, reading it reports the same error.
  sent.on('error', () => undefined).end();
  try {
    const [response] = (await once(sent, 'response')) as [IncomingMessage];
    const { socket, statusCode: status = 0, headers } = response;
    const certificate = socket instanceof TLSSocket ? socket.getPeerCertificate() : null;
    return { status, headers, certificate, body: await readJson(response) };
  } catch (error) {
    throw signal.aborted ? new DeadlineError(limitMs) : error;
  } finally {
    sent.destroy();
  }
}

async function readJson(response: IncomingMessage): Promise<unknown> {
  let text = '';
  for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
    text += chunk;
    if (text.length > MAX_BYTES) return undefined;
  }
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
