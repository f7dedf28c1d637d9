import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import { isNodeUrl, isProtocolError } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { parseJsonFile } from '@wardkeep/protocol/internal/json-file';
import type { DatabaseLocation } from '../database/index.js';
import { parseDatabaseUrl } from '../database/database-url.js';
import { writeFileAtomically } from '../files/atomic-file.js';
import { StartError } from '../start-error.js';
import { codeOf, toStartError } from '../system-fault.js';
import { METRICS_HOST, NodeFile } from './node-file.js';

export { NodeFile };

/** Settings that a running node applies on reload (SIGHUP). */
const RELOADABLE = Object.freeze(['tls', 'logLevel', 'rateLimits', 'loopbackRateFactor', 'freeBytesFloor'] as const);

const pick = ({ tls, logLevel, rateLimits, loopbackRateFactor, freeBytesFloor }: NodeFile): Partial<NodeFile> => ({
  // TLS cannot be turned off on a listener that is already open.
  ...(tls === undefined ? {} : { tls }),
  logLevel,
  rateLimits,
  loopbackRateFactor,
  freeBytesFloor,
});

/** Options from the command line and the environment, which can differ at each start. */
export type StartOptions = {
  readonly folder: string;
  readonly databaseUrl?: string | undefined;
  readonly publicPort?: number | undefined;
  readonly adminPort?: number | undefined;
  /** Turns the metrics listener on, if `node.json` does not. */
  readonly metricsPort?: number | undefined;
  /** Folders of the built web apps, if they are not next to this package. */
  readonly portalApp?: string | undefined;
  readonly adminApp?: string | undefined;
};

/** The relative path is the same from `src` and from `dist`. */
const builtApp = (name: string): string => fileURLToPath(new URL(`../../../../${name}/dist`, import.meta.url));

export const CONFIG_FILE = 'node.json';
export const CONSOLE_SOCKET = 'node.sock';

export function isLoopback(host: string): boolean {
  const bare = host.replace(/^\[|\]$/g, '').toLowerCase();
  return bare === 'localhost' || bare === '::1' || (isIP(bare) === 4 && bare.startsWith('127.'));
}

export class NodeConfig {
  /** Data folder, absolute. */
  readonly folder: string;
  /** Folder of the built portal, absolute; it need not exist. */
  readonly portalApp: string;
  /** Folder of the built admin app, absolute; it need not exist. */
  readonly adminApp: string;
  /** Path of the offline page that opens backups, absolute; it need not exist. */
  readonly emergencyPage: string;
  /** Folder of the Python opener and its specification, absolute. */
  readonly openerFolder = join(builtApp('guardian'), '../../../docs/protocol');
  readonly database: DatabaseLocation;
  readonly #file: NodeFile;
  #configuredUrl: string;
  #followsAnnouncement = false;

  /**
   * @throws StartError `TLS_REQUIRED` if a password or a claim could cross a network unencrypted, `DATABASE_DIFFERS`,
   *   `DATABASE_URL_INVALID`, `PATH_INVALID` if the folder's path is too long for a Unix socket.
   */
  constructor(
    file: NodeFile,
    private readonly options: StartOptions,
  ) {
    this.#file = file;
    this.#configuredUrl = file.publicUrl;
    this.folder = resolve(options.folder);
    this.portalApp = resolve(options.portalApp ?? builtApp('portal/guardian-page'));
    this.adminApp = resolve(options.adminApp ?? builtApp('admin'));
    this.emergencyPage = join(builtApp('portal/emergency'), 'index.html');
    this.database = locateDatabase(options);
    const [insecure] = listInsecureSettings(file);
    if (insecure !== undefined) throw insecure;
    assertOwnAdminHost(file);
    assertSameEngine(file, this.database);
    assertSocketFits(this.consoleSocket);
  }

  /** Content of `node.json` with command-line overrides. A reload or save changes some settings in place. */
  get file(): NodeFile {
    return this.#file;
  }

  /** `publicUrl` as `node.json` has it. Only this may relax a protection, because any admin can announce a URL. */
  get configuredUrl(): string {
    return this.#configuredUrl;
  }

