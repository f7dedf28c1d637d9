// Notes what there is to tell, in the write unit that makes it true.
import { Injectable } from '@nestjs/common';
import { utf8 } from '@wardkeep/crypto';
import { dueNotices, isFinalClaimStatus, type Notice, reminderTurn } from '@wardkeep/protocol';
import { Clock } from '../../../platform/clock/clock.js';
import type { Tx } from '../../../platform/database/database.js';
import { Outbox } from '../../../platform/outbox/outbox.js';
import { FederationService } from '../../federation-core/federation.service.js';
import { NoticeRepository, type News } from './notice.repository.js';
import type { ClaimStanding } from './standing.service.js';

/** Longer than a mail server is ever down; what is overtaken is not sent even so, milliseconds. */
const LIFE_MS = 60 * 86_400_000;

/**
 * What is true of a claim now, and for others to know.
 *
 * @param standing - As it was judged just now.
 */
export function noticesOf({ claim, facts, state, backups }: ClaimStanding, now: number): readonly Notice[] {
  // Until the sealed names were compared with the signed ones, they may be anybody's.
  if (claim.practice === 1 || claim.identity_status !== 'matches') return [];
  // Whom it was told is forgotten, so it would be told again.
  if (claim.erased_at !== null) return [];
  return dueNotices({
    kind: claim.kind,
    status: isFinalClaimStatus(claim.status) ? claim.status : state.status,
    isHeard: facts.votes.some(({ vote }) => vote.decision === 'approve'),
    admittedAt: facts.admittedAt,
    approvedAt: state.approvedAt,
    backups: backups.map(({ row, state: own, overriddenAt }) => ({
      backupId: row.backup_id,
      state: own,
      overriddenAt,
    })),
    now,
  });
}

/** Puts into the outbox what people are to hear. Whom, is found out later: a claimant who waits for an answer must not learn from its time. */
@Injectable()
export class ClaimNews {
  constructor(
    private readonly clock: Clock,
    private readonly outbox: Outbox,
    private readonly federation: FederationService,
    private readonly notices: NoticeRepository,
  ) {}

  /**
   * Notes each event of a claim once, however often it is judged.
   *
   * @param tx - The unit that has judged the claim.
   */
  async note(tx: Tx, standing: ClaimStanding): Promise<void> {
    const { claim_id: subjectId } = standing.claim;
    const { current } = standing.membership;
    const own = this.federation.findSelf(current)?.index;
    const due = noticesOf(standing, this.clock.now()).filter(
      ({ reminder }) => reminder === null || reminderTurn(subjectId, reminder, current) === own,
    );
    if (due.length === 0) return;
    const known = await this.notices.listEvents(tx, subjectId);
    const news = new Map<string, News>();
    for (const { event, backupId: about, reminder } of due) {
      const backupId = about ?? '';
      const since = reminder?.dueAt ?? 0;
      if (known.some((row) => row.event === event && row.backup_id === backupId && row.created_at >= since)) continue;
      const key = `${event}/${String(reminder?.number)}`;
      const backupIds = new Set([...(news.get(key)?.backupIds ?? []), backupId]);
      news.set(key, { subjectId, event, backupIds: [...backupIds], reminder });
    }
    for (const each of news.values()) await this.tell(tx, each);
  }

  /** Has people told of something, unless it was noted before. */
  async tell(tx: Tx, news: News): Promise<void> {
    if (await this.notices.insert(tx, news, '', this.clock.now())) await this.enqueue(tx, news);
  }

  /** Queues news for every recipient who has not had it. */
  async enqueue(tx: Tx, news: News): Promise<void> {
    const now = this.clock.now();
    const key = [news.subjectId, news.event, ...news.backupIds].join('/');
    const payload = utf8(JSON.stringify(news));
    const message = { kind: 'news', destination: news.subjectId, dedupeKey: `news/${key}`, payload };
    await this.outbox.enqueue(tx, { ...message, expiresAt: now + LIFE_MS });
  }
}
