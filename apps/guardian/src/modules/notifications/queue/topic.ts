import type { ClaimKind, Membership } from '@wardkeep/protocol/internal';
import type { BackupRow } from '../../backups/storage/backup.repository.js';
import type { ClaimSnapshot, ItemSnapshot } from '../../claims/status/claim-snapshot.js';
import type { Notification } from './notification.repository.js';

/** A claim reaches items one after another. Within this time, people are told of the first only. */
export const SAME_STEP_MS = 3_600_000;

/** How a notification's items stand among the others of their claim. */
interface ClaimItems {
  /** Whether a veto holds for one of the notification's items. */
  readonly isVetoed: boolean;
  /** Whether one of them is stopped only by a key that is reported stolen, or by a change after the certified death. */
  readonly isDisputed: boolean;
  /** Whether the claim can still reach any item, so that a pause would hold something back. */
  readonly isPausable: boolean;
  /** The items whose key is reported or overridden, so that its veto is void or can be made so. */
  readonly overridden: readonly BackupRow[];
  /** Ids of the wills, which a recovery takes over without a release. */
  readonly wills: readonly string[];
  /** Ids of the other items whose warning is also true of the notification's items. */
  readonly earlier: readonly string[];
  /** Other items, of any owner, that the claim can still open or take over, and those that it has. */
  readonly threatened: readonly BackupRow[];
  readonly released: readonly BackupRow[];
  /** Other items, of any owner, whose wait is running or over, each with the time at which it ends. */
  readonly dated: readonly { readonly row: BackupRow; readonly date: number | null }[];
}

/** The current facts behind a notification. */
export interface Topic {
  readonly kind: ClaimKind | 'death' | 'restore' | 'winding-down' | 'reshare' | 'loss';
  /** Milliseconds since 1970. */
  readonly since: number;
  /** The backups whose owners and named people are notified. */
  readonly backups: readonly BackupRow[];
  /** Absent unless the notification is about a claim. */
  readonly claim?: ClaimSnapshot['claim'];
  readonly items?: ClaimItems;
  /** The time of a release or of a claim's end. */
  readonly finishedAt?: number | undefined;
  /** Versions that were derived on the way. */
  readonly derived?: readonly ItemSnapshot[];
  /** The release time or the owner's deadline, in milliseconds since 1970; null if not yet known. */
  readonly date: number | null;
  readonly membership: Membership;
}

export const isAbout = ({ backupIds }: Notification, backupId: string): boolean =>
  backupIds.includes('') || backupIds.includes(backupId);

/** Whether this node got a version from other guardians after a time, so that what happened then is not its news. */
export const wasCopiedAfter = (row: BackupRow, time: number): boolean => row.receipt === null && row.staged_at > time;
