/**
 * What a node knows of the time that a restore by declaration may have lost (docs/protocol/membership.md).
 *
 * A veto blocks a claim once n − q + 1 nodes have it, and any q guardians that forgot nothing include one of those. A node that
 * cannot find so many restarts all waits, after which it needs nothing from before. Times are milliseconds since 1970.
 */
import { LIMITS } from '../limits.js';
import { earliest, latest } from '../times.js';
import type { FederationSize, GuardianIndex } from './federation-size.js';

export interface Memory {
  /** The start of a gap in the node's records, or null without one. */
  readonly knownUntil: number | null;
  /** When every wait and retention started again, oldest first. */
  readonly restarts: readonly number[];
  /** Whether guardians were restored by declaration, and this node has yet to find q who have forgotten nothing. Peers are not told. */
  readonly isInDoubt?: boolean;
  /** The times during which it released nothing for either reason, oldest first. */
  readonly standstills?: readonly Standstill[];
  /** From the node's upgrade, or from 0 if it needed none, until q guardians first signed a home. Peers are not told. */
  readonly withoutHome?: Standstill;
}

export interface Standstill {
  readonly from: number;
  /** Null while it lasts. */
  readonly to: number | null;
}

export const WHOLE_MEMORY: Memory = { knownUntil: null, restarts: [] };

/** How many restarts, and how many standstills, a node keeps and reports. */
export const MAX_RESTARTS = 16;

/** The memory in a node's membership. */
export const memoryOf = ({ own }: { readonly own: { readonly memory?: Memory } }): Memory => own.memory ?? WHOLE_MEMORY;

/** Whether the node may have forgotten a statement, such as a veto. It is then paused, and its operator can restart all waits. */
export const hasRecordGap = ({ knownUntil }: Memory): boolean => knownUntil !== null;

/**
 * Whether a fire may have taken a statement that this node lacks. It then releases, hands over and erases nothing (promise 11).
 * A survivor has no gap, but may have been offline during a veto that burnt with the others.
 */
export const mayLackStatements = (memory: Memory): boolean => hasRecordGap(memory) || memory.isInDoubt === true;

/** Adds restarts. One in the future counts as now, so that a peer's wrong clock cannot lengthen a wait. */
export function withRestarts({ restarts }: Memory, added: readonly number[], now: number): Memory {
  const all = new Set([...restarts, ...added.map((at) => earliest(at, now))]);
  return { knownUntil: null, restarts: [...all].sort((a, b) => a - b).slice(-MAX_RESTARTS) };
}

/**
 * Finds the restarts that a node takes over with other guardians' records. Of the q guardians that remember furthest
 * back, the one that restarted last counts (promise 11). So n − q others cannot restart a wait (promise 7).
 *
 * @param reports - of the guardians whose records the node has, its own included
 * @returns null if too few are without a gap
 */
export function findInheritedRestarts(
  reports: ReadonlyMap<GuardianIndex, Memory>,
  size: FederationSize,
): readonly number[] | null {
  const whole = [...reports.values()].filter((each) => !hasRecordGap(each)).map(({ restarts }) => restarts);
  return whole.sort((a, b) => latest(0, ...a) - latest(0, ...b))[size.approvalThreshold - 1] ?? null;
}

/**
 * Moves the end of a claimant's time by the part of it in which the node stood still (promise 7). If she has until 31 May, a
 * standstill from 20 May to 10 June gives her until 21 June. One that begins on 1 June revives nothing.
 * The result is also kept open for as long as {@link findKeptUntil} says.
 */
export function afterStandstills(start: number, end: number, memory: Memory, now: number): number {
  const { standstills = [], withoutHome } = memory;
  const deadline = standstills.reduce(
    (moved, { from, to }) => (from > moved ? moved : moved + Math.max(0, (to ?? now) - latest(from, start))),
    end,
  );
  const hadPassed = withoutHome === undefined || deadline < withoutHome.from;
  return hadPassed ? deadline : latest(deadline, findKeptUntil(memory, now));
}

const DAY_MS = 86_400_000;

/**
 * Without a home, a claimant may have no app, so no open claim expires (promise 7). The earliest expiry stays two weeks
 * ahead, and stops once there is a home: one that is signed on 1 June leaves her until 15 June. It moves in whole days, so
 * that all guardians name the same date.
 */
export function findKeptUntil({ withoutHome }: Memory, now: number): number | null {
  if (withoutHome === undefined) return null;
  return Math.floor(earliest(now, withoutHome.to) / DAY_MS) * DAY_MS + LIMITS.afterFirstHomeSeconds * 1000;
}

/** Ends a standstill. A node that came later takes over the t-th longest list of the others, which an honest guardian reaches. */
export function endedStandstills(
  own: Memory,
  others: readonly Memory[],
  { recoverThreshold }: FederationSize,
  now: number,
): readonly Standstill[] {
  const ended = ({ standstills = [] }: Memory) =>
    standstills.map(({ from, to }) => ({ from, to: earliest(now, to) })).slice(-MAX_RESTARTS);
  const lengthOf = (list: ReturnType<typeof ended>): number => list.reduce((sum, { from, to }) => sum + to - from, 0);
  const agreed = others.map(ended).sort((a, b) => lengthOf(b) - lengthOf(a))[recoverThreshold - 1] ?? [];
  return lengthOf(agreed) > lengthOf(ended(own)) ? agreed : ended(own);
}
