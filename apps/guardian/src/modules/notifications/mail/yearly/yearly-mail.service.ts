import { Injectable } from '@nestjs/common';
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { isLockedByName, isReached } from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../../platform/clock/clock.js';
import { Database } from '../../../../platform/database/index.js';
import { type Delivery, OutboxService } from '../../../../platform/outbox/outbox.service.js';
import { SettingsRepository } from '../../../../platform/settings/settings.repository.js';
import { BackupRepository, type BackupRow } from '../../../backups/storage/backup.repository.js';
import { findBody, findHeader } from '../../../backups/storage/stored-backup.js';
import { ClaimExpiryWorker } from '../../../claims/retention/claim-expiry.worker.js';
import { WindingDownService } from '../../../federation/winding-down/winding-down.service.js';
import { FederationService } from '../../../membership/federation.service.js';
import { AgreedClockService } from '../../../peers/agreed-clock.service.js';
import { ReadinessGuardService } from '../../../peers/readiness-guard.service.js';
import { StatementRepository } from '../../../statements/statement.repository.js';
import { NotificationRepository } from '../../queue/notification.repository.js';
import { RecipientsService } from '../../queue/recipients.service.js';
import { MailQueueService } from '../mail-queue.service.js';
import { MailSenderService } from '../mail-sender.service.js';
import { renderYearly } from '../owner-templates.js';
import { type SingleMail, SingleMailService } from '../single/single-mail.service.js';
import { offPageOf, unsubscribeHeaders } from './unsubscribe-headers.js';
import { YearlyOffService } from './yearly-off.service.js';

const YEAR_MS = 365 * 86_400_000;
/** Owners are searched this often, so the mail comes four weeks before their silence would double the heirs' wait. */
const ROUND_MS = 7 * 86_400_000;
/** Owners per sweep. */
const BATCH = 100;
const SUBJECT = 'yearly';

/** `after` is the last owner key searched, or null once the round is complete. */
const Round = z.object({ startedAt: z.number(), after: z.string().nullable() });
const Message = z.object({ manifestId: z.string(), hasWaited: z.boolean() });

const yearlyMail = (to: string): SingleMail => ({ subjectId: SUBJECT, to, topics: [''] });

