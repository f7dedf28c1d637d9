// The precompiled and the long queries of `BackupRepository`.
import { sql, type Updateable } from 'kysely';
import { columnsOf, kysely, precompile, selectRows } from '../../../platform/database/index.js';
import type { NewRow, RowOf, Tables } from '../../../platform/database/index.js';
import { BACKUP, ENDING, POLICY, VERSION, LIVE_STATUSES } from './backup-rows.js';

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
  countOthers: precompile((lookupTag: Uint8Array, ownerKey: string, backupId: string) =>
    kysely
      .selectFrom('backups')
      .select(kysely.fn.count('backup_id').distinct().as('n'))
      .where('lookup_tag', '=', lookupTag)
      .where('owner_key', '=', ownerKey)
      .where('backup_id', '<>', backupId)
      .where('status', 'in', LIVE_STATUSES),
  ),
  policies: precompile((backupId: string) =>
    liveVersions(backupId).where('status', '<>', 'staged').select(columnsOf(POLICY)).orderBy('policy_number', 'desc'),
  ),
  retirable: precompile((backupId: string) =>
    selectRows('backups', ENDING).where('backup_id', '=', backupId).where('status', 'in', ['committed', 'quarantined']),
  ),
  insert: precompile((row: NewRow<'backups'>) => kysely.insertInto('backups').values(row)),
  update: precompile((manifestId: string, changes: Changes) =>
    kysely.updateTable('backups').set(changes).where('manifest_id', '=', manifestId),
  ),
  transition: precompile((manifestId: string, from: string, changes: Changes) =>
    kysely.updateTable('backups').set(changes).where('manifest_id', '=', manifestId).where('status', '=', from),
  ),
  setPolicy: precompile((backupId: string, to: RowOf<typeof POLICY>) =>
    kysely
      .updateTable('backups')
      .set(to)
      .where('backup_id', '=', backupId)
      .where('policy_number', '<', to.policy_number)
      .where('status', 'in', LIVE_STATUSES),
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
      .where('owner_key', '=', ownerKey)
      .where('status', 'in', LIVE_STATUSES);
    return kysely
      .selectFrom(ranked.as('ranked'))
      .select(columnsOf(BACKUP))
      .orderBy('turn')
      .orderBy('backup_id')
      .limit(limit);
  }),

  filed: precompile((backupIds: readonly string[]) =>
    kysely
      .selectFrom('backups')
      .select(['manifest_id', 'backup_id', 'backup_version', 'status', 'lookup_tag'])
      .where('backup_id', 'in', backupIds)
      .where('committed_at', 'is not', null)
      .orderBy('backup_version'),
  ),

  former: precompile((lookupTag: Uint8Array, limit: number) => {
    const since = kysely.fn.min('committed_at');
    return kysely
      .selectFrom('backups')
      .select(['backup_id', 'owner_key'])
      .where('lookup_tag', '=', lookupTag)
      .where(UNINDEXED_STATUS, '<>', 'committed')
      .where('committed_at', 'is not', null)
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

  byIdentity: precompile((lookupTag: Uint8Array, limit: number) => {
    const ranked = kysely
      .selectFrom('backups as b')
      .leftJoin('owners as o', 'o.owner_key', 'b.owner_key')
      .selectAll('b')
      .select(['o.invite_id', 'o.created_at as owner_since'])
      .select((eb) =>
        eb.fn
          .agg('row_number')
          .over((over) => over.partitionBy('b.owner_key').orderBy('b.committed_at', 'desc').orderBy('b.manifest_id'))
          .as('turn'),
      )
      .where('b.lookup_tag', '=', lookupTag)
      .where('b.status', '=', 'committed');
    return kysely
      .selectFrom(ranked.as('ranked'))
      .select(columnsOf(BACKUP))
      .orderBy('turn')
      .orderBy((eb) => eb.case().when('invite_id', 'is', null).then(1).else(0).end())
      .orderBy('owner_since')
      .orderBy('manifest_id')
      .limit(limit);
  }),
};
