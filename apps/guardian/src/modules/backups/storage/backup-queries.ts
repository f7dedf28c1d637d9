// The precompiled and the long queries of `BackupRepository`.
import { sql, type Updateable } from 'kysely';
import { TAKE_OVER_TYPES } from '@wardkeep/protocol/internal';
import { columnsOf, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { NewRow, Tables } from '../../../platform/database/index.js';
import { BACKUP, VERSION, LIVE_STATUSES } from './backup-rows.js';

type Changes = Updateable<Tables['backups']>;

/** The status, for paging in key order. With the plain column, SQLite would use its index and sort for each page. */
export const UNINDEXED_STATUS = sql<string>`coalesce(status, '')`;

export const liveVersions = (backupId: string) =>
  kysely.selectFrom('backups').where('backup_id', '=', backupId).where('status', 'in', LIVE_STATUSES);

export const queries = {
  versions: precompile((backupId: string) =>
    selectRows('backups', VERSION).where('backup_id', '=', backupId).orderBy('backup_version', 'desc'),
  ),
  byManifest: precompile((manifestId: string) => selectRows('backups', BACKUP).where('manifest_id', '=', manifestId)),
  live: precompile((backupId: string) =>
    liveVersions(backupId).select(columnsOf(BACKUP)).orderBy('backup_version', 'desc'),
  ),
  insert: precompile((row: NewRow<'backups'>) => kysely.insertInto('backups').values(row)),
  update: precompile((manifestId: string, changes: Changes) =>
    kysely.updateTable('backups').set(changes).where('manifest_id', '=', manifestId),
  ),
  transition: precompile((manifestId: string, from: string, changes: Changes) =>
    kysely.updateTable('backups').set(changes).where('manifest_id', '=', manifestId).where('status', '=', from),
  ),

  owned: precompile((ownerKey: string, limit: number) => {
    const ranked = selectRows('backups', BACKUP)
      .select((eb) =>
        eb.fn
          .agg('row_number')
          .over((over) =>
            over
              .partitionBy('backup_id')
              .orderBy(eb.case().when('status', '=', 'committed').then(0).else(1).end())
              .orderBy('backup_version', 'desc'),
          )
          .as('turn'),
      )
      .select((eb) =>
        eb.fn
          .min('staged_at')
          .over((over) => over.partitionBy('backup_id'))
          .as('since'),
      )
      .where('owner_key', '=', ownerKey)
      .where('status', 'in', LIVE_STATUSES);
    return kysely
      .selectFrom(ranked.as('ranked'))
      .select(columnsOf(BACKUP))
      .orderBy(sql`case when delete_at is not null then 2 when turn = 1 then 0 else 1 end`)
      .orderBy('turn')
      .orderBy('delete_at', 'desc')
      .orderBy('since')
      .orderBy('backup_id')
      .limit(limit);
  }),

  others: precompile((backupIds: readonly string[], known: readonly string[], lookupTag: Uint8Array) =>
    selectRows('backups', BACKUP)
      .where('backup_id', 'in', backupIds)
      .where('manifest_id', 'not in', known)
      .where('committed_at', 'is not', null)
      .where((eb) => eb.or([eb(UNINDEXED_STATUS, '=', 'committed'), eb('lookup_tag', '<>', lookupTag)]))
      .orderBy('backup_version'),
  ),

  tags: precompile((backupIds: readonly string[], limit: number) =>
    kysely
      .selectFrom('backups')
      .select('lookup_tag')
      .where('backup_id', 'in', backupIds)
      .where('committed_at', 'is not', null)
      .groupBy('lookup_tag')
      .orderBy(kysely.fn.min('committed_at'))
      .limit(limit),
  ),

  withNamesake: precompile((manifestId: string) =>
    selectRows('backups', BACKUP)
      .where('manifest_id', '=', manifestId)
      .where((eb) =>
        eb.exists(
          eb
            .selectFrom('backups as other')
            .select('other.manifest_id')
            .whereRef('other.lookup_tag', '=', 'backups.lookup_tag')
            .whereRef('other.backup_id', '<>', 'backups.backup_id'),
        ),
      ),
  ),

  handOvers: precompile((lookupTags: readonly Uint8Array[]) =>
    kysely
      .selectFrom('backups as b')
      .innerJoin('statements as s', 's.backup_id', 'b.backup_id')
      .select(['b.owner_key', 's.signer_key', 's.text'])
      .distinct()
      .where('b.lookup_tag', 'in', lookupTags)
      .where('s.type', 'in', ['commit', ...TAKE_OVER_TYPES])
      .whereRef('s.signer_key', '<>', 'b.owner_key'),
  ),

  overriddenNamesakes: precompile((backupId: string, lookupTag: Uint8Array | null) => {
    const own = kysely.selectFrom('backups').select('lookup_tag').where('backup_id', '=', backupId);
    const retained = own.where(UNINDEXED_STATUS, '=', 'committed');
    const tags =
      lookupTag === null
        ? retained
        : retained.union(kysely.selectFrom('backups').select('lookup_tag').where('lookup_tag', '=', lookupTag));
    return kysely
      .selectFrom('backups as b')
      .select(['b.lookup_tag', 'b.owner_key'])
      .distinct()
      .where('b.lookup_tag', 'in', tags)
      .where((eb) =>
        eb.exists(
          eb
            .selectFrom('statements as s')
            .select('s.id')
            .whereRef('s.backup_id', '=', 'b.backup_id')
            .where('s.type', '=', 'dated-override'),
        ),
      );
  }),

  releasedKeys: precompile((lookupTags: readonly Uint8Array[]) =>
    kysely
      .selectFrom('backups as b')
      .innerJoin('statements as s', 's.manifest_id', 'b.manifest_id')
      .select('b.owner_key')
      .distinct()
      .where('b.lookup_tag', 'in', lookupTags)
      .where('s.type', '=', 'release'),
  ),

  matchedKeys: precompile((lookupTags: readonly Uint8Array[]) =>
    kysely
      .selectFrom('backups as b')
      .innerJoin('statements as s', 's.backup_id', 'b.backup_id')
      .select('b.owner_key')
      .distinct()
      .where('b.lookup_tag', 'in', lookupTags)
      .where('s.type', '=', 'backup-match'),
  ),

  former: precompile((lookupTag: Uint8Array, ownerKeys: readonly string[] | null, limit: number) => {
    const since = kysely.fn.min('committed_at');
    return kysely
      .selectFrom('backups')
      .select(['backup_id', 'owner_key'])
      .where('lookup_tag', '=', lookupTag)
      .where(UNINDEXED_STATUS, '<>', 'committed')
      .where('committed_at', 'is not', null)
      .$if(ownerKeys !== null, (query) => query.where('owner_key', 'in', ownerKeys ?? []))
      .groupBy(['backup_id', 'owner_key'])
      .orderBy((eb) => eb.fn.agg('row_number').over((over) => over.partitionBy('owner_key').orderBy(since, 'desc')))
      .orderBy(since)
      .limit(limit);
  }),

  ended: precompile((lookupTag: Uint8Array, limit: number) =>
    selectRows('backups', BACKUP)
      .where('lookup_tag', '=', lookupTag)
      .where('status', 'in', ['quarantined', 'deleted'])
      .where((eb) =>
        eb.not(
          eb.exists(
            eb
              .selectFrom('backups as newer')
              .select('newer.manifest_id')
              .whereRef('newer.backup_id', '=', 'backups.backup_id')
              .whereRef('newer.backup_version', '>', 'backups.backup_version')
              .where('newer.committed_at', 'is not', null),
          ),
        ),
      )
      .orderBy('status', 'desc')
      .limit(limit),
  ),

  unranked: precompile((lookupTag: Uint8Array, limit: number) =>
    selectRows('backups', BACKUP).where('lookup_tag', '=', lookupTag).where('status', '=', 'committed').limit(limit),
  ),

  byIdentity: precompile((lookupTag: Uint8Array, ownerKeys: readonly string[] | null) =>
    selectRows('backups', BACKUP)
      .where('lookup_tag', '=', lookupTag)
      .where('status', '=', 'committed')
      .$if(ownerKeys !== null, (query) => query.where('owner_key', 'in', ownerKeys ?? [])),
  ),

  ownersByRank: precompile((lookupTags: readonly Uint8Array[], offset: number, limit: number) =>
    kysely
      .selectFrom('backups as b')
      .leftJoin('owners as o', 'o.owner_key', 'b.owner_key')
      .select((eb) => ['b.owner_key', eb.fn.countAll().as('versions')])
      .where('b.lookup_tag', 'in', lookupTags)
      .where(UNINDEXED_STATUS, '=', 'committed')
      .groupBy(['b.owner_key', 'o.invite_id', 'o.created_at'])
      .orderBy((eb) => eb.case().when('o.invite_id', 'is', null).then(1).else(0).end())
      .orderBy('o.created_at')
      .orderBy('b.owner_key')
      .limit(limit)
      .offset(offset),
  ),

  namesakeAt: precompile((backupId: string, position: number) =>
    kysely
      .selectFrom('backups')
      .select('manifest_id')
      .where('lookup_tag', 'in', liveVersions(backupId).select('lookup_tag'))
      .where(UNINDEXED_STATUS, '=', 'committed')
      .limit(1)
      .offset(position),
  ),
};
