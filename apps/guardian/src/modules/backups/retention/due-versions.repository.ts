import { Injectable } from '@nestjs/common';
import { selectRows } from '../../../platform/database/index.js';
import type { Reads } from '../../../platform/database/index.js';
import { DUE, type DueRow } from '../storage/backup-rows.js';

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

  /** Replaced or deleted versions past their deadline. */
  listDue(reader: Reads, now: number, limit: number, skip = 0): Promise<DueRow[]> {
    const query = selectRows('backups', DUE).where('status', 'in', ['committed', 'quarantined']);
    return reader.all(query.where('delete_at', '<=', now).orderBy('delete_at').limit(limit).offset(skip), DUE);
  }
}
