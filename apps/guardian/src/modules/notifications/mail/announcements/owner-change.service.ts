import { Injectable } from '@nestjs/common';
import { equalBytes, fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { CALLED_CHANGES } from '@wardkeep/operator';
import {
  dropsSentence,
  findReplacedPolicy,
  isAnnouncedLoosening,
  isAnnouncedReplacement,
  type ItemState,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database, type Tx } from '../../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../../platform/outbox/outbox.service.js';
import { BackupRepository, type BackupRow } from '../../../backups/storage/backup.repository.js';
import { ownerActOf } from '../../../backups/storage/item-records.js';
import { OwnerRecordService } from '../../../claims/status/owner-record.service.js';
import { FederationService } from '../../../membership/federation.service.js';
import { AgreedClockService } from '../../../peers/agreed-clock.service.js';
import { StatementRepository, type StatementRow } from '../../../statements/statement.repository.js';
import { type ChangeCall, ChangeCallsService } from '../../calls/change-calls.service.js';
import { NOTIFICATION_LIFETIME_MS } from '../../queue/payloads.js';
import { RecipientsService } from '../../queue/recipients.service.js';
import { wasCopiedAfter } from '../../queue/topic.js';
import type { OwnerChange } from '../owner-templates.js';
import { type Announcement, AnnouncementMailService } from './announcement-mail.service.js';

/** What one statement did to one item. */
interface Change extends Pick<ChangeCall, 'statementId' | 'ownerKey' | 'at'> {
  readonly rows: readonly BackupRow[];
  readonly changes: readonly OwnerChange[];
  /** The recipient whose address the statement removes, if any. */
  readonly dropped?: string | null;
  readonly isRenumbered?: boolean;
  /** Whether it moves the item to another name, which closes it to her own claim as a deletion does. */
  readonly isRenamed: boolean;
}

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
    private readonly calls: ChangeCallsService,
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
    const mails: Announcement[] = [];
    const calls: ChangeCall[] = [];
    for (const statement of await this.statements.list(this.database, { id: ids })) {
      const change = await this.#find(statement);
      if (change === null) continue;
      mails.push(...(await this.#mailsAbout(change)));
      calls.push(...(await this.#callsAbout(change)));
    }
    if (mails.length + calls.length === 0) return;
    await this.database.write(async (tx) => {
      await this.mail.queue(tx, mails);
      for (const call of calls) await this.calls.queue(tx, call);
    });
  }

  async #find(statement: StatementRow): Promise<Change | null> {
    const { backupId, notBefore: at } = ownerActOf(statement);
    const live = await this.backups.listLive(this.database, backupId);
    const rows = live.filter(({ status }) => status === 'committed');
    if (rows.every((row) => wasCopiedAfter(row, at))) return null;
    const item = (await this.owners.derive(this.database, rows, 'recovery')).get(backupId);
    if (item === undefined) return null;
    return {
      statementId: statement.id,
      ownerKey: item.record.ownerKey,
      at,
      rows,
      isRenamed: renames(statement, live),
      ...(await this.#changesBy(statement, item)),
    };
  }

  /** A wallet replaces its backup by itself, so a mere replacement asks no guardian for a call. */
  async #callsAbout({ statementId, ownerKey, at, rows, ...change }: Change): Promise<ChangeCall[]> {
    const all = [...change.changes, change.isRenamed && 'renamed', change.isRenumbered === true && 'renumbered'];
    const changes = CALLED_CHANGES.filter((each) => all.includes(each));
    if (changes.length === 0) return [];
    const policyIds = (await this.people.listPlans({ kind: 'recovery', opened_at: at }, rows)).map(
      ({ policyId }) => policyId,
    );
    const hasNumber = (await this.people.findOwnerNumbers(policyIds)).length > 0;
    return hasNumber ? [{ statementId, ownerKey, changes, at, policyIds }] : [];
  }

  /** Uses the addresses of the 30 days before the statement, because a thief would change the address first. */
  async #mailsAbout({ at, rows, changes, dropped }: Change): Promise<Announcement[]> {
    const people = await this.people.list({ kind: 'recovery', opened_at: at }, rows);
    return people
      .filter(({ place }) => place.role === 'owner')
      .flatMap(({ recipient, place: { policyId } }) =>
        changes
          .concat(recipient === dropped ? 'readdressed' : [])
          .map((change) => ({ recipient, policyId, change, at })),
      );
  }

  async #changesBy(
    statement: StatementRow,
    { record, versions }: ItemState,
  ): Promise<Pick<Change, 'changes' | 'dropped' | 'isRenumbered'>> {
    if (statement.type === 'erasure') return { changes: ['erasing'] };
    if (statement.type === 'deletion')
      return { changes: versions.some(({ deletedAt }) => deletedAt !== null) ? ['deleted'] : [] };
    const commit = record.commits.find(({ manifestId }) => manifestId === statement.manifest_id);
    const changes: OwnerChange[] = commit !== undefined && isAnnouncedReplacement(record, commit) ? ['replaced'] : [];
    const policy = record.policies.find(({ id }) => id === (commit?.policyId ?? statement.id));
    const earlier = policy && findReplacedPolicy(record, policy);
    if (policy === undefined || earlier === undefined) return { changes };
    const isDropped = commit !== undefined && dropsSentence(record, commit);
    if (isDropped || isAnnouncedLoosening(policy, earlier, await this.federation.current())) changes.push('loosened');
    const [before, after] = [await this.#findOwner(earlier.id), await this.#findOwner(policy.id)];
    const isRenumbered = (await this.#listNumbers(earlier.id)) !== (await this.#listNumbers(policy.id));
    return { changes, dropped: before === after ? null : before, isRenumbered };
  }

  async #listNumbers(policyId: string): Promise<string> {
    const numbers = await this.people.findOwnerNumbers([policyId]);
    return numbers
      .map(({ number }) => number)
      .sort()
      .join();
  }

  async #findOwner(policyId: string): Promise<string | null> {
    const address = await this.people.findOwnerAddress(policyId);
    return address === null ? null : this.people.recipientOf('owner', address.mail);
  }
}

/** @param versions - The item's, newest first. */
function renames({ type, manifest_id: manifestId }: StatementRow, versions: readonly BackupRow[]): boolean {
  const committed = versions.filter(({ committed_at: at }) => at !== null);
  const at = committed.findIndex((row) => row.manifest_id === manifestId);
  const [row, earlier] = [committed[at], committed[at + 1]];
  return (
    type === 'commit' && row !== undefined && earlier !== undefined && !equalBytes(row.lookup_tag, earlier.lookup_tag)
  );
}
