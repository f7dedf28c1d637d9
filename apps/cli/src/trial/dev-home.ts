import { OWN_PORTAL, readPortal } from '../portal/portal-folder.js';
import { servePortal, type ServedPortal } from '../portal/serve-portal.js';
import { findFreePort } from '@wardkeep/operator/free-ports';
import { existsSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Serves the built app on a loopback origin of its own, until it is closed or the process ends. A folder keeps its port, because the guardians
 * have signed the address, and browsers store keys under it.
 *
 * @returns `url` without a final slash
 */
export async function serveHome(folder: string): Promise<ServedPortal> {
  const file = join(folder, 'home-port');
  if (!existsSync(file)) {
    await mkdir(folder, { recursive: true });
    await writeFile(file, String(await findFreePort()));
  }
  const served = await servePortal(await readPortal(OWN_PORTAL), Number(await readFile(file, 'utf8')));
  return { ...served, url: served.url.slice(0, -1) };
}
