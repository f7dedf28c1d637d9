import { existsSync, realpathSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, join, relative, resolve, sep } from 'node:path';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { isFreshNode } from '../../modules/auth/fresh-node.js';
import { SystemClock } from '../../platform/clock/clock.js';
import { findFirstRun, type FirstRun, saveFirstRun } from '../../platform/config/first-run-file.js';
import { FolderLock } from '../../platform/config/folder-lock.js';
import { CONFIG_FILE, loadConfig, NodeConfig, type StartOptions } from '../../platform/config/node-config.js';
import { describeDatabase } from '../../platform/database/database-url.js';
import { isEmptyDatabase, openDatabase } from '../../platform/database/open-database.js';
import { readDatabase } from '../../platform/database/read-older.js';
import { withPrivateFiles } from '../../platform/files/private-files.js';
import { saveSetupCode } from '../../platform/keystore/setup-code.js';
import { StartError } from '../../platform/start-error.js';
import { initNode } from '../init-node.js';
import { makeFolder } from '../make-folder.js';
import { applyPresets, newNodeFile, type Presets, readSetupCode } from './presets.js';

/**
 * Creates a node in an empty folder, and applies changed presets until its wizard is finished. Any other node is left
 * alone. An interrupted call can be repeated.
 *
 * @returns Whether the node is in its first run and waits for its first operator.
 * @throws StartError `NOT_INITIALISED` if `node.json` is missing but the folder or database is not empty; as `initNode`.
 */
export async function prepareFirstRun(options: StartOptions, presets: Presets): Promise<boolean> {
  if (!existsSync(join(options.folder, CONFIG_FILE))) await createNode(options, presets);
  const firstRun = await findFirstRun(options.folder);
  const lock = firstRun && FolderLock.tryAcquire(options.folder);
  if (firstRun === null || lock === null) return false;
  try {
    const config = await loadConfig({ folder: options.folder, databaseUrl: options.databaseUrl });
    await followPresets(config, firstRun, presets);
    return await withPrivateFiles(() => offerSetupCode(config, presets));
  } finally {
    lock.release();
  }
}

async function createNode(options: StartOptions, presets: Presets): Promise<void> {
  const isInterrupted = (await findFirstRun(options.folder))?.isCreated === false;
  if (!isInterrupted) await requireEmptyFolder(options.folder, presets);
  const { folder, file, database } = new NodeConfig(newNodeFile(presets, options), options);
  if (!isInterrupted && !(await isEmptyDatabase(database))) {
    const todo = "mount that node's folder, run init with its --root-key, or restore its share file";
    throw new StartError(
      'NOT_INITIALISED',
      `${folder} is empty, but ${describeDatabase(database)} holds a node: ${todo}`,
    );
  }
  const shareFilesFolder = findShareFilesFolder(folder, presets);
  if (presets.setupCodeFile !== undefined) await readSetupCode(presets.setupCodeFile);
  await makeFolder(folder);
  await saveFirstRun(folder, { isCreated: false, step: 'node', applied: presets, shareFilesFolder });
  await initNode({ folder, databaseUrl: options.databaseUrl, file });
}

/** Lists what may be there, not what a node leaves, so that an unknown file or a mistyped `--dir` stops the start. */
async function requireEmptyFolder(folder: string, { shareFilesFolder, setupCodeFile }: Presets): Promise<void> {
  const given = [shareFilesFolder, setupCodeFile].flatMap((path) =>
    path === undefined ? [] : [entryOf(folder, path)],
  );
  const harmless = new Set(['lost+found', 'node.lock', ...given]);
  const names = existsSync(folder) ? await readdir(folder) : [];
  const others = names.filter((name) => !name.startsWith('.') && !harmless.has(name)).sort();
  if (others.length === 0) return;
  const fault = `${join(folder, CONFIG_FILE)} does not exist, but the folder holds ${others.slice(0, 5).join(', ')}`;
  const todo = 'put the file back, or run the same init again, which keeps the keys; a new node needs an empty folder';
  throw new StartError('NOT_INITIALISED', `${fault}: ${todo}`);
}

/** The first name on the way from a folder to a path: `..` if the path is outside it. */
const entryOf = (folder: string, path: string): string | undefined =>
  relative(followLinks(resolve(folder)), followLinks(resolve(path))).split(sep)[0];

const followLinks = (path: string): string =>
  existsSync(path) ? realpathSync(path) : join(followLinks(dirname(path)), basename(path));

function findShareFilesFolder(folder: string, { shareFilesFolder }: Presets): string | null {
  if (shareFilesFolder === undefined) return null;
  if (entryOf(shareFilesFolder, folder) === '..') return resolve(shareFilesFolder);
  const fault = "must not contain the node's folder, which holds the root key and the share files' passphrase";
  throw new StartError('CONFIG_INVALID', `WARDKEEP_SHARE_FILES_DIR: ${fault}`);
}

/** A mistyped domain makes the wizard unreachable, so only the installation can correct it. */
async function followPresets(config: NodeConfig, firstRun: FirstRun, presets: Presets): Promise<void> {
  const given = findShareFilesFolder(config.folder, presets);
  if (given !== null) await makeFolder(given);
  // A start by hand, without the service's environment, must not make the service's presets look new.
  const applied = Object.keys(presets).length === 0 ? firstRun.applied : presets;
  if (firstRun.isCreated && JSON.stringify(applied) === JSON.stringify(firstRun.applied)) return;
  await config.save(applyPresets(config.file, presets, firstRun.applied));
  const shareFilesFolder = given ?? firstRun.shareFilesFolder;
  await saveFirstRun(config.folder, { ...firstRun, isCreated: true, applied, shareFilesFolder });
}

/** Codes expire, so each start renews the installation's, but only while the node has nothing to lose. */
async function offerSetupCode({ database: location }: NodeConfig, { setupCodeFile }: Presets): Promise<boolean> {
  if ((await isEmptyDatabase(location)) || !(await readDatabase(location, isFreshNode))) return false;
  if (setupCodeFile === undefined) return true;
  const code = await readSetupCode(setupCodeFile);
  await cryptoReady();
  const database = await openDatabase(location);
  await database.write((tx) => saveSetupCode(tx, code, new SystemClock().now())).finally(() => database.close());
  return true;
}