/** Asks each address once a year to check in and rehearse, whatever the number of its items. One guardian sends the mail. */
@Injectable()
export class YearlyMailService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly outbox: OutboxService,
    private readonly settings: SettingsRepository,
    private readonly federation: FederationService,
    private readonly readiness: ReadinessGuardService,
    private readonly windingDown: WindingDownService,
    private readonly backups: BackupRepository,
    private readonly statements: StatementRepository,
    private readonly people: RecipientsService,
    private readonly sender: MailSenderService,
    private readonly notifications: NotificationRepository,
    private readonly single: SingleMailService,
    private readonly off: YearlyOffService,
    private readonly queues: MailQueueService,
    agreedClock: AgreedClockService,
    expiry: ClaimExpiryWorker,
  ) {
    expiry.onSweep(() => this.#searchNext());
    agreedClock.register('yearly-check', (delivery) => this.#check(delivery));
    agreedClock.register('yearly-mail', (delivery) => this.#deliver(delivery), { lane: 'bulk-mail' });
  }

  async #searchNext(): Promise<void> {
    if (!this.readiness.isReady || !(await this.queues.hasServer())) return;
    const now = this.clock.now();
    const { startedAt, after } = await this.#findRound(now);
    if (after === null || (await this.windingDown.findStart(await this.federation.current())) !== null) return;
    const owners = await this.backups.listOwners(this.database, after, BATCH);
    const rows: BackupRow[] = [];
    for (const owner of owners) rows.push(...(await this.backups.listOwned(this.database, owner)));
    const ids: string[] = [];
    for (const row of rows) if (await this.#isYearOld(row)) ids.push(row.manifest_id);
    const check = { kind: 'yearly-check', destination: SUBJECT, payload: utf8(JSON.stringify(ids)) };
    await this.database.write(async (tx) => {
      if (after === '') await this.notifications.dropBefore(tx, SUBJECT, now - YEAR_MS);
      if (ids.length > 0) await this.outbox.enqueue(tx, { ...check, expiresAt: now + ROUND_MS });
      await this.settings.save(tx, 'yearly-mail', JSON.stringify({ startedAt, after: owners[BATCH - 1] ?? null }));
    });
  }

  async #findRound(now: number): Promise<z.infer<typeof Round>> {
    const text = await this.settings.find('yearly-mail');
    const round = text === null ? null : Round.parse(JSON.parse(text));
    const isRunning = round !== null && (round.after !== null || Math.abs(now - round.startedAt) < ROUND_MS);
    return isRunning ? round : { startedAt: now, after: '' };
  }

  async #check({ payload }: Delivery): Promise<void> {
    for (const manifestId of z.array(z.string()).parse(JSON.parse(fromUtf8(payload)))) {
      const due = await this.#findDue(manifestId);
      if (due !== null) await this.#queue(manifestId, due.mail, 0);
    }
  }

  /** The address of a version's owner, unless this node already knows that it needs no mail. */
  async #findDue(manifestId: string) {
    const row = await this.backups.find(this.database, manifestId);
    if (row === null || !(await this.#isYearOld(row))) return null;
    const address = await this.people.findOwnerAddress(row.policy_id);
    if (address === null || this.#isRecent(await this.single.findSentAt(yearlyMail(address.mail)))) return null;
    return (await this.off.isOff(address.mail))
      ? null
      : { ...address, policyId: row.policy_id, ownerKey: row.owner_key };
  }

  /** A renewal is a check-in and a rehearsal in one, so the year runs from the newest version that she saved herself. */
  async #isYearOld(row: BackupRow): Promise<boolean> {
    const yearAgo = this.clock.now() - YEAR_MS;
    if (!isCurrent(row)) return false;
    if (isReached(row.committed_at, yearAgo)) return true;
    if (row.backup_version === 1 || hasWords(row)) return false;
    const commits = await this.statements.list(this.database, { backup_id: row.backup_id }, 'commit');
    const attended = commits.findLast(({ text }) => {
      const body = findBody(text);
      return body?.type !== 'commit' || body.isUnattended !== true;
    });
    return isReached((attended ?? commits[0])?.received_at ?? null, yearAgo);
  }

  #isRecent(sentAt: number | null): boolean {
    return sentAt !== null && this.clock.now() - sentAt < YEAR_MS;
  }

  #queue(manifestId: string, to: string, waitMs: number): Promise<void> {
    const [destination, hasWaited] = [this.people.recipientOf('owner', to), waitMs > 0];
    const message = {
      kind: 'yearly-mail',
      destination,
      dedupeKey: `yearly-mail/${destination}/${String(hasWaited)}`,
      payload: utf8(JSON.stringify({ manifestId, hasWaited })),
      notBefore: this.clock.now() + waitMs,
      expiresAt: this.clock.now() + ROUND_MS,
    };
    return this.database.write((tx) => this.outbox.enqueue(tx, message));
  }

  async #deliver({ payload, signal }: Delivery): Promise<void> {
    const { manifestId, hasWaited } = Message.parse(JSON.parse(fromUtf8(payload)));
    const due = await this.#findDue(manifestId);
    if (due === null || (await this.off.collect(due.mail, signal))) return;
    const { mail: to, language, policyId, ownerKey } = due;
    const saveSent = (at: number) => this.database.write((tx) => this.single.saveSent(tx, yearlyMail(to), at));
    const { sentAt, waitMs } = await this.single.collect(yearlyMail(to), signal);
    if (sentAt !== null && this.#isRecent(sentAt)) return saveSent(sentAt);
    if (waitMs > 0 && !hasWaited) return this.#queue(manifestId, to, waitMs);
    const sender = await this.sender.get();
    const [{ ownUrl }, token] = [sender.links, this.off.tokenOf(policyId)];
    const owned = (await this.backups.listOwned(this.database, ownerKey)).filter(isCurrent);
    const written = renderYearly({
      ...sender,
      language,
      isWordless: !owned.some(hasWords),
      offLink: offPageOf(ownUrl, token),
    });
    const [headers, hidden] = [unsubscribeHeaders(ownUrl, token), { [to]: '[recipient]', [token]: '[link]' }];
    // A mailbox that does not exist is tried again next year, not next week.
    await this.queues.send('notices', { to, ...written, headers, hidden }, signal);
    await saveSent(this.clock.now());
  }
}

const isCurrent = (row: BackupRow): boolean => row.status === 'committed' && row.delete_at === null;

const hasWords = (row: BackupRow): boolean => !isLockedByName(findHeader(row) ?? { paths: {} });
