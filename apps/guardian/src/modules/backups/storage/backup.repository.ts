import { Injectable } from '@nestjs/common';
import {
  type BackupStatus,
  isBackupTransition,
  LIMITS,
  type StatementId,
  statementIdField,
} from '@wardkeep/protocol/internal';
import { columnsOf, countRows, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { NewRow, Reads, RowOf, Tx } from '../../../platform/database/index.js';
import { liveVersions, queries, UNINDEXED_STATUS } from './backup-queries.js';
import {
  BACKUP,
  type BackupRow,
  LOOKUP,
  type LookupRow,
  SEALED,
  VERSION,
  type VersionRow,
  LIVE_STATUSES,
  type DerivedColumns,
} from './backup-rows.js';

export type { BackupRow, DueRow, VersionRow } from './backup-rows.js';

type StagedRow = Omit<NewRow<'backups'>, 'status' | 'committed_at' | 'delete_at'>;

/** Maximum number of versions in an owner's list. */
const MAX_OWNED = 64;
const IDS_PER_PAGE = 2000;
/** Up to this many rows under one identity, loading them all is cheaper than selecting among them. */
const FEW = 8;
/** The same if the first rows show no crowd: selecting would find that they are all one owner's, from before and after a recovery. */
const ONE_OWNER = { keys: 2, rows: 2 * LIMITS.backupsPerIdentity };
const OWNER_KEY = { owner_key: 'text' } as const;
const RANKED = { ...OWNER_KEY, versions: 'integer' } as const;
const NAMESAKE = { ...OWNER_KEY, lookup_tag: 'blob' } as const;
const HAND_OVER = { ...OWNER_KEY, signer_key: 'text', text: 'text' } as const;

/** Gives the owner keys to which a long list is restricted; null for all. */
export interface OwnerFilter {
  listKeys(): Promise<readonly string[] | null>;
}

const committed = kysely.selectFrom('backups').where('status', '=', 'committed');
const committedByKey = kysely.selectFrom('backups').where(UNINDEXED_STATUS, '=', 'committed');
const countCommittedAfter = precompile((after: number) =>
  countRows('backups').where('status', '=', 'committed').where('committed_at', '>', after),
);

/** Backup versions with their statements and status. A row outlives its content, so that no version number is reused. */
@Injectable()
export class BackupRepository {
  /** All known versions of a backup, newest first. */
  listVersions(reader: Reads, backupId: string): Promise<VersionRow[]> {
    return reader.all(queries.versions(backupId), VERSION);
  }

  find(reader: Reads, manifestId: string): Promise<BackupRow | null> {
    return reader.first(queries.byManifest(manifestId), BACKUP);
  }

  /** A version, if its identity has or had another backup. */
  findWithNamesake(reader: Reads, manifestId: string): Promise<BackupRow | null> {
    return reader.first(queries.withNamesake(manifestId), BACKUP);
  }

  /** Live versions of an owner key's backups: current ones from the oldest backup on, then staged ones, then the last closed. */
  listOwned(reader: Reads, ownerKey: string): Promise<BackupRow[]> {
    return reader.all(queries.owned(ownerKey, MAX_OWNED), BACKUP);
  }

  /** Newest first. */
  listLive(reader: Reads, backupId: string): Promise<BackupRow[]> {
    return reader.all(queries.live(backupId), BACKUP);
  }

  /** A page of the owner keys that have a committed backup. */
  async listOwners(reader: Reads, after: string, limit: number): Promise<string[]> {
    const query = committedByKey.select('owner_key').distinct().where('owner_key', '>', after);
    return (await reader.all(query.orderBy('owner_key').limit(limit))).map((row) => row.owner_key);
  }

  /** Committed versions under an identity, oldest first. */
  async listByIdentity(reader: Reads, lookupTag: Uint8Array, filter?: OwnerFilter): Promise<BackupRow[]> {
    let most = FEW;
    let rows = await reader.all(queries.unranked(lookupTag, most + 1), BACKUP);
    if (rows.length > most && new Set(rows.map((row) => row.owner_key)).size <= ONE_OWNER.keys) {
      most = ONE_OWNER.rows;
      rows = await reader.all(queries.unranked(lookupTag, most + 1), BACKUP);
    }
    if (rows.length > most)
      rows = await reader.all(queries.byIdentity(lookupTag, (await filter?.listKeys()) ?? null), BACKUP);
    return rows.sort(
      (a, b) => (a.committed_at ?? 0) - (b.committed_at ?? 0) || (a.manifest_id < b.manifest_id ? -1 : 1),
    );
  }

  /** The owner keys under some identities, with their numbers of committed versions: invited keys first, then the oldest. */
  listOwnersByRank(reader: Reads, lookupTags: readonly Uint8Array[], offset: number, limit: number) {
    return reader.all(queries.ownersByRank(lookupTags, offset, limit), RANKED);
  }

  /** Whether a backup's names have more committed versions than a page of a claim's list. */
  async isInCrowd(reader: Reads, backupId: string): Promise<boolean> {
    return (await reader.all(queries.namesakeAt(backupId, LIMITS.backupsPerClaim))).length > 0;
  }

  /** The last versions of an identity's backups that a reshare left behind, and then of those that were deleted. */
  listEnded(reader: Reads, lookupTag: Uint8Array): Promise<BackupRow[]> {
    return reader.all(queries.ended(lookupTag, LIMITS.backupsPerClaim), BACKUP);
  }

  /** The owner keys of those of some backups of which this node has, or had, a version. */
  async listOwnerKeys(reader: Reads, backupIds: readonly string[]) {
    if (backupIds.length === 0) return [];
    const query = kysely.selectFrom('backups').select(['backup_id', 'owner_key']).distinct();
    return reader.all(query.where('backup_id', 'in', backupIds));
  }

  /** The identities under which some backups were ever committed, oldest first. */
  async listTags(reader: Reads, backupIds: readonly string[], limit: number): Promise<Uint8Array[]> {
    return (await reader.all(queries.tags(backupIds, limit))).map((row) => row.lookup_tag);
  }

  /** Whether a backup has a live version under an identity. */
  async hasIdentity(reader: Reads, backupId: string, lookupTag: Uint8Array): Promise<boolean> {
    return reader.exists(liveVersions(backupId).select('manifest_id').where('lookup_tag', '=', lookupTag));
  }

  /** Further versions of some backups, oldest first: committed ones, and erased ones that had another identity. */
  listOthers(
    reader: Reads,
    backupIds: readonly string[],
    known: readonly string[],
    lookupTag: Uint8Array,
  ): Promise<BackupRow[]> {
    return reader.all(queries.others(backupIds, known, lookupTag), BACKUP);
  }

  /** Backups with a version under an identity that was erased or left behind. Owner keys take turns, oldest first. */
  async listFormer(reader: Reads, lookupTag: Uint8Array, filter?: OwnerFilter) {
    const rows = await reader.all(queries.former(lookupTag, null, FEW + 1));
    if (rows.length <= FEW) return rows;
    return reader.all(queries.former(lookupTag, (await filter?.listKeys()) ?? null, LIMITS.backupsPerClaim));
  }

  /** The commits by former keys, and the take-overs, of the backups under some identities. */
  listHandOvers(reader: Reads, lookupTags: readonly Uint8Array[]): Promise<RowOf<typeof HAND_OVER>[]> {
    return reader.all(queries.handOvers(lookupTags), HAND_OVER);
  }

  /** The names and owner keys of the backups that a dated override lists, under a backup's retained names and a further one. */
  listOverriddenNamesakes(
    reader: Reads,
    backupId: string,
    lookupTag: Uint8Array | null,
  ): Promise<RowOf<typeof NAMESAKE>[]> {
    return reader.all(queries.overriddenNamesakes(backupId, lookupTag), NAMESAKE);
  }

  /** The owner keys of the versions under some identities that any guardian has released. */
  async listReleasedKeys(reader: Reads, lookupTags: readonly Uint8Array[]): Promise<string[]> {
    return (await reader.all(queries.releasedKeys(lookupTags), OWNER_KEY)).map((row) => row.owner_key);
  }

  /** The owner keys of the backups under some identities that a guardian has matched to any claim. */
  async listMatchedKeys(reader: Reads, lookupTags: readonly Uint8Array[]): Promise<string[]> {
    return (await reader.all(queries.matchedKeys(lookupTags), OWNER_KEY)).map((row) => row.owner_key);
  }

  /** Sorted ids of all committed versions. Paged, because a row costs several times the memory of its id. */
  async listCommittedIds(reader: Reads): Promise<StatementId[]> {
    const page = committedByKey.select('manifest_id').orderBy('manifest_id').limit(IDS_PER_PAGE);
    const ids: StatementId[] = [];
    for (let after = ''; ;) {
      const rows = await reader.all(page.where('manifest_id', '>', after));
      for (const row of rows) {
        after = row.manifest_id;
        const id = statementIdField.safeParse(after);
        // A damaged id names no version, and must not keep this guardian from the reshare that repairs it.
        if (id.success) ids.push(id.data);
      }
      if (rows.length < IDS_PER_PAGE) return ids;
    }
  }

  /** Committed versions among these, with their sealed lookup ids. */
  listSealed(reader: Reads, manifestIds: readonly string[]): Promise<RowOf<typeof SEALED>[]> {
    return reader.all(committed.select(columnsOf(SEALED)).where('manifest_id', 'in', manifestIds));
  }

  async findCommitted(reader: Reads, manifestId: string): Promise<BackupRow | null> {
    const row = await this.find(reader, manifestId);
    return row?.status === 'committed' ? row : null;
  }

  /** The version that it replaced stays committed too, until its retention ends. */
  async findNewestCommitted(reader: Reads, backupId: string): Promise<BackupRow | null> {
    const query = committed.select(columnsOf(BACKUP)).where('backup_id', '=', backupId);
    return reader.first(query.orderBy('backup_version', 'desc'), BACKUP);
  }

  /** The manifest of a version in any status. */
  async findManifest(reader: Reads, manifestId: string): Promise<string | null> {
    const query = kysely.selectFrom('backups').select('manifest').where('manifest_id', '=', manifestId);
    return (await reader.first(query))?.manifest ?? null;
  }

  /** Whether a newer version of a backup is committed, under any identity. */
  async isReplaced(reader: Reads, backupId: string, version: number): Promise<boolean> {
    const query = committed.select('manifest_id').where('backup_id', '=', backupId);
    return reader.exists(query.where('backup_version', '>', version));
  }

  async insert(tx: Tx, row: StagedRow): Promise<void> {
    await tx.run(queries.insert({ ...row, status: 'staged' }));
  }

  /** Only for `VersionColumnsService`. */
  async setDerived(tx: Tx, manifestId: string, columns: Partial<DerivedColumns>): Promise<void> {
    await tx.run(queries.update(manifestId, columns));
  }

  /** Restores a damaged text, or corrects how and when a version arrived. */
  async amend(
    tx: Tx,
    manifestId: string,
    columns: Partial<Pick<BackupRow, 'receipt' | 'policy' | 'manifest' | 'committed_at'>>,
  ): Promise<void> {
    await tx.run(queries.update(manifestId, columns));
  }

  /** A page of the ids of backups with a committed version that this node copied in a reshare. */
  async pageCopied(reader: Reads, after: string, limit: number): Promise<string[]> {
    const query = committedByKey
      .select('backup_id')
      .distinct()
      .where('backup_id', '>', after)
      .where('receipt', 'is', null);
    return (await reader.all(query.orderBy('backup_id').limit(limit))).map((row) => row.backup_id);
  }

  /** @returns Whether the version still had the status `from`. */
  async transition(tx: Tx, manifestId: string, from: BackupStatus, to: BackupStatus, now: number): Promise<boolean> {
    if (!isBackupTransition(from, to)) throw new Error(`backup cannot move from ${from} to ${to}`);
    const changes = to === 'committed' ? { status: to, committed_at: now } : { status: to };
    return (await tx.run(queries.transition(manifestId, from, changes))) === 1;
  }

  /** Lookup ids that are encrypted under the key of an earlier epoch. */
  listLookupsBefore(reader: Reads, epoch: number, limit: number): Promise<LookupRow[]> {
    return reader.all(selectRows('backups', LOOKUP).where('lookup_epoch', '<', epoch).limit(limit));
  }

  /** Overwrites damaged columns with verified values. */
  async repair(tx: Tx, { manifest_id: manifestId, ...columns }: RowOf<typeof SEALED>): Promise<void> {
    await tx.run(queries.update(manifestId, columns));
  }

  async setLookup(tx: Tx, { manifest_id: manifestId, ...lookup }: LookupRow): Promise<void> {
    await tx.run(queries.update(manifestId, lookup));
  }

  /** Moves a backup to another key. False if `from` is not its owner. */
  async replaceOwner(tx: Tx, backupId: string, from: string, to: string): Promise<boolean> {
    const query = kysely.updateTable('backups').set({ owner_key: to });
    return (await tx.run(query.where('backup_id', '=', backupId).where('owner_key', '=', from))) > 0;
  }

  /** @param after - Counts only versions committed later, in Unix milliseconds. */
  async countCommitted(reader: Reads, after = 0): Promise<number> {
    return reader.scalar(countCommittedAfter(after));
  }

  sumCommittedBytes(reader: Reads): Promise<number> {
    return reader.scalar(committed.select((eb) => eb.fn.coalesce(eb.fn.sum('stored_bytes'), eb.lit(0)).as('n')));
  }

  /** Whether {@link countCommitted} is above zero, from one index lookup. */
  hasCommitted(reader: Reads, after = 0): Promise<boolean> {
    const committed = kysely.selectFrom('backups').select('manifest_id').where('status', '=', 'committed');
    return reader.exists(committed.where('committed_at', '>', after));
  }

  /** Counts the versions that have parts. */
  countHeld(reader: Reads): Promise<number> {
    return reader.scalar(countRows('backups').where('status', 'in', LIVE_STATUSES));
  }

  async dropAll(tx: Tx): Promise<void> {
    await tx.run(kysely.deleteFrom('backups'));
  }
}
