import { Injectable } from '@nestjs/common';
import type { StatementType } from '@wardkeep/protocol/internal';
import { kysely, selectRows } from '../../../platform/database/index.js';
import type { Reads } from '../../../platform/database/index.js';
import { UNINDEXED_STATUS } from '../storage/backup-queries.js';
import { DUE, LIVE_STATUSES, type DueRow } from '../storage/backup-rows.js';

const closed = kysely
  .selectFrom('backups')
  .select('backup_id')
  .distinct()
  .where(UNINDEXED_STATUS, 'in', LIVE_STATUSES)
  .where('delete_at', 'is not', null)
  .orderBy('backup_id');

/** Finds the versions that may have to be erased. */
@Injectable()
export class DueVersionsRepository {
  /** Versions staged no later than `since`, or without a receipt and no later than `bareSince`. */
  listAbandoned(reader: Reads, bareSince: number, since: number, limit: number, skip = 0): Promise<DueRow[]> {
    const query = selectRows('backups', DUE)
      .where('status', '=', 'staged')
      .where((eb) =>
        eb.or([eb('receipt', 'is', null).and('staged_at', '<=', bareSince), eb('staged_at', '<=', since)]),
      );
    return reader.all(query.orderBy('staged_at').limit(limit).offset(skip), DUE);
  }

  /** Ids of the backups that have a closed version, and a statement of one of some types. */
  async listClosedWith(reader: Reads, types: readonly StatementType[]): Promise<string[]> {
    // The condition on `manifest_id` selects the index.
    const named = kysely.selectFrom('statements').where('manifest_id', 'is', null).where('type', 'in', types);
    const rows = await reader.all(closed.where('backup_id', 'in', named.select('backup_id')));
    return rows.map((row) => row.backup_id);
  }

  /** Ids of an owner key's backups that have a closed version. */
  async listClosedOf(reader: Reads, ownerKey: string): Promise<string[]> {
    return (await reader.all(closed.where('owner_key', '=', ownerKey))).map((row) => row.backup_id);
  }
}
