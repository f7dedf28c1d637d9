/** How a wait starts again: after a commit, or when guardians start afresh. Times are milliseconds since 1970. */
import { LIMITS } from '../../limits.js';
import { addSeconds, latest } from '../../times.js';

/** The events that move a wait. */
export interface WaitStart {
  /** The earliest start of the period. */
  readonly waitsFrom?: number;
  /** When the guardians last started afresh. */
  readonly afreshAt?: number;
}

/** After starting afresh, owners have a week to repeat a forgotten act, even if they chose no delay (promise 11). */
export const afreshNoticeEnd = (afreshAt: number | null | undefined): number | null =>
  addSeconds(afreshAt, LIMITS.afreshSeconds);

/**
 * Applies restarts in order of time. None revives a wait that had expired by then, or old approvals would stay valid for
 * ever (promise 1).
 *
 * @param committedAt - from `earliestWaitStart`
 * @param restarts - when the guardians started afresh
 * @param deadlineOf - the last moment at which a wait with this start can be used; null if it has not begun
 */
export function findWaitStart(
  committedAt: number | null,
  restarts: readonly number[],
  deadlineOf: (start: WaitStart) => number | null,
): WaitStart {
  const events = [
    ...restarts.map((at) => ({ waitsFrom: at, afreshAt: at })),
    ...(committedAt === null ? [] : [{ waitsFrom: committedAt }]),
  ].sort((a, b) => a.waitsFrom - b.waitsFrom);
  return events.reduce<WaitStart>((start, event) => {
    const deadline = deadlineOf(start);
    return deadline !== null && event.waitsFrom <= deadline ? { ...start, ...event } : start;
  }, {});
}

/** The federation's delay restarts only while it runs. Afterwards the claimant sees each backup's own date (promise 10). */
export function defaultDelayEnd(approvedAt: number, seconds: number, restarts: readonly number[]): number {
  return restarts.reduce(
    (end, at) => (at < end ? latest(end, addSeconds(at, seconds), afreshNoticeEnd(at)) : end),
    addSeconds(approvedAt, seconds),
  );
}
