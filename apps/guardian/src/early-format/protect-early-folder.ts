// Keeps a restore from replacing the root key of an early-format node.
import type { SecretBytes } from '@wardkeep/crypto/internal';
import { EARLY_FORMAT_GUIDE } from '@wardkeep/protocol/internal/early-format';
import type { NodeConfig } from '../platform/config/node-config.js';
import { readUnmigrated } from '../platform/database/read-older.js';
import { hasNodeKeys } from '../platform/keystore/node-key.repository.js';
import { holdsRootKey, RootKey } from '../platform/keystore/root-key.js';
import { StartError } from '../platform/start-error.js';

/**
 * An early `node.json` does not name its engine. With a missing or wrong `DATABASE_URL` such a folder looks unused, although its
 * root key is the only one that opens a database elsewhere.
 *
 * @param incoming - Root key of the share file that is to be restored.
 * @throws StartError DATABASE_EARLY_FORMAT.
 */
export async function protectEarlyFolder(config: NodeConfig, incoming: SecretBytes): Promise<void> {
  if (config.file.database !== undefined) return;
  const hasKeys = await readUnmigrated(config.database, hasNodeKeys);
  if ((await holdsRootKey(config.keyFile, new RootKey(incoming))) !== false) return;
  if (hasKeys === true) return;
  throw new StartError(
    'DATABASE_EARLY_FORMAT',
    `${config.folder} seems to hold the root key of an early-format node whose database is elsewhere: ` +
      `restore to an empty folder (${EARLY_FORMAT_GUIDE})`,
  );
}
