import { readFile } from 'node:fs/promises';
import { request } from 'node:http';
import { join, resolve } from 'node:path';
import { EARLY_FORMAT_GUIDE, isEarlyCardBundle } from '@wardkeep/protocol/internal/early-format';
import * as z from 'zod';
import { ADMIN_API, type AdminRequest, type AdminResponse, type AdminRoute } from '@wardkeep/operator';
import {
  findText,
  pathTo,
  type PathValues,
  type RequestArguments,
  type RouteDeclaration,
} from '@wardkeep/protocol/internal';
import { CliError, NodeError } from '../command/cli-error.js';
import { codeOf, toFileError } from '../input/file-error.js';

const MAX_RESPONSE_BYTES = 64 * 1024 * 1024;
const TIMEOUT_MS = 60_000;

/** The system truncates longer socket paths, which would then point elsewhere (unix(7)). */
const SOCKET_PATH_BYTES = process.platform === 'linux' ? 107 : 103;

/** Client for a node's console: HTTP over a Unix socket that only the folder's owner can open. Audited as `console`. */
export class NodeConsole {
  readonly #socket: string;

  constructor(private readonly folder: string) {
    this.#socket = resolve(join(folder, 'node.sock'));
    const excess = Buffer.byteLength(this.#socket) - SOCKET_PATH_BYTES;
    if (excess > 0) throw new CliError('USAGE', `the folder's path is ${String(excess)} bytes too long for a socket`);
  }

  /**
   * @throws NodeError if the node rejects the request
   * @throws CliError NODE_NOT_RUNNING, ANSWER_INVALID
   */
  async send<Name extends AdminRoute>(
    name: Name,
    ...request: RequestArguments<AdminRequest<Name>>
  ): Promise<AdminResponse<Name>>;
  async send(name: AdminRoute, values: PathValues & { readonly body?: unknown } = {}): Promise<unknown> {
    const route: RouteDeclaration = ADMIN_API[name];
    const path = pathTo(route, values);
    const json = parseJson(await this.#call(route, values));
    if (route.response === undefined) return null;
    const parsed = route.response.safeParse(json);
    if (parsed.success) return parsed.data;
    const where = parsed.error.issues[0]?.path.join('.') ?? '';
    throw new CliError(
      'ANSWER_INVALID',
      `unexpected response from the node to ${path}, at "${where}". After an upgrade, restart the node`,
    );
  }

  /**
   * As {@link send}, for a route that responds with a file.
   *
   * @returns bytes that belong to the caller
   */
  async download<Name extends AdminRoute>(
    name: Name,
    ...request: RequestArguments<AdminRequest<Name>>
  ): Promise<Buffer>;
  download(name: AdminRoute, values: PathValues = {}): Promise<Buffer> {
    return this.#call(ADMIN_API[name], values);
  }

  async #call(route: RouteDeclaration, values: PathValues & { readonly body?: unknown }): Promise<Buffer> {
    await rejectEarlyNode(this.folder, async () =>
      parseJson((await this.#exchange(ADMIN_API.card.method, ADMIN_API.card.path, undefined)).bytes),
    );
    const { status, bytes } = await this.#exchange(route.method, pathTo(route, values), values.body);
    if (status >= 400) throw errorOf(status, parseJson(bytes));
    return bytes;
  }

  #exchange(method: string, path: string, body: unknown): Promise<{ status: number; bytes: Buffer }> {
    const content = body === undefined ? undefined : Buffer.from(JSON.stringify(body));
    const headers = content && { 'content-type': 'application/json', 'content-length': String(content.length) };
    return new Promise((done, fail) => {
      const sent = request({ socketPath: this.#socket, method, path, headers, timeout: TIMEOUT_MS }, (response) => {
        const chunks: Buffer[] = [];
        let length = 0;
        response.on('data', (chunk: Buffer) => {
          length += chunk.length;
          if (length > MAX_RESPONSE_BYTES)
            sent.destroy(new CliError('ANSWER_INVALID', "the node's response is too large"));
          chunks.push(chunk);
        });
        response.on('end', () => done({ status: response.statusCode ?? 0, bytes: Buffer.concat(chunks) }));
        response.on('error', fail);
      });
      sent.on('timeout', () => sent.destroy(new CliError('ANSWER_INVALID', 'the node did not respond in time')));
      sent.on('error', (cause) => fail(this.#unreachable(cause)));
      sent.end(content);
    });
  }

  #unreachable(cause: Error): Error {
    if (cause instanceof CliError) return cause;
    if (codeOf(cause) === 'EACCES')
      return toFileError(cause, `cannot access the console socket in ${this.folder}`) ?? cause;
    return new CliError('NODE_NOT_RUNNING', `no node is running in ${this.folder}`, { cause });
  }
}

function parseJson(bytes: Buffer): unknown {
  if (bytes.length === 0) return null;
  try {
    return JSON.parse(bytes.toString());
  } catch {
    return undefined;
  }
}

function errorOf(status: number, json: unknown): Error {
  if (typeof json !== 'object' || json === null || !('code' in json) || typeof json.code !== 'string') {
    return new CliError('ANSWER_INVALID', `the node responded with status ${String(status)} and no error code`);
  }
  const { type: _type, title, status: _status, code, detail, instance: _instance, ...extras } = json as Problem;
  return new NodeError(json.code, `the node rejected the request: ${detail ?? title ?? json.code}`, extras);
}

interface Problem {
  readonly type?: string;
  readonly title?: string;
  readonly status?: number;
  readonly code: string;
  readonly detail?: string;
  readonly instance?: string;
}

/**
 * Stops a command before it reaches an early-format node, which might execute it and return an unreadable response.
 *
 * @throws NodeError NODE_EARLY_FORMAT
 */
async function rejectEarlyNode(folder: string, askCard: () => Promise<unknown>): Promise<void> {
  // Every later node.json names its engine, which saves the request. If the file is unreadable, the command itself reports why.
  const settings = await readFile(join(folder, 'node.json')).then(findText, () => null);
  if (settings === null || /"database"\s*:/.test(settings)) return;
  const card = z.object({ card: z.string() }).safeParse(await askCard()).data?.card;
  if (card === undefined || !isEarlyCardBundle(card)) return;
  const todo = `export its backups with: wardkeep guardian backup --dir ${folder} --out FOLDER (${EARLY_FORMAT_GUIDE})`;
  throw new NodeError('NODE_EARLY_FORMAT', `the running node uses the early format: ${todo}`, {});
}

export const DIR_OPTION = { '--dir <dir>': "the node's folder (default: WARDKEEP_DIR)" } as const;

export const dirField = z.string().min(1).optional();

/** @throws CliError USAGE if neither the option nor the environment names a folder */
export function nodeFolder(dir: string | undefined): string {
  // WARDKEEP_DIR: The node's folder, if `--dir` is omitted.
  const folder = dir ?? process.env.WARDKEEP_DIR;
  if (folder === undefined || folder === '') throw new CliError('USAGE', 'pass --dir DIR, or set WARDKEEP_DIR');
  return folder;
}

export function consoleOf(dir: string | undefined): NodeConsole {
  return new NodeConsole(nodeFolder(dir));
}
