import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { listFiles } from '#scripts/stamp.mjs';
import type { ServedFolder } from './serve-folder.js';

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
};

/** Serves a folder as a plain static host does: HTTP/1.1, gzip at its default level, and ten minutes of caching. */
export async function serveWithGzip(folder: string): Promise<ServedFolder> {
  const files = new Map(listFiles(folder, ['.']).map((path) => [path, gzipSync(readFileSync(join(folder, path)))]));
  const server = createServer({ keepAliveTimeout: 60_000 }, (request, response) => {
    const path = new URL(request.url ?? '/', 'http://host.invalid').pathname.slice(1) || 'index.html';
    const body = files.get(path);
    if (body === undefined) return void response.writeHead(404).end();
    response.setHeader('content-type', TYPES[extname(path)] ?? 'application/octet-stream');
    response.setHeader('content-encoding', 'gzip').setHeader('cache-control', 'max-age=600').end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`,
    async close() {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}
