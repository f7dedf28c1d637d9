import { Injectable, type OnModuleInit } from '@nestjs/common';
import { DEATH_NOTICE_STATUSES, deathNoticeStatus, LIMITS, statementIdField } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../platform/database/index.js';
import { OwnerClaimsRegistry, type OwnerDeath } from '../../backups/enrolment/owner-claims.registry.js';
import type { BackupRow } from '../../backups/storage/backup-rows.js';
import { BackupRepository } from '../../backups/storage/backup.repository.js';
import { claimProblem } from '../../claims/claim-problems.js';
import { OwnerRecordService } from '../../claims/status/owner-record.service.js';
import { isFromPeer, type ApplyContext } from '../../statements/statement-handler.js';
import { DeathNoticeRepository } from './death-notice.repository.js';
import { DeathQuestionRepository, type DeathQuestionRow } from './death-question.repository.js';
import { StatementRepository } from '../../statements/statement.repository.js';

type DeathAnswer = DeathQuestionRow['status'];

/** Capacity of a check-up response. */
const MAX_DEATHS = 64;

/** Implemented by `notifications`. */
export abstract class DeathNotifier {
  /** Queues a notification in the caller's transaction. An empty backup id stands for all backups of the notice. */
  abstract notify(
    tx: Tx,
    notification: { subjectId: string; event: DeathAnswer; backupIds: readonly string[]; reminder: null },
  ): Promise<void>;
}

/** After a death notice, asks each matching backup's owner for a sign of life, and notifies others of silence. */
@Injectable()
export class DeathQuestionService implements OnModuleInit {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly notices: DeathNoticeRepository,
    private readonly questions: DeathQuestionRepository,
    private readonly backups: BackupRepository,
    private readonly records: OwnerRecordService,
    private readonly notifier: DeathNotifier,
    private readonly owners: OwnerClaimsRegistry,
    private readonly statements: StatementRepository,
  ) {}

  onModuleInit(): void {
    this.owners.register(this);
  }

  /** Lists the death notices to show in an owner's check-up. */
  async findDeaths(rows: readonly BackupRow[]): Promise<OwnerDeath[]> {
    const found = await this.list({ backup_id: [...new Set(rows.map((row) => row.backup_id))] });
    return found.slice(-MAX_DEATHS).map(({ notice_id: noticeId, backup_id: backupId, since: heardAt, status }) => {
      return { noticeId: statementIdField.parse(noticeId), backupId, heardAt, isAnswered: status === 'answered' };
    });
  }

  /**
   * Records a death notice and opens a question for each of the person's backups.
   *
   * @param tag - The person's lookup tag, or null if this node cannot read the identity.
   * @throws ProblemError DEATH_KNOWN
   */
  async begin(
    tx: Tx,
    noticeId: string,
    tag: Uint8Array | null,
    { receivedAt: knownAt, origin }: Pick<ApplyContext, 'receivedAt' | 'origin'>,
  ): Promise<void> {
    const rest = knownAt - LIMITS.deathNoticeRestSeconds * 1000;
    const isAgain = tag !== null && (await this.notices.isKnownSince(tx, tag, rest));
    if (isAgain && !isFromPeer(origin))
      throw claimProblem('DEATH_KNOWN', 'this death was already reported within the last 30 days');
    // A duplicate from a peer opens no question. It is still stored, because the bounds count stored notices and each
    // costs an Argon2id run.
    const lookupTag = isAgain ? null : tag;
    await this.notices.insert(tx, { notice_id: noticeId, lookup_tag: lookupTag, known_at: knownAt });
    const found = lookupTag === null ? [] : await this.backups.listByIdentity(tx, lookupTag);
    for (const { backup_id } of found)
      await this.questions.insert(tx, { notice_id: noticeId, backup_id, status: 'asked', since: knownAt });
    // Queued even if no backup matches, so that the timing reveals nothing to the reporter.
    await this.notifier.notify(tx, { subjectId: noticeId, event: 'asked', backupIds: [''], reminder: null });
  }

  /** Lists the questions of a notice, or of some backups, with their current answers. */
  async list(where: Parameters<DeathQuestionRepository['list']>[1]): Promise<DeathQuestionRow[]> {
    const rows = await this.questions.list(this.db, where);
    const answerTo = await this.readAnswers(rows);
    return rows.map((row) => ({ ...row, status: answerTo(row) }));
  }

  /** @returns The time of an owner's first sign of life after the notice, in Unix milliseconds, or null. */
  async answeredAt(noticeId: string): Promise<number | null> {
    const asked = await this.questions.list(this.db, { notice_id: noticeId });
    const signs = await this.readSigns(asked);
    const signedAt = await this.readSigningTimes(asked);
    const answers = asked.flatMap((row) => signs.get(row.backup_id)?.find((at) => at > signedAt(row)) ?? []);
    return answers.length === 0 ? null : Math.min(...answers);
  }

  /** Updates unanswered questions. A late answer is also sent to those who were notified of the owner's silence. */
  async settle(): Promise<void> {
    for (const subjectId of await this.questions.listUnanswered(this.db)) {
      const asked = await this.questions.list(this.db, { notice_id: subjectId });
      const answers = asked.map(await this.readAnswers(asked));
      for (const event of DEATH_NOTICE_STATUSES) {
        const changed = asked.filter((row, at) => answers[at] === event && row.status !== event);
        if (changed.length > 0) await this.db.write((tx) => this.note(tx, subjectId, event, changed));
      }
    }
  }

  private async note(
    tx: Tx,
    subjectId: string,
    event: DeathAnswer,
    changed: readonly DeathQuestionRow[],
  ): Promise<void> {
    const backupIds: string[] = [];
    for (const row of changed) if (await this.questions.answer(tx, row, event)) backupIds.push(row.backup_id);
    if (backupIds.length > 0) await this.notifier.notify(tx, { subjectId, event, backupIds, reminder: null });
  }

  private async readAnswers(asked: readonly DeathQuestionRow[]): Promise<(row: DeathQuestionRow) => DeathAnswer> {
    const signs = await this.readSigns(asked);
    const signedAt = await this.readSigningTimes(asked);
    return (row) =>
      deathNoticeStatus(row.since, signs.get(row.backup_id)?.at(-1) ?? null, this.clock.now(), signedAt(row));
  }

  /** A notice is no older than this node's last complete sync, so that a backdated one cannot silence the question. */
  private async readSigningTimes(asked: readonly DeathQuestionRow[]): Promise<(row: DeathQuestionRow) => number> {
    const id = [...new Set(asked.map((row) => row.notice_id))];
    const notices = id.length === 0 ? [] : await this.statements.list(this.db, { id }, 'death-notice');
    return (row) => notices.find((notice) => notice.id === row.notice_id)?.not_before ?? row.since;
  }

  private readSigns(asked: readonly DeathQuestionRow[]) {
    return this.records.listSignsOfLife(
      this.db,
      asked.map((row) => row.backup_id),
    );
  }
}
