import { Injectable } from '@nestjs/common';
import type { StatementId } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { kysely, type Reads, selectRows, type Tx } from '../../../platform/database/index.js';

const Quarantined = z.array(z.string());

/** The selections of dealings from which this guardian has computed its parts. */
@Injectable()
export class ReshareBatchRepository {
  /** @returns By selection, the backups that are quarantined because their old shards reconstruct nothing. */
  async list(reader: Reads, reshareId: StatementId): Promise<ReadonlyMap<string, readonly string[]>> {
    const rows = await reader.all(selectRows('reshare_batches').where('reshare_id', '=', reshareId));
    return new Map(rows.map((row) => [row.selection_id, Quarantined.parse(JSON.parse(row.quarantined))]));
  }

  async insert(tx: Tx, reshareId: StatementId, selectionId: string, quarantined: readonly string[]): Promise<void> {
    const row = { selection_id: selectionId, reshare_id: reshareId, quarantined: JSON.stringify(quarantined) };
    await tx.run(kysely.insertInto('reshare_batches').values(row));
  }

  async drop(tx: Tx, reshareId: StatementId): Promise<void> {
    await tx.run(kysely.deleteFrom('reshare_batches').where('reshare_id', '=', reshareId));
  }
}
