import { createReadStream, existsSync } from 'node:fs';
import { mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { ageRecipientOf, cryptoReady, systemRng } from '@wardkeep/crypto/internal';
import { UNSET_NODE } from '@wardkeep/operator';
import { openShareFile, type RescueSheet, type ShareFileHeader } from '@wardkeep/protocol/internal';
import { protectEarlyFolder } from '../early-format/protect-early-folder.js';
import { adoptCopy, type FileToRestore } from '../modules/share-files/adopt-copy.js';
import { importShareFile } from '../modules/share-files/import-share-file.js';
import { noteRestoredFile } from '../modules/share-files/lineage.service.js';
import { noteKeptEpoch, noteOf } from '../modules/share-files/share-file-note.js';
import { SystemClock } from '../platform/clock/clock.js';
import { findFirstRun, saveFirstRunStep } from '../platform/config/first-run-file.js';
import { FolderLock } from '../platform/config/folder-lock.js';
import {
  CONFIG_FILE,
  loadConfig,
  NodeConfig,
  type NodeFile,
  parseSettings,
  type StartOptions,
} from '../platform/config/node-config.js';
import { loadCertificate } from '../platform/config/tls-files.js';
import type { DatabaseLocation } from '../platform/database/index.js';
import { removeSnapshots } from '../platform/database/migration-snapshot.js';
import { isEmptyDatabase } from '../platform/database/open-database.js';
import { CommitUnknownError } from '../platform/database/database-error.js';
import { readDatabase, UncommittedDatabase } from '../platform/database/read-older.js';
import { removePartialFiles, writeFileAtomically } from '../platform/files/atomic-file.js';
import { withPrivateFiles } from '../platform/files/private-files.js';
import { withTemporary } from '../platform/files/temporary-files.js';
import { KeySource } from '../platform/keystore/key-source.js';
import { prepareRootKey, settleRootKey } from '../platform/keystore/next-root-key.js';
import { RootKey } from '../platform/keystore/root-key.js';
import { findSetupCode, keepSetupCode, type StoredSetupCode } from '../platform/keystore/setup-code.js';
import { noteOfRestore } from '../platform/rollback/rollback.service.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { StartError } from '../platform/start-error.js';
import { toStartError } from '../platform/system-fault.js';
import { type CheckedParts, checkParts } from './check-parts.js';
import { makeFolder } from './make-folder.js';
import { openOffline } from './offline-node.js';
import { type HeldShares, requireKeysKept, requirePlace, requireSharesKept } from './present-guardian.js';
import { findDatabaseToMove, replaceMovingAside } from './unusable-database.js';

/** The steps of a restore, which take minutes with many backups. */
type RestoreStep = 'write' | 'check';

type OnProgress = (step: RestoreStep, done: number) => void;

interface RestoreOptions {
  readonly options: StartOptions;
  readonly file: string;
  /** As for `openShareFile`. */
  readonly passphrase: string | readonly string[] | null;
  /** Opens the file instead of a passphrase. */
  readonly sheet?: RescueSheet | null;
  /** With a sheet, leaves the file's accounts enabled. */
  readonly keepsAccounts?: boolean;
  /** Content of `node.json` if the folder has none. The name defaults to the one in the share file. */
  readonly node: object;
  /** Name of the guardian on this machine, to confirm that its database may be replaced regardless of its content. */
  readonly replace: string | null;
  /** Verifies the file without changing anything. */
  readonly isCheck: boolean;
  /** Receives a step's progress, from 0 to 1. */
  readonly onProgress?: OnProgress;
}

interface RestoreReport extends CheckedParts {
  readonly header: ShareFileHeader;
  /** The node's folder; null if the file was only checked. */
  readonly folder: string | null;
  /** Whether the node starts unsealed. A root key that is new to this folder always goes into a key file. */
  readonly opensAtStart: boolean;
  /** Folder to which a damaged or newer database was moved; null when there was none. */
  readonly oldDatabase: string | null;
}

/** The database that a restore writes, and the shares that it replaces. */
interface Target {
  readonly location: DatabaseLocation;
  /** Whether no guardian is replaced. Only then are damaged parts accepted. */
  readonly isNew: boolean;
  readonly held: HeldShares | null;
  /** The code that authorized a restore in the browser. It stays valid, because the file's passkeys may not work here. */
  readonly code?: StoredSetupCode | null;
}

/**
 * Restores a share file onto an empty machine, onto the same guardian, or onto another one with `replace`. If it is
 * interrupted before all parts are verified, the previous state remains and the call can be repeated.
 *
 * @throws ProtocolError as `openShareFile`; StartError SHARE_OF_OTHER_GUARDIAN, SHARE_OF_OTHER_FEDERATION, SHARE_STALE,
 *   SHARE_SUPERSEDED, SHARE_DAMAGED, SHARES_WOULD_BE_LOST, KEYS_WOULD_BE_LOST, ALREADY_RUNNING, or as `initNode`.
 */
export async function restoreNode(request: RestoreOptions): Promise<RestoreReport> {
  await cryptoReady();
  const onRead = (done: number): void => request.onProgress?.('write', done);
  const { sheet = null, keepsAccounts = false } = request;
  const opened = await openShareFile(readFile(resolve(request.file), onRead), sheet ?? request.passphrase);
  const file = { ...opened, sheet: sheet && { recipient: await ageRecipientOf(sheet.identity), keepsAccounts } };
  try {
    return await (request.isCheck ? checkOnly(request, file) : withPrivateFiles(() => restore(request, file)));
  } catch (cause) {
    throw toStartError(cause, 'cannot restore the node');
  } finally {
    file.rootKey.wipe();
  }
}

async function* readFile(path: string, onRead: (done: number) => void): AsyncGenerator<Uint8Array> {
  const { size } = await stat(path);
  let read = 0;
  for await (const chunk of createReadStream(path, { highWaterMark: 256 * 1024 }) as AsyncIterable<Buffer>) {
    yield chunk;
    read += chunk.length;
    onRead(read / size);
  }
}

/** Runs a full restore into a temporary database. */
async function checkOnly(request: RestoreOptions, file: FileToRestore): Promise<RestoreReport> {
  const { options, node } = request;
  const folder = await mkdtemp(join(tmpdir(), 'wardkeep-check-'));
  return withTemporary(folder, async () => {
    const config = new NodeConfig(fileOf({ ...node, publicUrl: 'https://localhost' }, file.header), {
      ...options,
      databaseUrl: undefined,
      folder,
    });
    const checked = await fillDatabase(config, { location: config.database, isNew: true, held: null }, file, request);
    return { header: file.header, folder: null, opensAtStart: false, oldDatabase: null, ...checked };
  });
}

async function restore(request: RestoreOptions, file: FileToRestore): Promise<RestoreReport> {
  const { options, node, replace } = request;
  const folder = resolve(options.folder);
  const isThere = existsSync(join(folder, CONFIG_FILE));
  const config = isThere ? await presentConfig(node, options) : newConfig(node, file.header, options);
  if (!isThere) loadCertificate(config);
  if (config.file.publicUrl === UNSET_NODE.url)
    throw new StartError('USAGE', 'this node has no address yet: pass --url URL');
  await protectEarlyFolder(config, file.rootKey);
  await makeFolder(folder);
  const lock = FolderLock.tryAcquire(folder);
  if (lock === null)
    throw new StartError('ALREADY_RUNNING', 'a node or another restore runs in this folder: stop it first');
  try {
    await removePartialFiles(folder);
    const unusable = await findDatabaseToMove(config.database, config.file.name, replace);
    const checked = await (unusable === null
      ? replaceInPlace(lock, config, isThere, file, request)
      : replaceMovingAside(config, unusable, file.rootKey, (location) =>
          fillDatabase(config, { location, isNew: false, held: null }, file, request),
        ));
    return { ...(await finish(lock, config, file)), ...checked };
  } finally {
    lock.release();
  }
}

/**
 * Restores onto a node that has no federation, for the process that holds its folder and has closed
 * its database. As on an empty machine, no guardian is replaced.
 *
 * @param onProgress - If it throws, the restore is rolled back.
 */
export function restoreFreshNode(
  lock: FolderLock,
  place: StartOptions,
  file: FileToRestore,
  onProgress: OnProgress,
): Promise<RestoreReport> {
  return withPrivateFiles(async () => {
    const config = await loadConfig(place);
    const code = await readDatabase(config.database, (database) => findSetupCode(new SettingsRepository(database)));
    const target = { location: config.database, isNew: true, held: null, code };
    const checked = await replaceDatabase(lock, config, target, file, { onProgress });
    return { ...(await finish(lock, config, file)), ...checked };
  });
}

/** Makes the folder match the restored database. */
async function finish(lock: FolderLock, config: NodeConfig, file: FileToRestore) {
  const { folder } = config;
  await activateRootKey(lock, config, file);
  const content = { ...config.file, name: file.header.guardian };
  await writeFileAtomically(join(folder, CONFIG_FILE), `${JSON.stringify(content, null, 2)}\n`);
  // The file's schedule, if it has one, may name a folder of the old machine.
  await saveFirstRunStep(folder, 'share-file');
  // The start count belongs to the replaced database.
  await rm(join(folder, 'starts.json'), { force: true });
  if (config.database.provider === 'sqlite') await removeSnapshots(config.database.path);
  const opensAtStart = await new KeySource(config, systemRng).opensAtStart();
  return { header: file.header, folder, opensAtStart };
}

async function replaceInPlace(
  lock: FolderLock,
  config: NodeConfig,
  isNode: boolean,
  file: FileToRestore,
  request: RestoreOptions,
): Promise<CheckedParts & { readonly oldDatabase: null }> {
  const held = await requirePlace({ config, replace: request.replace, isNode }, file);
  const target = { location: config.database, isNew: await isEmptyDatabase(config.database), held };
  return replaceDatabase(lock, config, target, file, request);
}

async function replaceDatabase(
  lock: FolderLock,
  config: NodeConfig,
  target: Target,
  file: FileToRestore,
  request: Pick<RestoreOptions, 'onProgress'>,
): Promise<CheckedParts & { readonly oldDatabase: null }> {
  await prepareRootKey(config, file.rootKey);
  const checked = await fillDatabase(config, target, file, request).catch(async (error: unknown) => {
    // Removes the unused root key. If this fails too, the next start or restore does it.
    // After an unknown commit the database may still change, so both keys stay until then.
    if (!(error instanceof CommitUnknownError)) await settleDatabase(lock, config).catch(() => undefined);
    throw error;
  });
  return { ...checked, oldDatabase: null };
}

async function activateRootKey(lock: FolderLock, config: NodeConfig, file: FileToRestore): Promise<void> {
  await settleDatabase(lock, config);
  if (await new KeySource(config, systemRng).keeps(new RootKey(file.rootKey))) return;
  throw new StartError('KEY_FILE_INVALID', 'the new root key disappeared from this folder: repeat the restore');
}

/** Imports the file and verifies every part before the commit, so damage never replaces a working guardian. */
async function fillDatabase(
  config: NodeConfig,
  { location, isNew, held, code = null }: Target,
  file: FileToRestore,
  { onProgress }: Pick<RestoreOptions, 'onProgress'>,
): Promise<CheckedParts> {
  return importShareFile(location, file, async (tx) => {
    const database = new UncommittedDatabase(location.provider, tx);
    await adoptCopy(database, tx, file, new SystemClock().now());
    if (held !== null) for (const check of [requireSharesKept, requireKeysKept]) await check(tx, held);
    await SettingsRepository.saveIn(tx, 'restored-from', String(file.header.createdAt));
    await SettingsRepository.saveIn(tx, 'database-put-back', noteOfRestore(new SystemClock().now()));
    await noteRestoredFile(new SettingsRepository(database), tx, file.header);
    await noteKeptEpoch(tx, noteOf(file.header, null));
    if (code !== null) await keepSetupCode(tx, code);
    onProgress?.('check', 0);
    const node = await openOffline(config, database, new RootKey(file.rootKey));
    const checked = await checkParts(node, (done) => onProgress?.('check', done));
    if (isNew || checked.damaged === 0) return checked;
    const found = `parts of ${checked.damaged} of ${checked.versions} backups in the file are damaged`;
    const todo = 'use another file, or restore this one to an empty folder and database';
    throw new StartError('SHARE_DAMAGED', `${found}, and nothing was changed here: ${todo}`);
  });
}

/** After an interrupted transaction, only the database shows which root key is the right one. */
async function settleDatabase(lock: FolderLock, config: NodeConfig): Promise<void> {
  if (await isEmptyDatabase(config.database)) await settleRootKey(lock, config, null);
  else await readDatabase(config.database, (database) => settleRootKey(lock, config, database));
}

/** A service may have started on the empty folder before the restore. Options that were given then count as they would have there. */
async function presentConfig(node: object, options: StartOptions): Promise<NodeConfig> {
  const present = await loadConfig(options);
  const hasUrl = 'publicUrl' in node && node.publicUrl !== '';
  if (!hasUrl || (await findFirstRun(present.folder)) === null) return present;
  const config = new NodeConfig(parseSettings({ ...present.file, ...node, name: present.file.name }), options);
  loadCertificate(config);
  return config;
}

function newConfig(node: object, header: ShareFileHeader, options: StartOptions): NodeConfig {
  const provider = options.databaseUrl ? 'postgresql' : 'sqlite';
  return new NodeConfig({ ...fileOf(node, header), database: provider }, options);
}

function fileOf(node: object, { guardian }: ShareFileHeader): NodeFile {
  const named = 'name' in node && node.name !== undefined ? node : { ...node, name: guardian };
  return parseSettings(named);
}
