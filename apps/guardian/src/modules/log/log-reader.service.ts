import { Injectable } from '@nestjs/common';
import type { EquivocationsResponse, LogQuery, LogResponse } from '@wardkeep/operator';
import { Database } from '../../platform/database/index.js';
import { EquivocationRepository } from '../statements/equivocation.repository.js';
import { type LeafRow, StatementRepository } from '../statements/statement.repository.js';
import { LogRepository } from './log.repository.js';

/** Leaves per query during an export. */
const PAGE = 200;
const MAX_EQUIVOCATIONS = 1000;

const entryOf = (row: LeafRow): LogResponse['entries'][number] => ({
  index: row.log_index,
  id: row.id,
  type: row.type,
  signerKey: row.signer_key,
  signerIndex: row.signer_index,
  origin: row.origin,
  receivedAt: row.received_at,
  text: row.text,
});

/** Reads the log, its checkpoints and evidence of equivocation for operators. */
@Injectable()
export class LogReaderService {
  constructor(
    private readonly db: Database,
    private readonly rows: LogRepository,
    private readonly statements: StatementRepository,
    private readonly equivocations: EquivocationRepository,
  ) {}

  /** @returns Matching leaves in index order. */
  async list(query: LogQuery): Promise<LogResponse['entries']> {
    return (await this.statements.listLeaves(this.db, query)).map(entryOf);
  }

  size(): Promise<number> {
    return this.rows.size();
  }

  /** Yields the first `size` leaves in order, a page at a time. */
  async *pages(size: number): AsyncGenerator<{ readonly index: number; readonly text: string }[]> {
    for (let from = 0; from < size; from += PAGE)
      yield await this.statements.listLeavesBetween(this.db, from, Math.min(from + PAGE, size));
  }

  /** @returns The newest signed checkpoint, or null while the log is empty. */
  async findCheckpoint(): Promise<{ size: number; note: string; createdAt: number } | null> {
    const row = await this.rows.findCheckpoint();
    return row === null ? null : { size: row.size, note: row.note, createdAt: row.created_at };
  }

  /** @returns Evidence of equivocation, the newest first. */
  async listEquivocations(): Promise<EquivocationsResponse['equivocations']> {
    const rows = await this.equivocations.list(this.db, MAX_EQUIVOCATIONS);
    const texts = await this.statements.listTexts(
      this.db,
      rows.flatMap((row) => [row.first_id, row.second_id]),
    );
    return rows.map((row) => ({
      conflictKey: row.conflict_key,
      signerKey: row.signer_key,
      seenAt: row.seen_at,
      first: texts.get(row.first_id) ?? '',
      second: texts.get(row.second_id) ?? '',
    }));
  }
}
