import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { Counter, Histogram, type Registry } from 'prom-client';
import { contextOf } from '../../../platform/http/request-context.js';

const BUCKETS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 10];
const METHODS: ReadonlySet<string | undefined> = new Set(['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'OPTIONS']);
const OTHER = 'other';

/** Fields that Express and the problem filter add. Both are absent if a request is rejected before it reaches them. */
type Routed = IncomingMessage & { readonly route?: { readonly path: string } };
type Answered = ServerResponse & { readonly locals?: { readonly code?: string } };

/** Wraps a request handler, so that it counts and times its requests. No label takes a value that the client chose. */
export function measureRequests(registry: Registry, handler: RequestListener): RequestListener {
  const registers = [registry];
  const requests = new Counter({
    name: 'wardkeep_http_requests_total',
    help: 'Requests by route template; the status is 0 if the response was not completed',
    labelNames: ['listener', 'method', 'route', 'status'],
    registers,
  });
  const durations = new Histogram({
    name: 'wardkeep_http_request_duration_seconds',
    help: 'Time until a response is complete, except for event streams',
    labelNames: ['listener', 'method', 'route'],
    buckets: BUCKETS,
    registers,
  });
  const errors = new Counter({
    name: 'wardkeep_http_errors_total',
    help: 'Rejected and failed requests by error code',
    labelNames: ['listener', 'code'],
    registers,
  });
  return (request: Routed, response: Answered) => {
    const begun = performance.now();
    response.once('close', () => {
      const { listener } = contextOf(request);
      const method = METHODS.has(request.method) ? request.method : OTHER;
      const labels = { listener, method: method ?? OTHER, route: request.route?.path ?? OTHER };
      requests.inc({ ...labels, status: response.writableFinished ? response.statusCode : 0 });
      const isStream = String(response.getHeader('content-type')).startsWith('text/event-stream');
      if (!isStream) durations.observe(labels, (performance.now() - begun) / 1000);
      const code = response.locals?.code;
      if (code !== undefined) errors.inc({ listener, code });
    });
    handler(request, response);
  };
}
