import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ANY_GUARDIAN, NONCE_MARK, pagePolicy, PORTAL_PATH } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { codeOf } from '../input/file-error.js';
import type { PortalFolder } from './portal-folder.js';

const HOST = '127.0.0.1';

const TYPES: Readonly<Record<string, string>> = {
  css: 'text/css; charset=utf-8',
  html: 'text/html; charset=utf-8',
  js: 'text/javascript; charset=utf-8',
  json: 'application/json',
  png: 'image/png',
  svg: 'image/svg+xml',
  txt: 'text/plain; charset=utf-8',
  wasm: 'application/wasm',
  webmanifest: 'application/manifest+json',
  woff2: 'font/woff2',
};

const HEADERS = {
  'Cache-Control': 'no-store',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Permissions-Policy': 'camera=(self), microphone=(), geolocation=(), payment=(), usb=()',
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'DENY',
};

export interface ServedPortal {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Serves a portal on loopback, with the same headers as a node.
 *
 * @param port - 0 for any. Browser storage is tied to the port, so callers should keep it fixed
 * @throws CliError PORT_IN_USE; USAGE for a privileged port
 */
export async function servePortal(portal: PortalFolder, port: number): Promise<ServedPortal> {
  const server = createServer((request, response) => {
    respond(portal, (server.address() as AddressInfo).port, request, response);
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause) => {
      reject(toListenError(port, cause));
    });
    server.listen(port, HOST, resolve);
  });
  return {
    url: `http://${HOST}:${String((server.address() as AddressInfo).port)}/`,
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function toListenError(port: number, cause: Error): Error {
  const where = `port ${String(port)} of ${HOST}`;
  switch (codeOf(cause)) {
    case 'EADDRINUSE':
      return new CliError(
        'PORT_IN_USE',
        `${where} is in use: stop the other program, or choose another port with --port`,
        {
          cause,
        },
      );
    case 'EACCES':
    case 'EPERM':
      return new CliError('USAGE', `permission denied for ${where}: choose a port above 1023 with --port`, {
        cause,
      });
    default:
      return cause;
  }
}

function respond(portal: PortalFolder, port: number, request: IncomingMessage, response: ServerResponse): void {
  const { pathname } = new URL(request.url ?? '/', 'http://portal.invalid');
  const nonce = randomBytes(16).toString('base64url');
  const headers = { ...HEADERS, 'Content-Security-Policy': pagePolicy({ nonce, origins: ANY_GUARDIAN }) };
  const { host } = request.headers;
  if (host === `localhost:${String(port)}`) {
    // Browser storage is per origin, so redirect to a single one.
    response.writeHead(308, { ...headers, Location: `http://${HOST}:${String(port)}${pathname}` }).end();
    return;
  }
  // Prevents DNS rebinding.
  if (host !== `${HOST}:${String(port)}`) {
    response.writeHead(421, headers).end();
    return;
  }
  if (pathname === PORTAL_PATH && request.method === 'GET') {
    // The same response as a node's. The owner's kit prints the digest.
    const { digest, files } = portal;
    response.writeHead(200, { ...headers, 'Content-Type': 'application/json' }).end(JSON.stringify({ digest, files }));
    return;
  }
  const path = pathname === '/' ? 'index.html' : pathname.slice(1);
  const bytes = portal.contents.get(path);
  const isRead = request.method === 'GET' || request.method === 'HEAD';
  if (bytes === undefined || !isRead) {
    response.writeHead(isRead ? 404 : 405, headers).end();
    return;
  }
  const type = TYPES[path.slice(path.lastIndexOf('.') + 1)] ?? 'application/octet-stream';
  const body = path.endsWith('.html') ? bytes.toString('utf8').replaceAll(NONCE_MARK, nonce) : bytes;
  response.writeHead(200, { ...headers, 'Content-Type': type }).end(request.method === 'HEAD' ? undefined : body);
}
