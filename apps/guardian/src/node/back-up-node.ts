import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { json, text } from 'node:stream/consumers';
import { ADMIN_API, type AdminBody, type AdminRoute, type ShareFileNote } from '@wardkeep/operator';
import type { ShareFileHeader } from '@wardkeep/protocol/internal';
import { FolderLock } from '../platform/config/folder-lock.js';
import type { NodeConfig } from '../platform/config/node-config.js';
import { writeNewFile } from '../platform/files/atomic-file.js';
import type { Database } from '../platform/database/index.js';
import { hasPendingMigrations, isEmptyDatabase, openDatabase } from '../platform/database/open-database.js';
import { readAsMigrated } from '../platform/database/read-older.js';
import { StartError } from '../platform/start-error.js';
import { toStartError } from '../platform/system-fault.js';
import { exportEarlyNode, isEarlyNode } from '../early-format/export-early-node.js';
import { BackupRepository } from '../modules/backups/storage/backup.repository.js';
import {
  type NewShareFile,
  SHARE_FILE_HEADER,
  ShareFileWriterService,
} from '../modules/share-files/share-file-writer.service.js';
import { noteOf, noteShareFile } from '../modules/share-files/share-file-note.js';
import { type OfflineNode, openOwn } from './offline-node.js';

const HOW_TO_OPEN = 'the keys of this node are sealed: start it, run “wardkeep guardian unseal”, then try again';
const RECORD_MS = 10_000;

interface MadeShareFile {
  /** Absolute path. */
  readonly file: string;
  readonly header: ShareFileHeader;
}

const writerOf = (config: NodeConfig, { database, keystore, settings, federation, clock }: OfflineNode) =>
  new ShareFileWriterService(config, database, keystore, settings, federation, new BackupRepository(), clock);

/**
 * Writes a share file of a node. The node need not be running, unless its keys require unsealing. An early-format node
 * is exported instead.
 *
 * @param out - A new file, or a folder in which the file gets its default name.
 * @param passphrase - Null leaves the file unencrypted.
 * @throws StartError FILE_EXISTS, SEALED, or a database or file system error.
 */
export async function backUpNode(config: NodeConfig, out: string, passphrase: string | null): Promise<MadeShareFile> {
  if (await isEarlyNode(config)) return exportEarlyNode(config, passphrase, (made) => save(made, out));
  if (await isEmptyDatabase(config.database))
    throw new StartError('KEYS_MISSING', 'database holds no node: set DATABASE_URL as when starting the node');
  const database = await openDatabase(config.database, 'read');
  try {
    const { file, header } = (await hasPendingMigrations(config.database))
      ? await backUpOlder(config, out, passphrase)
      : await save(await makeCurrent(config, database, passphrase), out);
    // The file is complete even if this fails. At worst the admin app shows the age of the previous one.
    await record(config, noteOf(header, file)).catch(() => undefined);
    return { file, header };
  } catch (cause) {
    throw toStartError(cause, 'cannot write the share file');
  } finally {
    await database.close();
  }
}

/** A SQLite file may have only one writer, so a running node records the file itself. */
async function record(config: NodeConfig, note: ShareFileNote): Promise<void> {
  const lock = config.database.provider === 'sqlite' ? FolderLock.tryAcquire(config.folder) : undefined;
  if (lock === null) {
    await text(await callConsole(config, 'recordShareFile', note, AbortSignal.timeout(RECORD_MS)));
    return;
  }
  try {
    const database = await openDatabase(config.database);
    await database.write((tx) => noteShareFile(tx, note)).finally(() => database.close());
  } finally {
    lock?.release();
  }
}

async function callConsole<Name extends AdminRoute>(
  { consoleSocket }: NodeConfig,
  route: Name,
  body: AdminBody<Name>,
  signal?: AbortSignal,
): Promise<IncomingMessage> {
  const { method, path } = ADMIN_API[route];
  const sent = request({ socketPath: consoleSocket, method, path, agent: false, signal });
  sent.setHeader('Content-Type', 'application/json');
  sent.end(JSON.stringify(body));
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  return response;
}

async function makeCurrent(config: NodeConfig, database: Database, passphrase: string | null): Promise<NewShareFile> {
  const node = await openOwn(config, database);
  return node === null ? requestShareFile(config, passphrase) : writerOf(config, node).make(passphrase);
}

/** A backup never migrates: the older version may still run, or be started again. */
async function backUpOlder(config: NodeConfig, out: string, passphrase: string | null): Promise<MadeShareFile> {
  const lock = FolderLock.tryAcquire(config.folder);
  if (lock === null) return save(await requestShareFile(config, passphrase), out);
  try {
    return await readAsMigrated(config.database, async (database, snapshot) => {
      const node = await openOwn(config, database);
      const made =
        node === null ? requestShareFile(config, passphrase) : writerOf(config, node).makeFrom(snapshot, passphrase);
      return save(await made, out);
    });
  } finally {
    lock.release();
  }
}

async function save({ header, name, bytes }: NewShareFile, out: string): Promise<MadeShareFile> {
  const path = resolve(out);
  const isFolder = existsSync(path) && (await stat(path)).isDirectory();
  const file = isFolder ? join(path, name) : path;
  await writeNewFile(file, bytes);
  return { file, header };
}

/**
 * Requests a share file over the running node's console socket, for when this process cannot load the keys itself.
 *
 * @throws StartError SEALED if the node is sealed or not running.
 */
async function requestShareFile(config: NodeConfig, passphrase: string | null): Promise<NewShareFile> {
  const response = await callConsole(config, 'makeShareFile', { passphrase }).catch((cause: unknown) => {
    throw new StartError('SEALED', HOW_TO_OPEN, { cause });
  });
  if (response.statusCode !== 200) {
    const { code, detail } = (await json(response)) as { code: string; detail?: string };
    if (code === 'SEALED') throw new StartError(code, HOW_TO_OPEN);
    if (response.statusCode === 400) throw new StartError('USAGE', detail ?? code);
    throw new Error(`the running node rejected the request: ${detail ?? code}`);
  }
  const described = decodeURIComponent(String(response.headers[SHARE_FILE_HEADER]));
  const { header, name } = JSON.parse(described) as Omit<NewShareFile, 'bytes'>;
  return { header, name, bytes: response as AsyncIterable<Buffer> };
}
