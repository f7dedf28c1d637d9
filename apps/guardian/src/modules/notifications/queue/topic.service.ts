import { Injectable } from '@nestjs/common';
import { LIMITS } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import { BackupRepository, type BackupRow } from '../../backups/storage/backup.repository.js';
import { LostVersionRepository } from '../../backups/storage/lost-version.repository.js';
import { OwnerRecordService } from '../../claims/status/owner-record.service.js';
import { WindingDownService } from '../../federation/winding-down/winding-down.service.js';
import { DeathQuestionService } from '../../inheritance/death-notices/death-question.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { MemoryRepository } from '../../membership/memory.repository.js';
import { ReadinessGuardService } from '../../peers/readiness-guard.service.js';
import { CatchUpService } from './catch-up.service.js';
import { ClaimTopicService } from './claim-topic.service.js';
import type { Notification } from './notification.repository.js';
import { isAbout, type Topic } from './topic.js';

/** No later statement makes these untrue, and they go to every owner at once. */
const LASTING_EVENTS: readonly Notification['event'][] = ['afresh', 'closing'];

/** Re-evaluates a notification at delivery time, so that a delayed message is never out of date. */
@Injectable()
export class TopicService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly claims: ClaimTopicService,
    private readonly catchUp: CatchUpService,
    private readonly deaths: DeathQuestionService,
    private readonly backups: BackupRepository,
    private readonly lost: LostVersionRepository,
    private readonly owners: OwnerRecordService,
    private readonly windingDown: WindingDownService,
    private readonly readiness: ReadinessGuardService,
    private readonly memories: MemoryRepository,
  ) {}

  /** @returns Null if the notification is obsolete. */
  find(notification: Notification): Promise<Topic | null> {
    const { event } = notification;
    if (event === 'afresh') return this.findRestartOfWaits(notification);
    if (event === 'older') return this.findOlder(notification);
    if (event === 'closing' || event === 'unheard') return this.findWindingDown(notification);
    if (event === 'left-behind') return this.findLeftBehind(notification);
    if (event === 'lost') return this.findLoss(notification);
    const isOfDeath = event === 'asked' || event === 'silent' || event === 'answered';
    return isOfDeath ? this.findDeath(notification) : this.claims.find(notification);
  }

  /** As {@link find}, for a message that is about to leave: first learns from peers what has become of its subject. */
  async findToSend(notification: Notification): Promise<Topic | null> {
    const known = await this.find(notification);
    if (known === null || LASTING_EVENTS.includes(notification.event)) return known;
    await this.catchUp.run();
    return this.find(notification);
  }

  /** A node that is catching up may lack the owner's answer, and must not tell anyone that she is silent. */
  private requireCaughtUp(): void {
    if (!this.readiness.isReady) throw new Error('this node has not caught up with the other guardians');
  }

  private async findDeath(notification: Notification): Promise<Topic | null> {
    this.requireCaughtUp();
    const asked = (await this.deaths.list({ notice_id: notification.subjectId }))
      .filter((row) => isAbout(notification, row.backup_id))
      // An owner whose mail was delayed is still asked.
      .filter(({ status }) => status === notification.event || (notification.event === 'asked' && status === 'silent'));
    const [first] = asked;
    if (first === undefined) return null;
    return {
      kind: 'death',
      since: first.since,
      backups: await this.listBackups(asked.map((row) => row.backup_id)),
      date: first.since + LIMITS.deathNoticeSeconds * 1000,
      membership: await this.federation.current(),
    };
  }

  private async findRestartOfWaits({ backupIds }: Notification): Promise<Topic | null> {
    const { notice } = await this.memories.get();
    if (notice === null) return null;
    const [backups, membership] = [await this.listBackups(backupIds), await this.federation.current()];
    return { kind: 'restore', since: notice.at, backups, date: notice.knownUntil, membership };
  }

  /** Obsolete once the owner has renewed or deleted the backup, and old news from a guardian that joined afterwards. */
  private async findOlder({ backupIds }: Notification): Promise<Topic | null> {
    const [row] = await this.listBackups(backupIds);
    if (row?.delete_at !== null) return null;
    const { versions } = await this.owners.getItem(this.database, row, 'recovery');
    const since = versions.find(({ manifestId }) => manifestId === row.manifest_id)?.fallback?.since;
    if (since === undefined || since < row.staged_at) return null;
    return {
      kind: 'restore',
      since,
      backups: [row],
      date: row.committed_at,
      membership: await this.federation.current(),
    };
  }

  private async findWindingDown({ event, backupIds }: Notification): Promise<Topic | null> {
    const membership = await this.federation.current();
    const since = await this.windingDown.findStart(membership);
    if (since === null) return null;
    if (event === 'unheard') this.requireCaughtUp();
    const signs = await this.owners.listSignsOfLife(this.database, event === 'unheard' ? backupIds : []);
    if ([...signs.values()].flat().some((at) => at > since)) return null;
    const date = since + LIMITS.windingDownSilenceSeconds * 1000;
    return { kind: 'winding-down', since, backups: await this.listBackups(backupIds), date, membership };
  }

  /** Obsolete once the owner has enrolled a newer version or deleted the backup. */
  private async findLeftBehind({ backupIds }: Notification): Promise<Topic | null> {
    const backups: BackupRow[] = [];
    for (const id of backupIds) {
      const versions = await this.backups.listVersions(this.database, id);
      const newest = versions.find(({ status }) => status === 'committed' || status === 'quarantined');
      const row = newest === undefined ? null : await this.backups.find(this.database, newest.manifest_id);
      if (row?.status === 'quarantined' && row.delete_at === null) backups.push(row);
    }
    if (backups.length === 0) return null;
    return {
      kind: 'reshare',
      since: this.clock.now(),
      backups,
      date: null,
      membership: await this.federation.current(),
    };
  }

  /** Obsolete once enough guardians hold the version again, or the owner has renewed or deleted the backup. */
  private async findLoss({ backupIds }: Notification): Promise<Topic | null> {
    const backups: BackupRow[] = [];
    for (const row of await this.listBackups(backupIds))
      if (row.delete_at === null && (await this.lost.has(this.database, row.manifest_id))) backups.push(row);
    if (backups.length === 0) return null;
    return { kind: 'loss', since: this.clock.now(), backups, date: null, membership: await this.federation.current() };
  }

  private async listBackups(ids: readonly string[]): Promise<readonly BackupRow[]> {
    const found = await Promise.all(ids.map((id) => this.backups.findNewestCommitted(this.database, id)));
    return found.filter((row) => row !== null);
  }
}
