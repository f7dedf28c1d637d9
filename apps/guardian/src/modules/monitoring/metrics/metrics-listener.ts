import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { Registry } from 'prom-client';
import { listen } from '../../../platform/http/listen.js';
import type { Log } from '../../../platform/logging/logger.js';

/** Enough for several Prometheus servers. */
const MAX_CONNECTIONS = 32;
const REQUEST_TIMEOUT_MS = 10_000;

export interface MetricsListener {
  readonly port: number;
  close(): Promise<void>;
}

/**
 * Serves `GET /metrics` and nothing else. It shares no route with the node's application.
 *
 * @throws StartError as {@link listen}.
 */
export async function openMetricsListener(
  where: { readonly host: string; readonly port: number },
  scrape: () => Promise<string>,
  log: Log,
): Promise<MetricsListener> {
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    if (request.url?.split('?')[0] !== '/metrics') {
      response.writeHead(404, { 'Content-Type': 'text/plain' }).end('Metrics are at /metrics.\n');
    } else if (request.method === 'GET' || request.method === 'HEAD') {
      const text = await scrape();
      response.writeHead(200, { 'Content-Type': Registry.PROMETHEUS_CONTENT_TYPE }).end(text);
    } else {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end();
    }
  };
  const timeouts = { headersTimeout: REQUEST_TIMEOUT_MS, requestTimeout: REQUEST_TIMEOUT_MS };
  const server = createServer({ ...timeouts, connectionsCheckingInterval: 5000 }, (request, response) => {
    respond(request, response).catch((error: unknown) => {
      log.error({ err: error }, 'scrape failed');
      response.writeHead(500).end();
    });
  });
  server.maxConnections = MAX_CONNECTIONS;
  const port = await listen(server, 'metrics', where);
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
  return { port, close };
}
