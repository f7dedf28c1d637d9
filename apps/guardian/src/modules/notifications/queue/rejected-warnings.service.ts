import { Injectable } from '@nestjs/common';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { ClaimRow } from '../../claims/claim.repository.js';
import type { ClaimSnapshot } from '../../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { dueNotificationsOf } from './notification-queue.service.js';
import { type NotificationEvent, NotificationRepository } from './notification.repository.js';
import { PUSH_PREFIX } from './payloads.js';
import { RecipientsService } from './recipients.service.js';
import { ClaimTopicService } from './claim-topic.service.js';

/** While one of these describes a claim, its owner can still object. */
const WARNINGS: readonly NotificationEvent[] = ['opened', 'certified', 'overruled'];

/**
 * Finds owners whom this node could not warn of a claim. Death notices are left out, because operators must not learn whether a
 * person reported dead has a backup.
 */
@Injectable()
export class RejectedWarningsService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly notifications: NotificationRepository,
    private readonly claims: ClaimStatusService,
    private readonly topics: ClaimTopicService,
    private readonly people: RecipientsService,
  ) {}

  /** The claims on a backup for which the last result of each of the owner's channels is a permanent rejection. */
  async listClaims(): Promise<ClaimRow[]> {
    const found: ClaimRow[] = [];
    for (const claimId of await this.notifications.listRejectedClaims(this.database, this.clock.now())) {
      const snapshot = await this.claims.get(this.database, claimId);
      if (await this.#hasUnwarnedOwner(snapshot)) found.push(snapshot.claim);
    }
    return found;
  }

  async #hasUnwarnedOwner(snapshot: ClaimSnapshot): Promise<boolean> {
    const due = dueNotificationsOf(snapshot, this.clock.now()).filter(({ event }) => WARNINGS.includes(event));
    const backups = (await this.topics.listWarned(snapshot)).filter((row) =>
      due.some(({ backupId }) => backupId === null || backupId === row.backup_id),
    );
    const people = await this.people.list(snapshot.claim, backups, [...snapshot.backups, ...snapshot.wills]);
    const owners = new Set(people.flatMap(({ place, recipient }) => (place.role === 'owner' ? recipient : [])));
    const results = (await this.notifications.listResults(this.database, snapshot.claim.claim_id)).filter(
      ({ recipient }) => owners.has(recipient) || recipient.startsWith(PUSH_PREFIX),
    );
    return backups.some(({ backup_id: backupId }) => {
      const last = new Map(results.filter((row) => row.backup_id === backupId).map((row) => [row.recipient, row]));
      return last.size > 0 && [...last.values()].every((row) => row.sent_at === null);
    });
  }
}
