import { Inject, Injectable } from '@nestjs/common';
import type { Membership } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { SettingsRepository } from '../../../platform/settings/settings.repository.js';
import { OperatorMailService } from '../../notifications/mail/operator-mail.service.js';
import { CopyReportService } from '../../replication/copy-report.service.js';

const SETTING = 'health/copy-changes';
/** A new or restored node does not announce changes that are older. */
const NEWS_MS = 30 * 86_400_000;

/** By guardian index: the time of its last change that this node has seen. */
const Seen = z.record(z.string(), z.int());

/** Tells operators that a peer has set its rescue sheet or storage, because whoever does so gets that peer's keys. */
@Injectable()
export class PeerChangeService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly settings: SettingsRepository,
    private readonly reports: CopyReportService,
    private readonly mail: OperatorMailService,
    @Inject(LOG) private readonly log: Log,
  ) {}

  async announce({ current }: Membership): Promise<void> {
    const indexes = current.guardians.map(({ index }) => index);
    const seen = Seen.parse(JSON.parse((await this.settings.find(SETTING)) ?? '{}'));
    const changes = [...(await this.reports.list(indexes, NEWS_MS))].flatMap(([index, { changedAt }]) =>
      changedAt === null || changedAt === seen[index] ? [] : [[index, changedAt] as const],
    );
    if (changes.length === 0) return;
    const news = changes.filter(([index, at]) => index in seen || this.clock.now() - at < NEWS_MS);
    await this.db.write(async (tx) => {
      await this.settings.save(tx, SETTING, JSON.stringify({ ...seen, ...Object.fromEntries(changes) }));
      if (news.length > 0) await this.mail.notify(tx, 'peer-copies');
    });
    for (const [peer, changedAt] of news) this.log.info({ peer, changedAt }, 'peer set its rescue sheet or storage');
  }
}
