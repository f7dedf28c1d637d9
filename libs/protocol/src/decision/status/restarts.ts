/** How a wait starts again: after a commit, or when guardians restart all waits. Times are milliseconds since 1970. */
import { LIMITS } from '../../limits.js';
import { addSeconds, latest } from '../../times.js';

/** The events that move a wait. */
export interface WaitStart {
  /** The earliest start of the period. */
  readonly waitsFrom?: number;
  /** When the guardians last restarted all waits. Public functions take this field, so it keeps its former name. */
  readonly afreshAt?: number;
}

/** After a restart of all waits, owners have a week to repeat a forgotten act, even if they chose no delay (promise 11). */
export const restartNoticeEnd = (restartedAt: number | null | undefined): number | null =>
  addSeconds(restartedAt, LIMITS.restartNoticeSeconds);

/**
 * Applies restarts in order of time. None revives a wait that had expired by then, or old approvals would stay valid for
 * ever (promise 1).
 *
 * @param committedAt - from `earliestWaitStart`
 * @param restarts - when the guardians restarted all waits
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
    (end, at) => (at < end ? latest(end, addSeconds(at, seconds), restartNoticeEnd(at)) : end),
    addSeconds(approvedAt, seconds),
  );
}
