import { Injectable } from '@nestjs/common';
import type { StatementType } from '@wardkeep/protocol/internal';
import { kysely, type Reads, type RowOf, selectRows } from '../../platform/database/index.js';
import { LIVE_STATUSES } from '../backups/storage/backup-rows.js';

const TIMES = { id: 'text', received_at: 'integer', not_before: 'integer?' } as const;
const ENTRY = {
  id: 'text',
  type: 'text',
  log_index: 'integer',
  received_at: 'integer',
  claim_id: 'text?',
  backup_id: 'text?',
} as const;

/** Reads the log without the statements' texts, which make up most of its size. */
@Injectable()
export class RecordLogRepository {
  /** Shared statements of some types with a log index in [from, size). One that names only a version gets its backup's id. */
  page(
    reader: Reads,
    { from, size, limit }: Readonly<Record<'from' | 'size' | 'limit', number>>,
    types: readonly StatementType[],
  ): Promise<RowOf<typeof ENTRY>[]> {
    const query = kysely
      .selectFrom('statements as s')
      .select(['id', 'type', 'log_index', 'received_at', 'claim_id'])
      .select((eb) => {
        const ofVersion = eb
          .selectFrom('backups as b')
          .select('b.backup_id')
          .whereRef('b.manifest_id', '=', 's.manifest_id');
        return eb.fn.coalesce('s.backup_id', ofVersion).as('backup_id');
      })
      .where('log_index', '>=', from)
      .where('log_index', '<', size)
      .where('shared', '=', 1)
      .where('type', 'in', types);
    return reader.all(query.orderBy('log_index').limit(limit), ENTRY);
  }

  /** Skips unknown ids. */
  listTimes(reader: Reads, ids: readonly string[]): Promise<RowOf<typeof TIMES>[]> {
    return reader.all(selectRows('statements', TIMES).where('id', 'in', ids));
  }

  /** The backups among these of which this node has a live version. */
  async findHeld(reader: Reads, backupIds: readonly string[]): Promise<ReadonlySet<string>> {
    const query = kysely.selectFrom('backups').select('backup_id').where('backup_id', 'in', backupIds);
    return new Set((await reader.all(query.where('status', 'in', LIVE_STATUSES))).map((row) => row.backup_id));
  }
}
