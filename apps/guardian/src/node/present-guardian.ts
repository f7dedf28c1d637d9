// Decides whether a restore may overwrite the guardian that a machine already holds, with its shares and keys.
import { type OpenShareFile, type ShareFileHeader, verifyCard } from '@wardkeep/protocol/internal';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import { BackupPartRepository } from '../modules/backups/storage/backup-part.repository.js';
import { isLive } from '../modules/backups/storage/backup-rows.js';
import { BackupRepository } from '../modules/backups/storage/backup.repository.js';
import { ConfigRepository } from '../modules/membership/config.repository.js';
import type { NodeConfig } from '../platform/config/node-config.js';
import type { Database, Reads } from '../platform/database/index.js';
import { isEmptyDatabase } from '../platform/database/open-database.js';
import { readDatabase } from '../platform/database/read-older.js';
import { readNodeKeys } from '../platform/keystore/node-key.repository.js';
import { RootKey } from '../platform/keystore/root-key.js';
import { SettingsRepository } from '../platform/settings/settings.repository.js';
import { StartError } from '../platform/start-error.js';
import { codeOf } from '../platform/system-fault.js';
import { openOffline } from './offline-node.js';

/** The guardian that this machine holds now. */
interface PresentPlace {
  readonly federationId: string;
  /** Null if the share file's root key does not open this database, which means that it is another guardian's. */
  readonly position: { readonly index: number; readonly epoch: number; readonly generation: number } | null;
}

/** The target of a restore. */
interface Replaced {
  readonly config: NodeConfig;
  /** The value of `--replace`: this machine's guardian name, typed as confirmation. */
  readonly replace: string | null;
  /** Whether the folder has a `node.json`. The database may hold a node even if it does not. */
  readonly isNode: boolean;
}

/**
 * Inspects the database that a restore would replace. No unsealing is needed: a guardian's root key never changes, so
 * the share file's key opens that guardian's database.
 *
 * @returns The shares that the file must contain; null if there are none, or the operator has confirmed their loss.
 * @throws StartError as {@link requireSuccessor}
 */
export async function requirePlace(
  { config, replace, isNode }: Replaced,
  file: OpenShareFile,
): Promise<HeldShares | null> {
  if (isNode && replace === config.file.name) return null;
  if (await isEmptyDatabase(config.database)) return null;
  return readDatabase(config.database, async (database) => {
    const name = isNode ? config.file.name : await findName(database);
    const present = name === null || replace === name ? null : await findPlace(config, database, file);
    if (name === null || present === null) return null;
    requireSuccessor(present, file.header, name);
    // A file of a later epoch makes the shares here obsolete.
    const epoch = present.position?.epoch;
    return epoch !== undefined && epoch === file.header.place?.epoch ? listHeldShares(database, name, epoch) : null;
  });
}

/**
 * @param name - The name of this machine's guardian.
 * @throws StartError SHARE_OF_OTHER_FEDERATION, SHARE_OF_OTHER_GUARDIAN, SHARE_STALE if this machine is in a later
 *   epoch than the file, SHARE_SUPERSEDED if it is a later instance.
 */
export function requireSuccessor(
  { federationId, position }: PresentPlace,
  { place, guardian }: ShareFileHeader,
  name: string,
): void {
  const conflict = (
    code: 'SHARE_OF_OTHER_FEDERATION' | 'SHARE_OF_OTHER_GUARDIAN' | 'SHARE_STALE' | 'SHARE_SUPERSEDED',
    what: string,
  ) => new StartError(code, `${what}; to overwrite it permanently, repeat this with --replace "${name}"`);
  if (place?.federationId !== federationId)
    throw conflict('SHARE_OF_OTHER_FEDERATION', `this machine is guardian ${name} of another federation`);
  if (place.index !== position?.index)
    throw conflict('SHARE_OF_OTHER_GUARDIAN', `this machine is guardian ${name}, the file belongs to ${guardian}`);
  if (place.epoch < position.epoch) {
    const [then, now] = [String(place.epoch), String(position.epoch)];
    throw conflict('SHARE_STALE', `file is from epoch ${then}, this machine is in epoch ${now}: use a newer file`);
  }
  if (place.epoch === position.epoch && place.generation < position.generation)
    throw conflict('SHARE_SUPERSEDED', 'this machine was restored after the file was made: use a newer file');
}

