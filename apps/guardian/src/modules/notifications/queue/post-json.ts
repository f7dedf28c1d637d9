import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { EndpointResponse } from './http-response.js';

/** Standard Webhooks recommends 15 to 30 seconds. */
const TIMEOUT_MS = 15_000;

/** Follows no redirect and ignores the response body: an admin chose the URL, but the response is untrusted. */
export function postJson(
  url: URL,
  body: string,
  headers: Readonly<Record<string, string>>,
  signal: AbortSignal | undefined,
): Promise<EndpointResponse & { readonly contentType: string }> {
  const options = {
    method: 'POST',
    signal,
    agent: false,
    headers: { 'content-type': 'application/json', ...headers, 'content-length': String(Buffer.byteLength(body)) },
  };
  return new Promise((resolve, reject) => {
    const start = url.protocol === 'https:' ? httpsRequest : httpRequest;
    const sent = start(url, options, (response) => {
      const { 'retry-after': retryAfter, 'content-type': contentType = '' } = response.headers;
      resolve({ status: response.statusCode ?? 0, retryAfter, contentType });
      response.destroy();
    });
    const timer = setTimeout(() => sent.destroy(new Error('timed out waiting for a response')), TIMEOUT_MS);
    sent.on('close', () => clearTimeout(timer));
    // When every address of a host fails, the error that collects them has no message.
    sent.on('error', (error) => reject(error instanceof AggregateError ? new Error(error.errors.join('; ')) : error));
    sent.end(body);
  });
}
