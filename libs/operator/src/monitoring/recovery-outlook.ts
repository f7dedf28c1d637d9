/**
 * Answers for the whole federation whether an owner can recover today (promise 10).
 *
 * The answer may be too cautious, but never too hopeful: a guardian counts only if it says that it releases, and a backup
 * only if enough of those guardians are known to hold it. Times are milliseconds since 1970.
 */
import { type FederationSize, type GuardianIndex, latest } from '@wardkeep/protocol/internal';

/**
 * - `ready`: votes and releases.
 * - `paused`: has a record gap after a restore, and releases nothing.
 * - `restored`: was restored or rolled back, and waits to be acknowledged.
 * - `unready`: responds, but cannot serve for another reason, or does not say whether it can.
 * - `away`: does not respond as this guardian.
 */
export const GUARDIAN_STATES = ['ready', 'paused', 'restored', 'unready', 'away'] as const;
export type GuardianState = (typeof GUARDIAN_STATES)[number];

/** A guardian's statement of whether it releases. */
export interface ReleaseReport {
  readonly state: GuardianState;
  /** The end of the notice that follows its last restart of all waits; null without a restart. */
  readonly notBefore: number | null;
}

export interface GuardianReport extends ReleaseReport {
  readonly index: GuardianIndex;
}

/** A lower bound for some backups: each has at least `holders` intact shares among these guardians. */
export interface HoldingsBound {
  readonly holders: number;
  readonly among: readonly number[];
}

export interface RecoveryFacts {
  readonly size: FederationSize;
  readonly guardians: readonly GuardianReport[];
  /** Whether the guardians have paused for a reshare. */
  readonly isFrozen: boolean;
  /** Together, the bounds cover every backup. */
  readonly holdings: readonly HoldingsBound[];
  readonly now: number;
}

export interface RecoveryOutlook {
  /** Whether enough guardians vote and release. */
  readonly isPossible: boolean;
  readonly isFrozen: boolean;
  /** Set while a restart of all waits still keeps every backup closed. Null also while recovery is not possible. */
  readonly notBefore: number | null;
  /** Whether enough of the ready guardians are known to hold every backup. */
  readonly coversAllBackups: boolean;
}

/** The guardians that are in one of some states. */
export const indexesIn = (guardians: readonly GuardianReport[], ...states: GuardianState[]): GuardianIndex[] =>
  guardians.filter(({ state }) => states.includes(state)).map(({ index }) => index);

export function deriveRecoveryOutlook({ size, guardians, isFrozen, holdings, now }: RecoveryFacts): RecoveryOutlook {
  const ready = guardians.filter(({ state }) => state === 'ready');
  const opensAt = size.quorumReachedAt(ready.map(({ notBefore }) => latest(now, notBefore)));
  const isHeld = ({ holders, among }: HoldingsBound): boolean => {
    const absent = among.filter((index) => !ready.some((each) => each.index === index));
    return holders - absent.length >= size.recoverThreshold;
  };
  return {
    isPossible: opensAt !== null && !isFrozen,
    isFrozen,
    notBefore: opensAt !== null && opensAt > now && !isFrozen ? opensAt : null,
    coversAllBackups: holdings.every(isHeld),
  };
}
