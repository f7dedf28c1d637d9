import { Injectable, type OnModuleInit, Inject } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { ClaimNotifier } from '../../claims/claim-notifier.js';
import { KeptDetailsRepository } from '../../claims/identity/kept-details.repository.js';
import { eraseInBatches } from '../../claims/retention/claim-erasure.service.js';
import { ClaimExpiryWorker } from '../../claims/retention/claim-expiry.worker.js';
import { HoldsEpochContents, type EpochContents } from '../../membership/epoch-contents.js';
import { StatementRepository } from '../../statements/statement.repository.js';
import { DeathNoticeRepository } from './death-notice.repository.js';
import { DeathQuestionRepository } from './death-question.repository.js';
import { DeathQuestionService } from './death-question.service.js';

/** Updates the answers to death notices on each sweep, and erases notices after their retention period. */
@Injectable()
@HoldsEpochContents()
export class DeathNoticeRetentionService implements EpochContents, OnModuleInit {
  constructor(
    private readonly db: Database,
    @Inject(LOG) private readonly log: Log,
    private readonly statements: StatementRepository,
    private readonly kept: KeptDetailsRepository,
    private readonly notices: DeathNoticeRepository,
    private readonly questions: DeathQuestionRepository,
    private readonly answers: DeathQuestionService,
    private readonly expiry: ClaimExpiryWorker,
    private readonly notifier: ClaimNotifier,
  ) {}

  onModuleInit(): void {
    this.expiry.onSweep(() => this.answers.settle());
    this.expiry.onErasure((now) => this.eraseExpired(now));
  }

  reencrypt(): Promise<number> {
    return Promise.resolve(0);
  }

  drop(): Promise<void> {
    return Promise.resolve();
  }

  /** Lookup tags derive from the root key, so they outlive every epoch unless erased. */
  async depart(tx: Tx): Promise<void> {
    await this.notices.dropLookupTags(tx);
  }

  private async eraseExpired(now: number): Promise<void> {
    const before = now - LIMITS.keptSeconds * 1000;
    const notices = await eraseInBatches(
      this.db,
      (limit) => this.notices.listOlder(this.db, before, limit),
      (tx, noticeId) => this.eraseNotice(tx, noticeId),
    );
    if (notices > 0) this.log.info({ notices }, 'erased expired death notices');
  }

  private async eraseNotice(tx: Tx, noticeId: string): Promise<void> {
    await this.statements.dropAttachments(tx, { id: noticeId }, ['death-notice']);
    await this.kept.drop(tx, noticeId);
    await this.questions.drop(tx, noticeId);
    await this.notifier.forget(tx, noticeId);
    await this.notices.drop(tx, noticeId);
  }
}
