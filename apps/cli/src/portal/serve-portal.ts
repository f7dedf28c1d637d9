import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { BUILD_LIST_FILE, mediaTypeOf, NOT_FOUND_FILE, PORTAL_PATH, siteHeaders } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { codeOf } from '../input/file-error.js';
import type { PortalFolder } from './portal-folder.js';

const HOST = '127.0.0.1';

/** Paths that are not a file's name. Copies kept by `worker.js` look for their update at `PORTAL_PATH`, and nowhere else. */
const ALIASES = new Map([
  ['/', 'index.html'],
  [PORTAL_PATH, BUILD_LIST_FILE],
]);

export interface ServedPortal {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Serves a portal on loopback, with the headers that its `_headers` asks of a host.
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
  const headers = siteHeaders()[''];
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
  const path = ALIASES.get(pathname) ?? pathname.slice(1);
  const bytes = portal.contents.get(path);
  const isRead = request.method === 'GET' || request.method === 'HEAD';
  if (!isRead) {
    response.writeHead(405, headers).end();
    return;
  }
  if (bytes === undefined) {
    const page = portal.contents.get(NOT_FOUND_FILE);
    response.writeHead(404, { ...headers, 'Content-Type': mediaTypeOf(NOT_FOUND_FILE) }).end(page);
    return;
  }
  const rules = Object.entries(siteHeaders()).filter(([prefix]) => path.startsWith(prefix));
  const own = Object.fromEntries(rules.flatMap(([, each]) => Object.entries(each)));
  response.writeHead(200, { ...own, 'Content-Type': mediaTypeOf(path) }).end(bytes);
}
