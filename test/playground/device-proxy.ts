/**
 * Shows a web app on an origin of its own, so that each person has separate keys. The apps forbid frames. This copy
 * of their page allows the playground's, and loads the scripts that skip time and fill in fields.
 */
import { once } from 'node:events';
import { request as send, type IncomingMessage } from 'node:http';
import { json, text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { reply, type Handler } from './loopback-server.js';
import type { ShiftedClock } from '@wardkeep/cli/dist/trial/shifted-clock.js';
import type { DeviceSetup, OwnerReport } from './views.js';

interface Device {
  /** The home, or the node's listener that serves the admin app. */
  readonly target: string;
  /** Vite's server, which then serves everything but the node's API. */
  readonly pages: string | undefined;
  readonly playground: string;
  /** Undefined until the story has this device. */
  readonly setup: () => DeviceSetup | undefined;
  readonly onReport: (report: OwnerReport) => Promise<void>;
  readonly scripts: { readonly start: string; readonly device: string };
  readonly clock: ShiftedClock;
}

const API_PATH = /^\/admin\/v1\//;
/** The app refuses a frame, and a build that it has stored would lack the playground's scripts. */
const FRAMED = 'window.parent = window; delete Navigator.prototype.serviceWorker; ';
const START_PAGE = '<!doctype html><title>Starting</title><script type="module" src="start.js"></script>';

export function deviceProxy({ target, pages, playground, setup, onReport, scripts, clock }: Device): Handler {
  // Each module of an unbundled worker can get this code, so running it twice must not add up.
  const shiftTime = (): string =>
    `{ const now = (Date.realNow ??= Date.now); Date.now = () => now() + ${clock.skippedMs}; } `;
  return async (request, response) => {
    const { url: path = '/', method } = request;
    if (path === '/playground/start') return reply(response, 'text/html', START_PAGE);
    if (path === '/playground/start.js') return reply(response, 'text/javascript', scripts.start);
    if (path === '/playground/device.js')
      return reply(response, 'text/javascript', FRAMED + shiftTime() + scripts.device);
    if (path === '/playground/setup') {
      const found = setup();
      if (found === undefined) return reply(response, 'text/plain', 'The owner has not enrolled yet.', 404);
      return reply(response, 'application/json', JSON.stringify(found));
    }
    if (path === '/playground/report' && method === 'POST') {
      await onReport((await json(request)) as OwnerReport);
      return reply(response, 'text/plain', '');
    }

    const server = pages === undefined || API_PATH.test(path) ? target : pages;
    const own = {
      host: new URL(server).host,
      'accept-encoding': 'identity',
      ...(method !== 'GET' && { origin: server }),
    };
    const forwarded = send(server, { path, method, headers: { ...request.headers, ...own }, agent: false });
    const [answer] = (await once(request.pipe(forwarded), 'response')) as [IncomingMessage];
    const { statusCode = 502, headers } = answer;
    delete headers['x-frame-options'];
    const policy = String(headers['content-security-policy'] ?? "frame-ancestors 'none'").replace(
      "frame-ancestors 'none'",
      `frame-ancestors ${playground}`,
    );
    response.setHeader('content-security-policy', policy);
    if (statusCode === 200 && path === '/') {
      const page = (await text(answer)).replace('<script', '<script src="/playground/device.js"></script><script');
      return reply(response, 'text/html', page);
    }
    if (statusCode === 200 && request.headers['sec-fetch-dest'] === 'worker')
      return reply(response, 'text/javascript', shiftTime() + (await text(answer)));
    return pipeline(answer, response.writeHead(statusCode, { ...headers, 'content-security-policy': policy }));
  };
}
