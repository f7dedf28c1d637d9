import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

export type Handler = (request: IncomingMessage, response: ServerResponse) => Promise<void>;

export function reply(response: ServerResponse, type: string, body: string, status = 200): void {
  const headers = {
    'content-type': `${type}; charset=utf-8`,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  };
  response.writeHead(status, headers).end(body);
}

/**
 * Listens on a free port of loopback. Other sites in the visitor's browser can reach that too, so it refuses their
 * host names, and changes that its own pages did not send.
 *
 * @returns the origin
 */
export async function listenOnLoopback(handle: Handler): Promise<string> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  server.on('request', (request, response) => {
    const { headers, method } = request;
    if (`http://${headers.host}` !== origin || (method !== 'GET' && headers.origin !== origin)) {
      reply(response, 'text/plain', `Open ${origin} instead.`, 403);
      return;
    }
    handle(request, response).catch((error: Error) => {
      if (response.headersSent) response.destroy(error);
      else reply(response, 'text/plain', `That failed: ${error.message}`, 500);
    });
  });
  return origin;
}
