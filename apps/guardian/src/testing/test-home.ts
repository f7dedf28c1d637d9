import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type HomeChoice, portalDigest } from '@wardkeep/protocol/internal';

/** A site on loopback, at which a federation can have its home. */
export interface TestHome {
  readonly choice: HomeChoice;
  stop(): Promise<void>;
}

export const APP_PAGE = '<!doctype html><meta name="application-name" content="Wardkeep" /><title>Wardkeep</title>';

const FILES = [{ path: 'index.html', sha256: createHash('sha256').update(APP_PAGE).digest('hex') }];

/** Serves a build of one page, in every folder. */
export const serveApp: RequestListener = ({ url = '' }, response) => {
  if (!url.endsWith('/build.json')) response.end(APP_PAGE);
  else
    response
      .setHeader('content-type', 'application/json')
      .end(JSON.stringify({ digest: portalDigest(FILES), files: FILES }));
};

export async function startTestHome(respond = serveApp): Promise<TestHome> {
  const server = createServer(respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    choice: { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, holder: 'Valley Software' },
    async stop() {
      server.closeAllConnections();
      await once(server.close(), 'close');
    },
  };
}
