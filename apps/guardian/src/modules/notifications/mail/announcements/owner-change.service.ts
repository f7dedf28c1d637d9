import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  findReplacedPolicy,
  isAnnouncedLoosening,
  isAnnouncedReplacement,
  type ItemState,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../../platform/outbox/outbox.service.js';
import { BackupRepository } from '../../../backups/storage/backup.repository.js';
import { ownerActOf } from '../../../backups/storage/item-records.js';
import { OwnerRecordService } from '../../../claims/status/owner-record.service.js';
import { FederationService } from '../../../membership/federation.service.js';
import { AgreedClockService } from '../../../peers/agreed-clock.service.js';
import { StatementRepository, type StatementRow } from '../../../statements/statement.repository.js';
import { NOTIFICATION_LIFETIME_MS } from '../../queue/payloads.js';
import { RecipientsService } from '../../queue/recipients.service.js';
import { wasCopiedAfter } from '../../queue/topic.js';
import type { OwnerChange } from '../owner-templates.js';
import { type Announcement, AnnouncementMailService } from './announcement-mail.service.js';

/** Works out what an owner key's statements have changed, and who must hear of it (promise 6). */
@Injectable()
export class OwnerChangeService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly federation: FederationService,
    private readonly statements: StatementRepository,
    private readonly backups: BackupRepository,
    private readonly owners: OwnerRecordService,
    private readonly people: RecipientsService,
    private readonly mail: AnnouncementMailService,
    agreedClock: AgreedClockService,
  ) {
    agreedClock.register('owner-changes', (delivery) => this.#announce(delivery));
  }

  /** One message per key, so that her items share a mail and a damaged record holds up no other owner. */
  queue(tx: Tx, ownerKey: string, statementIds: readonly string[]): Promise<void> {
    const [payload, expiresAt] = [utf8(JSON.stringify(statementIds)), this.clock.now() + NOTIFICATION_LIFETIME_MS];
    return this.outbox.enqueue(tx, { kind: 'owner-changes', destination: ownerKey, payload, expiresAt });
  }

  async #announce({ payload }: Delivery): Promise<void> {
    const ids = z.array(z.string()).parse(JSON.parse(fromUtf8(payload)));
    const found: Announcement[] = [];
    for (const statement of await this.statements.list(this.database, { id: ids }))
      found.push(...(await this.#list(statement)));
    if (found.length > 0) await this.database.write((tx) => this.mail.queue(tx, found));
  }

  /** Uses the addresses of the 30 days before the statement, because a thief would change the address first. */
  async #list(statement: StatementRow): Promise<Announcement[]> {
    const { backupId, notBefore: at } = ownerActOf(statement);
    const rows = (await this.backups.listLive(this.database, backupId)).filter(({ status }) => status === 'committed');
    if (rows.every((row) => wasCopiedAfter(row, at))) return [];
    const item = (await this.owners.derive(this.database, rows, 'recovery')).get(backupId);
    if (item === undefined) return [];
    const { changes, dropped } = await this.#changesBy(statement, item);
    const people = await this.people.list({ kind: 'recovery', opened_at: at }, rows);
    return people
      .filter(({ place }) => place.role === 'owner')
      .flatMap(({ recipient, place: { policyId } }) =>
        changes
          .concat(recipient === dropped ? 'readdressed' : [])
          .map((change) => ({ recipient, policyId, change, at })),
      );
  }

  /** @returns The changes, and the recipient whose address the statement removes, if any. */
  async #changesBy(
    statement: StatementRow,
    { record, versions }: ItemState,
  ): Promise<{ changes: OwnerChange[]; dropped?: string | null }> {
    if (statement.type === 'erasure') return { changes: ['erasing'] };
    if (statement.type === 'deletion')
      return { changes: versions.some(({ deletedAt }) => deletedAt !== null) ? ['deleted'] : [] };
    const commit = record.commits.find(({ manifestId }) => manifestId === statement.manifest_id);
    const changes: OwnerChange[] = commit !== undefined && isAnnouncedReplacement(record, commit) ? ['replaced'] : [];
    const policy = record.policies.find(({ id }) => id === (commit?.policyId ?? statement.id));
    const earlier = policy && findReplacedPolicy(record, policy);
    if (policy === undefined || earlier === undefined) return { changes };
    if (isAnnouncedLoosening(policy, earlier, await this.federation.current())) changes.push('loosened');
    const [before, after] = [await this.#findOwner(earlier.id), await this.#findOwner(policy.id)];
    return { changes, dropped: before === after ? null : before };
  }

  async #findOwner(policyId: string): Promise<string | null> {
    const address = await this.people.findOwnerAddress(policyId);
    return address === null ? null : this.people.recipientOf('owner', address.mail);
  }
}
