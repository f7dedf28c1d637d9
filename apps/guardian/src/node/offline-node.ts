// Opens a node's keys and membership for commands that do not start it.
import { cryptoReady, systemRng } from '@wardkeep/crypto/internal';
import { ConfigRepository } from '../modules/membership/config.repository.js';
import { FederationService } from '../modules/membership/federation.service.js';
import { MembershipRepository } from '../modules/membership/membership.repository.js';
import { MemoryRepository } from '../modules/membership/memory.repository.js';
import { StatementRepository } from '../modules/statements/statement.repository.js';
import { type Clock, SystemClock } from '../platform/clock/clock.js';
import type { NodeConfig } from '../platform/config/node-config.js';
import type { Database } from '../platform/database/index.js';
import { KeySource, Keystore, type RootKey } from '../platform/keystore/index.js';
import { findNextRootKey } from '../platform/keystore/next-root-key.js';
import { createLog } from '../platform/logging/logger.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { RollbackService } from '../platform/rollback/rollback.service.js';
import { TaskRegistry } from '../platform/tasks/task-registry.js';

/** The services that an offline command needs. None of them does background work. */
export interface OfflineNode {
  readonly database: Database;
  readonly keystore: Keystore;
  readonly settings: SettingsRepository;
  readonly federation: FederationService;
  readonly clock: Clock;
}

/**
 * Opens a node with its own root key, or with the pending key of an interrupted restore. Other processes may be using
 * the folder. The caller closes the database.
 *
 * @returns Null if the root key requires unsealing.
 * @throws StartError as `RootKey.load`.
 */
export async function openOwn(config: NodeConfig, database: Database): Promise<OfflineNode | null> {
  await cryptoReady();
  const next = await findNextRootKey(config, database);
  const root = next ?? (await new KeySource(config, systemRng).findAtStart());
  if (root === null) return null;
  try {
    return await openOffline(config, database, root);
  } finally {
    root.wipe();
  }
}

/**
 * Opens a node with the given root key. Its folder is only read. The caller closes the database and wipes the key.
 *
 * @throws StartError KEY_FILE_INVALID if the root key does not unwrap the keys in the database.
 */
export async function openOffline(config: NodeConfig, database: Database, root: RootKey): Promise<OfflineNode> {
  const log = createLog('silent');
  const clock = new SystemClock();
  const keystore = new Keystore(root, database, systemRng);
  await keystore.refresh();
  const settings = new SettingsRepository(database);
  const rollback = new RollbackService(config, database, settings, systemRng, log, new TaskRegistry());
  const configs = new ConfigRepository(database);
  const memberships = new MembershipRepository(
    database,
    configs,
    new StatementRepository(),
    settings,
    new MemoryRepository(settings),
  );
  const federation = new FederationService(memberships, configs, clock, keystore, rollback, log);
  await federation.refresh();
  return { database, keystore, settings, federation, clock };
}
