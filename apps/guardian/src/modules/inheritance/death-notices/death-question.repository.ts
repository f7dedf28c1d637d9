import { Injectable } from '@nestjs/common';
import { DEATH_NOTICE_STATUSES } from '@wardkeep/protocol/internal';
import { insertIfAbsent, kysely, precompile, selectRows, TABLES } from '../../../platform/database/index.js';
import type { Reads, RowOf, Tx } from '../../../platform/database/index.js';

const QUESTION = { ...TABLES.death_questions.columns, status: DEATH_NOTICE_STATUSES } as const;
/** A question to the owner of one backup. */
export type DeathQuestionRow = RowOf<typeof QUESTION>;

type About = { readonly notice_id: string } | { readonly backup_id: readonly string[] };

const selectQuestions = precompile((about: About) => {
  const all = selectRows('death_questions').orderBy('since').orderBy('notice_id').orderBy('backup_id');
  return 'notice_id' in about
    ? all.where('notice_id', '=', about.notice_id)
    : all.where('backup_id', 'in', about.backup_id);
});

/** Whether owners reported dead have responded. Anybody can enrol under any name, so each backup has its own row. */
@Injectable()
export class DeathQuestionRepository {
  /** Oldest first. */
  list(reader: Reads, about: About): Promise<DeathQuestionRow[]> {
    return reader.all(selectQuestions(about), QUESTION);
  }

  /** Notices to which some owner has not answered. */
  async listUnanswered(reader: Reads): Promise<string[]> {
    const query = kysely.selectFrom('death_questions').select('notice_id').distinct();
    return (await reader.all(query.where('status', 'in', ['asked', 'silent']))).map((row) => row.notice_id);
  }

  async insert(tx: Tx, row: DeathQuestionRow): Promise<void> {
    await tx.run(insertIfAbsent('death_questions', row));
  }

  /** @returns Whether the question still had the status that was read. */
  async answer(
    tx: Tx,
    { notice_id, backup_id, status }: DeathQuestionRow,
    to: DeathQuestionRow['status'],
  ): Promise<boolean> {
    const query = kysely.updateTable('death_questions').set({ status: to }).where('notice_id', '=', notice_id);
    return (await tx.run(query.where('backup_id', '=', backup_id).where('status', '=', status))) === 1;
  }

  async drop(tx: Tx, noticeId: string): Promise<void> {
    await tx.run(kysely.deleteFrom('death_questions').where('notice_id', '=', noticeId));
  }
}
