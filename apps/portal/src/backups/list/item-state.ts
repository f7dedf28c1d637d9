/** Reduces all that is known about an item to the state of its row, and the rows to the page's status line. */
import type { BackupOverview } from '@wardkeep/client/browser';
import type { BackupHealth, CheckUpResult, PendingAct } from '@wardkeep/client/internal';
import { kitNeedOf } from '../../kit/kit-need.js';
import { gravestFirst, TROUBLES } from '../notices/rank.js';

/** The states of an item without trouble. The first that applies is shown. */
const REMARKS = [
  'erased',
  'disowned',
  'erasing',
  'deleted',
  'deleting',
  'changing',
  'noSpare',
  'outdated',
  'unchecked',
  'partly',
] as const;

export type Trouble = (typeof TROUBLES)[number];
export type ItemState = Trouble | (typeof REMARKS)[number] | 'held';

export interface Item {
  readonly backup: BackupOverview;
  /** Undefined until the guardians have responded. */
  readonly health: BackupHealth | undefined;
  /** When this device's deletion takes effect. Null if there is none, or the guardians have lost it. */
  readonly endsAt: number | null;
  /** Gravest first. */
  readonly troubles: readonly Trouble[];
  readonly state: ItemState;
}

type Found = Pick<CheckUpResult, 'backups' | 'isHeard' | 'clockAheadMs'>;

/** @param recovered - the ids of the items that a claim from another device has opened */
export function itemOf(
  backup: BackupOverview,
  found: Found | undefined,
  recovered: readonly string[],
  pending: readonly PendingAct[] = [],
): Item {
  const isHeard = found?.isHeard === true;
  // Rejections caused by a wrong clock say nothing about what guardians hold.
  const checked = isHeard || found?.clockAheadMs === null ? found.backups : [];
  const health = checked.find(({ backupId }) => backupId === backup.backupId);
  const known: Partial<BackupHealth> = health ?? {};
  const endsAt = known.hasForgottenChange === true ? null : backup.endsAt;
  const isKept = endsAt === null;
  const isTakenOver = (known.takenOver ?? null) !== null;
  // A version that is deleted, replaced or another device's is not expected to be held.
  const isManaged = isCurrent({ endsAt, health });
  const isExpected = isManaged && known.isRecoveryForgotten !== true;
  const isPending = (type: PendingAct['type']): boolean =>
    pending.some((act) => act.type === type && act.backupId === backup.backupId);
  const applies: Record<Exclude<ItemState, 'held'>, boolean> = {
    opened: !isTakenOver && recovered.includes(backup.backupId),
    takenOver: isTakenOver,
    handed: backup.heirsSince !== null,
    doubted: isManaged && backup.doubt !== undefined && backup.isDisowned !== true && !isPending('deletion'),
    needsKit: isManaged && kitNeedOf(backup) === 'required',
    deletedElsewhere: isKept && known.deletedFrom !== undefined && !isPending('deletion'),
    replaced: isKept && known.deletedFrom === undefined && known.replacedBy !== undefined,
    recoveryForgotten: isManaged && known.isRecoveryForgotten === true,
    lost: isExpected && known.isLost === true,
    forgotten: known.hasForgottenChange === true,
    choose: isManaged && known.hasConditionsToChoose === true,
    heirsBlocked: isManaged && known.areHeirsBlocked === true,
    // Silence from too many guardians says nothing about what they hold.
    atRisk: isExpected && isHeard && known.isRecoverable === false && known.isLost !== true,
    erased: known.isErased === true,
    disowned: backup.isDisowned === true,
    erasing: !isKept && (known.closed?.requestedAt ?? null) !== null,
    deleted: !isKept,
    deleting: isPending('deletion'),
    changing: isPending('policy'),
    noSpare: backup.hasNoSpare === true,
    outdated: backup.hasLaterRound,
    unchecked: !isHeard || health === undefined,
    partly: known.isUnderHeld === true,
  };
  const troubles = TROUBLES.filter((kind) => applies[kind]);
  return { backup, health, endsAt, troubles, state: troubles[0] ?? REMARKS.find((state) => applies[state]) ?? 'held' };
}

export const isTrouble = (state: string): boolean => TROUBLES.some((trouble) => trouble === state);

export const findMostUrgent = (items: readonly Item[]): Item | undefined =>
  gravestFirst(items.flatMap((item) => item.troubles.map((kind) => ({ kind, item }))))[0]?.item;

/** Whether this device still manages the item, and has its present contents. */
export const isCurrent = ({ endsAt, health }: Pick<Item, 'endsAt' | 'health'>): boolean =>
  endsAt === null && (health?.takenOver ?? health?.deletedFrom ?? health?.replacedBy) === undefined;

export interface ListStatus {
  readonly kind: 'attention' | 'unchecked' | 'deleted' | 'none' | 'partly' | 'held';
  /** The items that need attention, or else the guardians that confirmed the item with the fewest. */
  readonly count?: number;
}

/** @param isChecked - whether the latest check-up reached enough guardians */
export function statusOf(items: readonly Item[], isChecked: boolean): ListStatus {
  const troubled = items.filter(({ state }) => isTrouble(state));
  if (troubled.length > 0) return { kind: 'attention', count: troubled.length };
  const kept = items.filter((item) => isCurrent(item) && item.state !== 'disowned');
  const healths = kept.flatMap(({ health }) => health ?? []);
  if (!isChecked || healths.length < kept.length) return { kind: 'unchecked' };
  if (kept.length === 0) return { kind: items.some(({ state }) => state === 'disowned') ? 'none' : 'deleted' };
  const count = Math.min(...healths.map(({ healthy }) => healthy));
  return { kind: kept.every(({ state }) => state === 'held') ? 'held' : 'partly', count };
}
