/** A built page on loopback, under a policy as strict as the portal's. */
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, normalize } from 'node:path';
import { ANY_GUARDIAN, pagePolicy } from '@wardkeep/protocol/internal';

const TYPES: Readonly<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  css: 'text/css',
  wasm: 'application/wasm',
};

/** A server of one folder. */
export interface ServedFolder {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Serves a folder.
 *
 * @param origins - whom its page may talk to beside guardians
 */
export async function serveFolder(folder: string, origins: readonly string[]): Promise<ServedFolder> {
  const policy = pagePolicy({ nonce: 'unused', origins: [...ANY_GUARDIAN, ...origins] });
  const server = createServer((request, response) => {
    const path = normalize(new URL(request.url ?? '/', 'http://page.invalid').pathname);
    const file = path === '/' ? '/index.html' : path;
    const type = TYPES[file.slice(file.lastIndexOf('.') + 1)] ?? 'application/octet-stream';
    readFile(join(folder, file)).then(
      (bytes) => response.writeHead(200, { 'content-type': type, 'content-security-policy': policy }).end(bytes),
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`,
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
