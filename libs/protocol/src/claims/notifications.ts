/** Decides which notifications about a claim are due to owners, executors and informed people. */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import { LIMITS } from '../limits.js';
import type { SealedConfig } from '../membership/config.js';
import type { BackupState } from '../decision/status/backup-state.js';
import { claimRules, type ClaimKind } from '../decision/votes/claim-rules.js';
import type { ClaimStatus } from '../decision/status/claim-state.js';

/** Notification events of a claim, in order. */
export const CLAIM_NOTIFICATION_EVENTS = [
  /** A guardian has admitted an inheritance claim, or approved a recovery claim. */
  'opened',
  /** The claim has its certificate for a backup, and the waiting time has started, or started again. */
  'certified',
  /** One week of the waiting time remains. */
  'soon',
  /** The waiting time is over, and the claimant can recover the backup. */
  'ready',
  /** The backup was released to the claimant. */
  'released',
  /** The claim was rejected, withdrawn or vetoed, or has expired. */
  'ended',
  /** The guardians have overridden the owner's key, and with it any veto. */
  'overruled',
] as const;
export type ClaimNotificationEvent = (typeof CLAIM_NOTIFICATION_EVENTS)[number];

/** A repeat of a notification, sent by one guardian only. */
export interface Reminder {
  /** Starts at 1. */
  readonly number: number;
  /** Milliseconds since 1970. */
  readonly dueAt: number;
}

export interface ClaimNotification {
  readonly event: ClaimNotificationEvent;
  /** Null if it concerns every backup under the claim. */
  readonly backupId: string | null;
  /** Null for the first notification, which every guardian queues. */
  readonly reminder: Reminder | null;
}

interface BackupFacts {
  readonly backupId: string;
  readonly state: BackupState;
  /** Time at which an override of its owner key takes effect; null without one. */
  readonly overriddenAt: number | null;
  /** Whether the claim has ended for this backup, although it may have opened another. */
  readonly hasEnded?: boolean;
  /** Whether q guardians have signed an override under this claim, and its delay is running. */
  readonly hasPendingOverride?: boolean;
  /** For a will: `backup` if the claimant has opened and taken over a backup of the same owner. */
  readonly link?: string | null;
  /** Whether only a disputed change stops the heirs. Nobody has ended their claim, so the owner is still warned of it. */
  readonly isDisputed?: boolean;
  /** Present if guardians must match it to the claim. */
  readonly byName?: { readonly isMatched: boolean } | null;
  /** Equal for the items of one owner. */
  readonly ownerId?: string;
}

/** Input to {@link dueClaimNotifications}. Times are milliseconds since 1970. */
interface NotificationFacts {
  readonly kind: ClaimKind;
  readonly status: ClaimStatus;
  /** Whether any guardian has approved the claim, even if it withdrew the approval. */
  readonly isHeard: boolean;
  /** Time of the first admission or approval; null if there is none. */
  readonly admittedAt: number | null;
  /** Time at which the quorum certificate was first known; null without one. */
  readonly approvedAt: number | null;
  readonly backups: readonly BackupFacts[];
  readonly now: number;
}

const ENDS: readonly ClaimStatus[] = ['rejected', 'withdrawn', 'expired'];
const WEEK = LIMITS.reminderSeconds * 1000;

/**
 * Returns the notifications that describe a claim's current state; outdated ones are omitted.
 *
 * Anyone can open claims, so nothing is due until a guardian has met the claimant: at admission for an inheritance
 * claim, and at the first approval for a recovery.
 */
export function dueClaimNotifications(facts: NotificationFacts): readonly ClaimNotification[] {
  const { kind, status, isHeard, admittedAt, backups } = facts;
  if (!(claimRules(kind).isForHeirs ? admittedAt !== null : isHeard)) return [];
  if (ENDS.includes(status)) return eventsOfEnd(backups);
  const own = backups.flatMap((backup) =>
    withOverride(eventsOf(backup, facts), backup).map((event) => ({ ...event, backupId: backup.backupId })),
  );
  const isOvertaken = own.length > 0 || (status !== 'open' && status !== 'approved');
  if (!isOvertaken) return [{ ...once('opened'), backupId: null }];
  // Guardians can still match a backup while the claim goes ahead for a namesake's, so its owner must hear of the claim.
  const unmatched = backups
    .filter(({ backupId, byName }) => byName?.isMatched === false && own.every((each) => each.backupId !== backupId))
    .map(({ backupId }) => ({ ...once('opened'), backupId }));
  return [...withoutFalseEnds(own, backups), ...unmatched];
}

/** An override outlasts a withdrawn claim, so its owner is not told that she need do nothing (promise 10). */
function eventsOfEnd(backups: readonly BackupFacts[]): ClaimNotification[] {
  const overridden = backups.filter(({ hasPendingOverride }) => hasPendingOverride === true);
  if (overridden.length === 0) return [{ ...once('ended'), backupId: null }];
  return overridden.map(({ backupId }) => ({ ...once('overruled'), backupId }));
}

