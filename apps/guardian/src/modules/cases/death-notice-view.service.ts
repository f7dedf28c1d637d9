import { Injectable } from '@nestjs/common';
import type { DeathNoticesResponse, DeathNoticeView } from '@wardkeep/operator';
import { type GuardianStatement, LIMITS, Membership } from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { DeathNoticeRepository } from '../inheritance/death-notices/death-notice.repository.js';
import { DeathQuestionService } from '../inheritance/death-notices/death-question.service.js';
import { InheritanceIdentityService } from '../inheritance/inheritance-identity.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { signerOf } from '../claims/signer-of.js';
import { identityView } from './identity-view.js';

/** Covers what t − 1 guardians of a typical federation can sign in the 90 days for which notices are kept. */
const MAX_LISTED = 500;

/** Builds the operators' list of death notices. */
@Injectable()
export class DeathNoticeViewService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly statementRows: StatementRepository,
    private readonly rows: DeathNoticeRepository,
    private readonly questions: DeathQuestionService,
    private readonly people: InheritanceIdentityService,
  ) {}

  /** Lists the death notices of all guardians, newest first. */
  async list(): Promise<DeathNoticesResponse> {
    const membership = await this.federation.current();
    const rows = await this.rows.listNewest(this.db, MAX_LISTED);
    const ids = rows.map((row) => row.notice_id);
    const signed = await this.statementRows.accepted(this.db, 'death-notice', { id: ids });
    const byId = new Map(signed.map((notice) => [notice.id as string, notice]));
    const notices: DeathNoticeView[] = [];
    for (const { notice_id: id, known_at: toldAt } of rows) {
      const notice = byId.get(id);
      if (notice !== undefined) notices.push(await this.view(notice, toldAt, membership));
    }
    return { notices };
  }

  private async view(
    { id, by, body }: GuardianStatement<'death-notice'>,
    toldAt: number,
    membership: Membership,
  ): Promise<DeathNoticeView> {
    const details = await this.people.openDeathNotice(id, body);
    return {
      noticeId: id,
      ...signerOf(by, membership),
      toldAt,
      identity: details === null ? null : identityView(details, this.clock.now()),
      answeredAt: await this.questions.answeredAt(id),
      heirsToldAt: toldAt + LIMITS.deathNoticeSeconds * 1000,
    };
  }
}
