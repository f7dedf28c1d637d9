import { findFreePort } from '@wardkeep/testing/free-ports';
import { join } from 'node:path';
import { createServer } from 'vite';
import { ROOT } from '#scripts/processes.mjs';

/** Vite's search for packages does not follow a worker, and it reloads the page for each package that it finds later. */
const WORKERS = { admin: [], portal: ['../../libs/client/dist/browser/client.worker.js'] };

/**
 * Starts Vite's development server for a web app, with the app's own settings.
 *
 * @returns its origin
 */
export async function servePages(app: 'admin' | 'portal'): Promise<string> {
  const port = await findFreePort();
  const server = await createServer({
    root: join(ROOT, 'apps', app),
    clearScreen: false,
    optimizeDeps: { entries: ['index.html', ...WORKERS[app]] },
    // Pages come through a person's proxy, but get their updates straight from Vite.
    server: { port, ws: { clientPort: port }, warmup: { clientFiles: ['src/main.tsx'] } },
  });
  await server.listen();
  return `http://127.0.0.1:${port}`;
}