/** `ended` tells an owner that she need do nothing, so it must hold for all her items. Her veto is confirmed even after a release. */
function withoutFalseEnds(due: readonly ClaimNotification[], backups: readonly BackupFacts[]): ClaimNotification[] {
  const ended = new Set(due.filter(({ event }) => event === 'ended').map(({ backupId }) => backupId));
  const others = backups.filter(({ backupId, ownerId }) => ownerId !== undefined && !ended.has(backupId));
  const isFalse = ({ backupId, ownerId, state }: BackupFacts): boolean =>
    ended.has(backupId) &&
    others.some(
      (other) => other.ownerId === ownerId && (other.state.status !== 'released' || state.status !== 'vetoed'),
    );
  const withheld = new Set<string | null>(backups.filter(isFalse).map(({ backupId }) => backupId));
  return due.filter(({ backupId }) => !withheld.has(backupId));
}

type EventOfBackup = Omit<ClaimNotification, 'backupId'>;
const once = (event: ClaimNotificationEvent): EventOfBackup => ({ event, reminder: null });

/** An owner must hear of an override even if she has not vetoed, because it takes her veto away. */
function withOverride(events: readonly EventOfBackup[], { hasPendingOverride, hasEnded }: BackupFacts) {
  if (hasPendingOverride !== true || hasEnded === true) return events;
  return [...events.filter(({ event }) => event !== 'ended' && event !== 'overruled'), once('overruled')];
}

function eventsOf(
  { state, overriddenAt, hasEnded, link, isDisputed }: BackupFacts,
  { approvedAt, now }: NotificationFacts,
): EventOfBackup[] {
  if (state.status === 'released') return [once('released')];
  if (hasEnded === true) return [once('ended')];
  if (isDisputed === true) return [once('opened')];
  // An owner who vetoed and is alive must learn that the veto is being overridden.
  if (state.status === 'vetoed') return [once(overriddenAt === null ? 'ended' : 'overruled')];
  const since = waitStart(state, approvedAt);
  const { releasableAt } = state;
  if (state.certificate === null || since === null || releasableAt === null) return [];
  if (state.heirs?.refusal?.code === 'CLAIM_EXPIRED') return [once('ended')];
  if (state.heldSince !== undefined) return [once('certified')];
  // She has heard of this recovery from every guardian twice, and of its release. It is nearly always her own.
  if (link === 'backup' && now < releasableAt) return [once('certified')];
  return eventsOfWait(since, releasableAt, now);
}

function eventsOfWait(since: number, releasableAt: number, now: number): EventOfBackup[] {
  const lastWeek = releasableAt - LIMITS.lastNoticeSeconds * 1000;
  if (now < releasableAt && now >= lastWeek && lastWeek > since) return [once('certified'), once('soon')];
  const reminder = now < releasableAt ? whileWaiting(now, since) : toFinish(now, releasableAt);
  const event = now < releasableAt ? 'certified' : 'ready';
  return [once('certified'), ...(reminder === null ? [] : [{ event, reminder } as const])];
}

const waitStart = ({ waitingSince, heirs }: BackupState, approvedAt: number | null): number | null =>
  waitingSince ?? (heirs === undefined ? approvedAt : heirs.certifiedAt);

/**
 * Returns the start of a running wait if a warning of its end was sent before that, and so named a date that no longer
 * holds. Otherwise null. Times are milliseconds since 1970.
 */
export function findRestart({ status, waitingSince = 0 }: BackupState, warnedAt: number, now: number): number | null {
  return status === 'waiting' && warnedAt < waitingSince && waitingSince <= now ? waitingSince : null;
}

/** Weekly. */
function whileWaiting(now: number, since: number): Reminder | null {
  const number = Math.floor((now - since) / WEEK);
  return number < 1 ? null : { number, dueAt: since + number * WEEK };
}

/** After three days, after a week, and then weekly. */
function toFinish(now: number, readyAt: number): Reminder | null {
  const weeks = Math.floor((now - readyAt) / WEEK);
  const dueAt = readyAt + (weeks === 0 ? LIMITS.firstReminderSeconds * 1000 : weeks * WEEK);
  return now < dueAt ? null : { number: weeks + 1, dueAt };
}

/**
 * Returns the index of the guardian that sends a reminder. Guardians take turns, so that the recipient gets one copy
 * and an offline guardian drops only its own turn.
 *
 * @param claimId - varies the first guardian between claims
 */
export function reminderSender(claimId: string, { number }: Reminder, { guardians }: SealedConfig): number {
  const [first = 0] = decodeBase64url(claimId);
  const indexes = guardians.map(({ index }) => index).sort((a, b) => a - b);
  const turn = indexes[(first + number) % indexes.length];
  if (turn === undefined) throw new Error('config has no guardians');
  return turn;
}
