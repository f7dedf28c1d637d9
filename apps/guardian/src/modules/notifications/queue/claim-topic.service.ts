import { Injectable } from '@nestjs/common';
import { compareTimes, earliest, isDoubted, isWillAtStake, itemStatusOf, latest } from '@wardkeep/protocol/internal';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import { ownerActOf } from '../../backups/storage/item-records.js';
import { findClaimStop } from '../../claims/pause/claim-stop.js';
import { type ClaimSnapshot, type ItemSnapshot, itemsOf, isOnlyDisputed } from '../../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { AgreedClockService } from '../../peers/agreed-clock.service.js';
import { StatementRepository, type StatementRow } from '../../statements/statement.repository.js';
import { dueNotificationsOf, findPendingOverride } from './notification-queue.service.js';
import type { Notification } from './notification.repository.js';
import { isAbout, type Topic } from './topic.js';

/** Finds the current facts behind a notification about a claim. */
@Injectable()
export class ClaimTopicService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly claims: ClaimStatusService,
    private readonly statements: StatementRepository,
    private readonly agreedClock: AgreedClockService,
  ) {}

  /** @returns The topic for those of its items of which the notification is still true; null if there are none. */
  async find(notification: Notification): Promise<Topic | null> {
    const snapshot = await this.claims.get(this.database, notification.subjectId);
    const { claim, membership } = snapshot;
    const { event } = notification;
    const now = this.clock.now();
    const due = dueNotificationsOf(snapshot, now).filter(
      (each) => each.event === event && each.reminder?.number === notification.reminder?.number,
    );
    if (!due.some(({ backupId }) => backupId === null || notification.backupIds.includes(backupId))) {
      // A wrong clock must not make a warning obsolete.
      await this.agreedClock.require();
      return null;
    }
    const isDue = (id: string) => due.some(({ backupId }) => backupId === null || backupId === id);
    const isCovered = (id: string) => isDue(id) && isAbout(notification, id);
    const all = itemsOf(snapshot);
    const items = all.filter(({ backupId }) => isCovered(backupId));
    const others = all.filter(({ backupId }) => !isDue(backupId));
    const wills = snapshot.wills.filter((will) => isWillAtStake(will) && isDue(will.backupId));
    const alike = event === 'overruled' ? all.filter(({ backupId }) => isDue(backupId)) : wills;
    const dueAt = (item: ItemSnapshot) => (event === 'overruled' ? overrideDateOf(item, snapshot, now) : dateOf(item));
    // An override that leaves her veto standing must not be announced as the end of that veto.
    const isStoppedByVeto = (item: ItemSnapshot) =>
      item.state.status === 'vetoed' &&
      !isOnlyDisputed(snapshot, item) &&
      (event !== 'overruled' || item.overriddenAt !== null);
    return {
      kind: claim.kind,
      claim,
      membership,
      since: claim.opened_at,
      backups: (await this.listWarned(snapshot)).filter((row) => isCovered(row.backup_id)),
      derived: [...snapshot.backups, ...snapshot.wills],
      date: earliest(...items.map(dueAt)),
      finishedAt: await this.#findFinish(notification, snapshot, items),
      items: {
        isVetoed: items.some(isStoppedByVeto),
        isDisputed: items.some((item) => item.isDisputed && itemStatusOf(snapshot, item, now) === 'vetoed'),
        isPausable: event !== 'released' || (await findClaimStop(this.claims, snapshot, now)) === null,
        overridden: all
          .filter(({ record, row }) => isDoubted(record, { by: row.owner_key, notBefore: now }))
          .map(({ row }) => row),
        wills: wills.map(({ backupId }) => backupId),
        earlier: alike.filter((item) => precedes(item, items, dueAt)).map(({ backupId }) => backupId),
        threatened: others.filter((item) => isThreatened(item, snapshot, now)).map(({ row }) => row),
        released: others.filter(({ state }) => state.status === 'released').map(({ row }) => row),
        dated: all
          .filter((item) => !isCovered(item.backupId) && isUnderWay(item, snapshot, now))
          .map((item) => ({ row: item.row, date: dateOf(item) })),
      },
    };
  }

  /** A snapshot lacks damaged versions, and those under names that guardians have not confirmed. */
  async listWarned(snapshot: ClaimSnapshot): Promise<BackupRow[]> {
    const isWhole = snapshot.claim.kind === 'recovery' && snapshot.damaged.length === 0;
    const named = isWhole ? snapshot.backups : await this.claims.listNamed(snapshot);
    return [
      ...new Map([...named, ...snapshot.wills.filter(isWillAtStake)].map(({ row }) => [row.backup_id, row])).values(),
    ];
  }

  /** The time of a release or an end. It comes from the statements, because this node may have learnt of them much later. */
  async #findFinish({ event }: Notification, snapshot: ClaimSnapshot, items: readonly ItemSnapshot[]) {
    if (event !== 'released' && event !== 'ended') return undefined;
    const { claim, state } = snapshot;
    const now = this.clock.now();
    const lastOf = async (...types: ('release' | 'will-owner-key' | 'withdraw' | 'vote' | 'veto')[]) =>
      latest(...(await this.statements.list(this.database, { claim_id: claim.claim_id }, types)).map(acceptedAt));
    // The last one counts, so that a single backdated release cannot pass the others off as old news.
    if (event === 'released') return (await lastOf('release', 'will-owner-key')) ?? now;
    if (state.isWithdrawn) return (await lastOf('withdraw')) ?? now;
    if (state.status === 'rejected') return (await lastOf('vote')) ?? now;
    const vetoedAt = items.every((item) => item.state.status === 'vetoed') ? await lastOf('veto') : null;
    return earliest(now, vetoedAt, latest(...items.map((item) => item.state.heirs?.expiresAt)), state.expiresAt);
  }
}

const acceptedAt = (row: StatementRow): number => ownerActOf(row).notBefore;

const dateOf = ({ state }: ItemSnapshot): number | null =>
  state.heirs?.waiting?.untilIfTold ?? state.heldSince ?? state.releasableAt;

const overrideDateOf = (item: ItemSnapshot, snapshot: ClaimSnapshot, now: number): number | null =>
  findPendingOverride(item, snapshot, now)?.effectiveAt ?? item.overriddenAt;

/** Whether a warning about one item is also true of these others: one device holds them all, and none is due before it. */
const precedes = (first: ItemSnapshot, items: readonly ItemSnapshot[], dueAt: typeof dateOf): boolean =>
  items.every(
    (item) =>
      item !== first && item.row.owner_key === first.row.owner_key && compareTimes(dueAt(first), dueAt(item)) <= 0,
  );

const isUnderWay = (item: ItemSnapshot, snapshot: ClaimSnapshot, now: number): boolean =>
  ['waiting', 'releasable'].includes(itemStatusOf(snapshot, item, now));

const isThreatened = (item: ItemSnapshot, snapshot: ClaimSnapshot, now: number): boolean =>
  isUnderWay(item, snapshot, now) || (item.overriddenAt !== null && itemStatusOf(snapshot, item, now) === 'vetoed');
