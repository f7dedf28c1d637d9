import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

const readJson = (path: string): unknown => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));

/** The installed third-party packages of this checkout. Optional ones for other platforms are absent, and npm skips them. */
function installedFolders(): string[] {
  const { packages } = readJson('package-lock.json') as { packages: Record<string, { link?: true }> };
  return Object.keys(packages).filter(
    (path) => path.includes('node_modules/') && packages[path]!.link !== true && existsSync(join(ROOT, path)),
  );
}

/** npm needs no compression, and strips the top folder whatever its name. */
function sendArchive(folder: string, response: ServerResponse): void {
  const name = basename(folder);
  const args = ['-c', '-f', '-', '-C', join(ROOT, dirname(folder)), `--exclude=${name}/node_modules`, name];
  spawn('tar', args, { stdio: ['ignore', 'pipe', 'inherit'] }).stdout.pipe(response);
}

export interface LocalRegistry {
  /** Makes npm use this registry, an empty cache and none of the user's settings. */
  readonly env: Readonly<Record<string, string>>;
  close(): void;
}

/**
 * Serves the checkout's `node_modules` as an npm registry on loopback, so that installing an archive needs no network.
 *
 * @param scratch - A temporary folder for npm's cache.
 */
export async function startLocalRegistry(scratch: string): Promise<LocalRegistry> {
  const folders = installedFolders();
  const server = createServer((request, response) => {
    const path = decodeURIComponent(request.url!.slice(1));
    const archived = folders.find((folder) => path === `-/${folder}.tgz`);
    if (archived !== undefined) return sendArchive(archived, response);
    const versions = folders
      .filter((folder) => `/${folder}`.endsWith(`/node_modules/${path}`))
      .map((folder) => {
        const manifest = readJson(`${folder}/package.json`) as { version: string };
        return [manifest.version, { ...manifest, dist: { tarball: `${url}-/${folder}.tgz` } }] as const;
      });
    response.writeHead(versions.length > 0 ? 200 : 404, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ name: path, 'dist-tags': {}, versions: Object.fromEntries(versions) }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${String((server.address() as AddressInfo).port)}/`;
  return {
    env: {
      npm_config_registry: url,
      npm_config_offline: 'false',
      npm_config_noproxy: '127.0.0.1',
      npm_config_cache: join(scratch, 'npm-cache'),
      npm_config_userconfig: join(scratch, 'npmrc'),
      npm_config_audit: 'false',
      npm_config_update_notifier: 'false',
    },
    close: () => server.close().closeAllConnections(),
  };
}
