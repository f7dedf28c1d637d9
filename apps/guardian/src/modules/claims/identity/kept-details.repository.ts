import { Injectable } from '@nestjs/common';
import { insertIfAbsent, kysely, selectRows } from '../../../platform/database/index.js';
import type { Reads, Row, RowOf, Tx } from '../../../platform/database/index.js';

type KeptDetailsRow = Row<'kept_details'>;

const CARRIER = { seq: 'integer', id: 'text', type: 'text', text: 'text' } as const;

/** Personal details that were sealed to this guardian in earlier epochs, encrypted at rest, by statement id. */
@Injectable()
export class KeptDetailsRepository {
  find(reader: Reads, statementId: string): Promise<KeptDetailsRow | null> {
    return reader.first(selectRows('kept_details').where('statement_id', '=', statementId));
  }

  /** A page of the statements of some types that still have attachments. */
  page(reader: Reads, types: readonly string[], after: number, limit: number): Promise<RowOf<typeof CARRIER>[]> {
    // The condition on `manifest_id` selects the index.
    const query = selectRows('statements', CARRIER).where('manifest_id', 'is', null).where('seq', '>', after);
    const attached = query.where('attachments', 'is not', null).where('type', 'in', types);
    return reader.all(attached.orderBy('seq').limit(limit));
  }

  /** Does nothing if the statement's attachments have been erased meanwhile. */
  async insert(tx: Tx, row: KeptDetailsRow): Promise<void> {
    const erased = kysely.selectFrom('statements').select('id').where('id', '=', row.statement_id);
    if (await tx.exists(erased.where('attachments', 'is', null))) return;
    await tx.run(insertIfAbsent('kept_details', row));
  }

  /** Nothing else would erase details of an earlier epoch whose statement has never arrived. */
  async dropStray(tx: Tx, beforeEpoch: number): Promise<void> {
    const held = kysely.selectFrom('statements').select('id');
    await tx.run(
      kysely.deleteFrom('kept_details').where('epoch', '<', beforeEpoch).where('statement_id', 'not in', held),
    );
  }

  /** Details that are encrypted under the storage key of an earlier epoch. */
  listSealedBefore(reader: Reads, epoch: number, limit: number): Promise<KeptDetailsRow[]> {
    return reader.all(selectRows('kept_details').where('epoch', '<', epoch).limit(limit));
  }

  async reseal(tx: Tx, { statement_id: statementId, ...resealed }: KeptDetailsRow): Promise<void> {
    await tx.run(kysely.updateTable('kept_details').set(resealed).where('statement_id', '=', statementId));
  }

  async drop(tx: Tx, statementId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('kept_details').where('statement_id', '=', statementId));
  }

  /** Deletes the details of a claim and of everybody who joined it. */
  async dropOfClaim(tx: Tx, claimId: string): Promise<void> {
    const statements = kysely.selectFrom('statements').select('id').where('claim_id', '=', claimId);
    await tx.run(kysely.deleteFrom('kept_details').where('statement_id', 'in', statements));
  }

  async dropOfEpoch(tx: Tx, epoch: number): Promise<void> {
    await tx.run(kysely.deleteFrom('kept_details').where('epoch', '=', epoch));
  }
}
