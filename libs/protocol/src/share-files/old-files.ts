/** When a guardian deletes its share files of earlier epochs, and when one that has left may shut down. */
import { type CopiesByGuardian, type EpochOfCopies, findCommonDate } from './survival.js';

const DAY_MS = 86_400_000;
const OFFER_AFTER_MS = 7 * DAY_MS;
/** Owners keep their keys under a guardian's address, and need its portal to move them. */
const LEAVER_RUNS_MS = 365 * DAY_MS;

export interface PastReshare {
  /** When it was proposed, in milliseconds since 1970. */
  readonly at: number;
  readonly isAfterTheft: boolean;
  /** The number of versions that it did not carry over. */
  readonly leftBehind: number;
}

export interface OldFilesFacts {
  readonly current: EpochOfCopies;
  readonly reported: CopiesByGuardian;
  /** The reshares since the oldest file. */
  readonly reshares: readonly PastReshare[];
  /** Renewals dropped since then. This guardian's old file may still open one, together with another's newer file. */
  readonly droppedRenewals?: number;
  /** Whether some files have this guardian's name, but the node has no record of writing them. */
  readonly hasUnrecorded: boolean;
  readonly now: number;
}

export interface OldFilesPlan {
  /** Whether the node deletes the files that it wrote without asking. */
  readonly isAutomatic: boolean;
  /** Whether the admin is asked to delete them all. */
  readonly isOffered: boolean;
  readonly isAfterTheft: boolean;
  /** Current guardians that report no complete copy of the current epoch. */
  readonly waitingFor: readonly number[];
  /** What the current epoch's copies alone would allow after a fire. */
  readonly afterwards: 'restorable' | 'emergency-only' | 'nothing';
  /** Versions that only old files may still open. */
  readonly leftBehind: number;
}

/** Promises 6 and 11: only an admin deletes what may be the last files that open a backup. */
export function planOldFiles(facts: OldFilesFacts): OldFilesPlan {
  const { current, reported, reshares, droppedRenewals = 0, hasUnrecorded, now } = facts;
  const { size, guardians, epoch } = current;
  const combine = (needed: number): boolean => findCommonDate(current, reported, needed, now) !== null;
  const hasCopy = (index: number): boolean =>
    (reported.get(index) ?? []).some((copy) => copy.epoch === epoch && copy.upTo !== null);
  const leftBehind = reshares.reduce((sum, each) => sum + each.leftBehind, droppedRenewals);
  const isAfterTheft = reshares.some((each) => each.isAfterTheft);
  const isReplaced = combine(size.guardians);
  const stored = new Map([...reported].map(([index, copies]) => [index, copies.filter((copy) => !copy.isDownload)]));
  const isAutomatic = leftBehind === 0 && findCommonDate(current, stored, size.guardians, now) !== null;
  const isOverdue = reshares.some(({ at }) => now - at >= OFFER_AFTER_MS);
  const belowQuorum = combine(size.recoverThreshold) ? 'emergency-only' : 'nothing';
  return {
    isAutomatic,
    isOffered: isAfterTheft || isOverdue || (isReplaced && (hasUnrecorded || !isAutomatic)),
    isAfterTheft,
    waitingFor: guardians.map(({ index }) => index).filter((index) => !hasCopy(index)),
    afterwards: combine(size.approvalThreshold) ? 'restorable' : belowQuorum,
    leftBehind,
  };
}

export const isDeletionRisky = ({ afterwards, leftBehind }: Pick<OldFilesPlan, 'afterwards' | 'leftBehind'>): boolean =>
  afterwards !== 'restorable' || leftBehind > 0;

export const LEAVING_STEPS = ['keep-running', 'await-erasure', 'delete-files', 'shut-down'] as const;

/** The one instruction for a guardian that left in a reshare. A machine that may be stolen does not run on for a year. */
export function planLeaving(
  { at, isAfterTheft }: PastReshare,
  node: { readonly hasKeys: boolean; readonly hasFiles: boolean; readonly now: number },
): { step: (typeof LEAVING_STEPS)[number]; until: number } {
  const until = isAfterTheft ? at : at + LEAVER_RUNS_MS;
  if (node.now < until) return { step: 'keep-running', until };
  if (node.hasKeys) return { step: 'await-erasure', until };
  return { step: node.hasFiles ? 'delete-files' : 'shut-down', until };
}