  /** Makes `file.publicUrl` the first URL of the node's newest announcement, which is where its address is stored. */
  followAnnouncement([publicUrl = this.#configuredUrl]: readonly string[]): void {
    Object.assign(this.#file, { publicUrl });
    this.#followsAnnouncement = true;
  }

  get followsAnnouncement(): boolean {
    return this.#followsAnnouncement;
  }

  /**
   * Reads `node.json` again and applies the {@link RELOADABLE} settings.
   *
   * @returns The changed settings that need a restart.
   * @throws StartError as {@link loadConfig}. Nothing changes then.
   */
  async reload(): Promise<string[]> {
    const { file: next } = await loadConfig(this.options);
    const before: Readonly<Record<string, unknown>> = { ...this.#file, publicUrl: this.#configuredUrl };
    const differing = Object.entries(next).filter(([name, value]) => !isDeepStrictEqual(before[name], value));
    const isReloadable = (name: string): boolean => (RELOADABLE as readonly string[]).includes(name);
    Object.assign(this.#file, pick(next));
    return differing.map(([name]) => name).filter((name) => !isReloadable(name));
  }

  /**
   * Changes settings in `node.json` and in this process.
   *
   * @throws StartError as {@link loadConfig}. Nothing changes then.
   */
  async save(changes: Partial<NodeFile>): Promise<void> {
    const stored = await loadConfig(this.place);
    const { file } = new NodeConfig(parseSettings({ ...stored.file, ...changes }), this.place);
    await writeFileAtomically(join(this.folder, CONFIG_FILE), `${JSON.stringify(file, null, 2)}\n`);
    Object.assign(this.#file, changes);
    this.#configuredUrl = changes.publicUrl ?? this.#configuredUrl;
  }

  /** The node's folder and database, without the overrides of this start. */
  get place(): StartOptions {
    return { folder: this.folder, databaseUrl: this.options.databaseUrl };
  }

  /** Root key file, absolute. */
  get keyFile(): string {
    return this.resolve(this.file.keyFile);
  }

  /** Unix socket of the console. */
  get consoleSocket(): string {
    return join(this.folder, CONSOLE_SOCKET);
  }

  /** Makes a path from `node.json`, which is relative to the data folder, absolute. */
  resolve(path: string): string {
    return resolve(this.folder, path);
  }
}

/** @throws StartError `DATABASE_URL_INVALID`. */
export function locateDatabase({ folder, databaseUrl }: StartOptions): DatabaseLocation {
  return databaseUrl
    ? { provider: 'postgresql', url: parseDatabaseUrl(databaseUrl) }
    : { provider: 'sqlite', path: resolve(folder, 'guardian.db') };
}

/** Lists the settings that would let a password or a claim cross a network unencrypted. Absent ones are not judged. */
export function listInsecureSettings(file: Partial<NodeFile>): StartError[] {
  const faults: string[] = [];
  if (file.publicUrl !== undefined && !isNodeUrl(file.publicUrl))
    faults.push('publicUrl must be https unless its host is 127.0.0.1, localhost or [::1]');
  for (const name of ['public', 'admin', 'internetAdmin'] as const) {
    const host = file[name]?.host;
    if (file.tls === undefined && file.behindProxy === false && host !== undefined && !isLoopback(host))
      faults.push(`${name} listener on a non-loopback address needs tls files or behindProxy`);
  }
  return faults.map((fault) => new StartError('TLS_REQUIRED', fault));
}

/** Cookies and passkeys belong to a host name, whatever the port, so the portal's pages could use them too. */
export function assertOwnAdminHost({ internetAdmin, publicUrl }: Pick<NodeFile, 'internetAdmin' | 'publicUrl'>): void {
  if (internetAdmin === undefined || new URL(internetAdmin.url).hostname !== new URL(publicUrl).hostname) return;
  throw new StartError('CONFIG_INVALID', 'internetAdmin.url needs a host name other than that of publicUrl');
}

export function assertSameEngine({ database }: Pick<NodeFile, 'database'>, { provider }: DatabaseLocation): void {
  if (database === undefined || database === provider) return;
  const todo =
    database === 'postgresql'
      ? 'set DATABASE_URL as it was for init'
      : 'unset DATABASE_URL; its keys are in guardian.db and nowhere else';
  throw new StartError('DATABASE_DIFFERS', `node was created with ${database}, not ${provider}: ${todo}`);
}

/** `sun_path` without its terminator. The system would truncate a longer path and create the socket elsewhere. */
const SOCKET_PATH_BYTES = process.platform === 'linux' ? 107 : 103;

export function assertSocketFits(path: string): void {
  const excess = Buffer.byteLength(path) - SOCKET_PATH_BYTES;
  if (excess <= 0) return;
  throw new StartError('PATH_INVALID', `path of the folder is ${excess} bytes too long for the socket in it: ${path}`);
}

/** @throws StartError `NOT_INITIALISED` without a `node.json`, `CONFIG_INVALID`, `TLS_REQUIRED`. */
export async function loadConfig(options: StartOptions): Promise<NodeConfig> {
  const file = await loadNodeFile(options.folder);
  const { metricsPort } = options;
  return new NodeConfig(
    {
      ...file,
      public: { ...file.public, port: options.publicPort ?? file.public.port },
      admin: { ...file.admin, port: options.adminPort ?? file.admin.port },
      ...(metricsPort === undefined
        ? {}
        : { metrics: { host: file.metrics?.host ?? METRICS_HOST, port: metricsPort } }),
    },
    options,
  );
}

/** @throws StartError `NOT_INITIALISED`, or a file system error. */
export function readConfigFile(folder: string): Promise<Buffer> {
  const path = join(folder, CONFIG_FILE);
  return readFile(path).catch((cause: unknown) => {
    if (codeOf(cause) !== 'ENOENT') throw toStartError(cause, 'configuration cannot be read');
    const isBegun = existsSync(join(folder, 'root.key'));
    const what = isBegun ? 'init was interrupted: run the same init again' : 'run start or init first';
    throw new StartError('NOT_INITIALISED', `${path} does not exist: ${what}`, { cause });
  });
}

/** @throws StartError `CONFIG_INVALID`. */
export function parseSettings(content: unknown): NodeFile {
  const parsed = NodeFile.safeParse(content);
  if (!parsed.success) throw new StartError('CONFIG_INVALID', z.prettifyError(parsed.error));
  return parsed.data;
}

/** @throws StartError `NOT_INITIALISED`, `CONFIG_INVALID`. */
export async function loadNodeFile(folder: string): Promise<NodeFile> {
  const [bytes, path] = [await readConfigFile(folder), join(folder, CONFIG_FILE)];
  try {
    // A stored `node.json` can have repeated keys, and an upgrade must not keep a node from starting.
    return parseJsonFile(bytes, NodeFile, path, { allowsRepeatedKeys: true });
  } catch (cause) {
    throw isProtocolError(cause) ? new StartError('CONFIG_INVALID', cause.message, { cause }) : cause;
  }
}