async function findName(database: Database): Promise<string | null> {
  const card = await new SettingsRepository(database).find('guardian-card');
  return card === null ? null : verifyCard(card).body.name;
}

/** @returns Null for a node that is in no federation yet. */
async function findPlace(
  config: NodeConfig,
  database: Database,
  { rootKey }: OpenShareFile,
): Promise<PresentPlace | null> {
  const [founding] = await new ConfigRepository(database).listChain();
  if (founding === undefined) return null;
  const federationId = founding.config_id;
  try {
    const { federation, keystore } = await openOffline(config, database, new RootKey(rootKey));
    const { index, epoch } = federation.ownPosition(await federation.current());
    return { federationId, position: { index, epoch, generation: keystore.newestGeneration(epoch) } };
  } catch (error) {
    if (codeOf(error) === 'KEY_FILE_INVALID') return { federationId, position: null };
    throw error;
  }
}

const [backups, parts] = [new BackupRepository(), new BackupPartRepository()];

/** The backup versions of which a node holds shares in one epoch. */
export interface HeldShares {
  /** The guardian's name, as `--replace` takes it. */
  readonly guardian: string;
  readonly epoch: number;
  readonly manifestIds: readonly string[];
  /** Public keys of later epochs, made for a reshare that is not over. */
  readonly nextKeys: readonly string[];
}

/** Lists the shares and keys that a restore is about to replace. */
async function listHeldShares(database: Reads, guardian: string, epoch: number): Promise<HeldShares> {
  const manifestIds = await parts.listManifestIds(database, epoch);
  return { guardian, epoch, manifestIds, nextKeys: await listKeysAfter(database, epoch) };
}

async function listKeysAfter(database: Reads, epoch: number): Promise<string[]> {
  const rows = (await readNodeKeys(database)).filter((row) => row.epoch > epoch);
  return rows.flatMap(({ public_key: key }) => (key === null ? [] : encodeBase64url(key)));
}

/**
 * The next config names these keys. If the reshare completes without them, this guardian can never act again.
 *
 * @param restored - The share file's rows, not yet committed.
 * @throws StartError KEYS_WOULD_BE_LOST
 */
export async function requireKeysKept(restored: Reads, { guardian, epoch, nextKeys }: HeldShares): Promise<void> {
  const kept = await listKeysAfter(restored, epoch);
  if (nextKeys.every((key) => kept.includes(key))) return;
  throw new StartError(
    'KEYS_WOULD_BE_LOST',
    `this node holds keys for a reshare to epoch ${epoch + 1} that the file lacks, and cannot act after that reshare ` +
      `without them: use a newer file; to destroy those keys, repeat this with --replace "${guardian}"`,
  );
}

/**
 * Compares by version, not by count: a file can hold as many backups as the node and still lack a renewal.
 *
 * @param restored - The share file's rows, not yet committed.
 * @throws StartError SHARES_WOULD_BE_LOST
 */
export async function requireSharesKept(restored: Reads, { guardian, epoch, manifestIds }: HeldShares): Promise<void> {
  const kept = new Set(await parts.listManifestIds(restored, epoch));
  let lost = 0;
  for (const manifestId of manifestIds) {
    if (kept.has(manifestId)) continue;
    // A file that is newer than the database may record that the version was deleted or replaced.
    const version = await backups.find(restored, manifestId);
    if (version === null || isLive(version)) lost++;
  }
  if (lost === 0) return;
  throw new StartError(
    'SHARES_WOULD_BE_LOST',
    `this node holds shares of ${lost} backup ${lost === 1 ? 'version' : 'versions'} that the file lacks: ` +
      `use a newer file; to destroy those shares, repeat this with --replace "${guardian}"`,
  );
}
