// The node's part of the early-format reader. The formats are in `@wardkeep/protocol/internal/early-format`.
import { cryptoReady, encodeBase64url } from '@wardkeep/crypto/internal';
import { encryptShareFile, type ShareFileHeader, writeShareFile } from '@wardkeep/protocol/internal';
import {
  EARLY_TABLES,
  earlyExportHeader,
  earlyExportName,
  unwrapEarlyStorageKey,
} from '@wardkeep/protocol/internal/early-format';
import { SOFTWARE_VERSION } from '../modules/membership/software-version.js';
import type { NewShareFile } from '../modules/share-files/share-file-writer.service.js';
import { SystemClock } from '../platform/clock/clock.js';
import type { NodeConfig } from '../platform/config/node-config.js';
import { connectForMigration } from '../platform/database/migration-connection.js';
import { isEmptyDatabase } from '../platform/database/open-database.js';
import type { SqlExecutor } from '../platform/database/transaction.js';
import { RootKey } from '../platform/keystore/root-key.js';
import { StartError } from '../platform/start-error.js';
import { codeOf, toStartError } from '../platform/system-fault.js';
import { earlyPages, readEarlyNode } from './early-rows.repository.js';

/** @throws StartError as `isEmptyDatabase`. */
export async function isEarlyNode(config: NodeConfig): Promise<boolean> {
  try {
    await isEmptyDatabase(config.database);
    return false;
  } catch (error) {
    if (codeOf(error) === 'DATABASE_EARLY_FORMAT') return true;
    throw error;
  }
}

/**
 * Exports the backups of an early-format node from one read-only snapshot. The old software may keep running.
 *
 * @param passphrase - Null leaves the export unencrypted.
 * @param save - Consumes the export while the snapshot is open.
 * @throws StartError KEY_FILE_INVALID, KEY_FILE_PERMISSIONS, KEYS_MISSING; ProtocolError CONFIG_INVALID.
 */
export async function exportEarlyNode<T>(
  config: NodeConfig,
  passphrase: string | null,
  save: (file: NewShareFile) => Promise<T>,
): Promise<T> {
  await cryptoReady();
  const root = await RootKey.load(config.keyFile);
  const rootKey = root.copy();
  root.wipe();
  const connection = await connectForMigration(config.database, 'read');
  try {
    if (connection === null) throw new Error('database has gone');
    await connection.beginReading();
    const { statements } = connection;
    const header = await describe(config, statements, rootKey.reveal());
    const tables = EARLY_TABLES.map((table) => ({ ...table, pages: earlyPages(statements, table) }));
    const plain = writeShareFile(header, rootKey, tables);
    const bytes = passphrase === null ? plain : encryptShareFile(plain, passphrase);
    return await save({ header, name: earlyExportName(header), bytes });
  } catch (cause) {
    throw toStartError(cause, 'early-format node cannot be exported');
  } finally {
    rootKey.wipe();
    await connection?.close();
  }
}

/** Checks the root key first: an export with another key would open nothing. */
async function describe(config: NodeConfig, snapshot: SqlExecutor, rootKey: Uint8Array): Promise<ShareFileHeader> {
  const { keys, ...node } = await readEarlyNode(snapshot);
  const wrapped = keys.find(({ kind }) => kind === 'storage')?.wrapped;
  const signingKey = keys.find(({ kind }) => kind === 'signing')?.public_key;
  if (wrapped === undefined || !signingKey) throw new StartError('KEYS_MISSING', 'database holds no keys of a node');
  const storageKey = unwrapEarlyStorageKey(rootKey, wrapped);
  if (storageKey === null)
    throw new StartError('KEY_FILE_INVALID', `${config.keyFile} does not open the keys in the database`);
  storageKey.fill(0);
  return earlyExportHeader({
    software: SOFTWARE_VERSION,
    createdAt: new SystemClock().now(),
    guardian: config.file.name,
    signingKey: encodeBase64url(signingKey),
    ...node,
  });
}
