/** Remembers what guardians said in a claim's last status, so that one small request can tell whether it still holds. */
import { LIMITS, type ClaimQueryResponse } from '@wardkeep/protocol/internal';
import type { ClientContext, DeviceStore } from '../../core/index.js';
import type { ResponseMemory } from '../../core/response-memory.js';
import type { ClaimSummary } from './claim-summary.js';
import type { QueriedClaim } from './query-claim.js';

/** The device's clock may be ahead by the tolerated skew, and the guardians' clocks differ slightly. */
export const CLOCK_GRACE_MS = LIMITS.clockSkewSeconds * 1000 + 10_000;
/** A status is never older than this, whatever single guardians have said since. */
const MAX_AGE_MS = 30 * 60_000;
const FIRST_RETRY_MS = 60_000;
/** A status that follows another so soon belongs to the same step of the app. */
const REPEAT_MS = 20_000;
/** A claim that has not been checked for this long is no longer watched. */
const IDLE_MS = 5 * 60_000;

/** The parts of a report that name a time at which it changes by itself. */
interface Dated extends ClaimSummary {
  readonly delayEndsAt?: number | null;
  readonly backups?: readonly { readonly releasableAt: number | null; readonly claimAgainAt?: number }[];
  readonly wills?: readonly { readonly readyAt: number | null }[];
}

/** Times are the device's, in milliseconds since 1970. */
export interface Watch {
  readonly askedAt: number;
  /** By guardian, its response, or the kind of its outcome if it gave none. */
  readonly heard: ReadonlyMap<number, ClaimQueryResponse | string>;
  /** When a new status is needed, even without news. */
  readonly dueAt: number;
  /** Changes with what the user waits for. */
  readonly progress: string;
  /** When she last looked, or the claim last made progress. */
  readonly quietSince: number;
  /** What has been asked since. */
  readonly probes: Map<number, ResponseMemory>;
  /** The responses of guardians that were too slow for a status, so that their lateness is news only once. */
  readonly late: Map<number, { readonly askedAt: number; readonly response: ClaimQueryResponse }>;
  turn: number;
  /** Null before the first check for news. */
  checkedAt: number | null;
  /** Set once a new status has been called for. Any other status means that she is looking. */
  hasNews: boolean;
}

const watches = new WeakMap<DeviceStore, Map<string, Watch>>();

export const findWatch = ({ store }: ClientContext, claimId: string): Watch | undefined =>
  watches.get(store)?.get(claimId);

/** How many claims the device watches at once, such as one for each spelling of her name. */
export const countWatched = ({ store, clock }: ClientContext): number =>
  [...(watches.get(store)?.values() ?? [])].filter(
    ({ checkedAt }) => checkedAt !== null && clock.now() - checkedAt < IDLE_MS,
  ).length;

/** @param hasWork - whether the caller has something left to send, for which it needs another status */
export function watchStatus(
  context: ClientContext,
  report: Dated,
  { askedAt, queried, hasWork = false }: { askedAt: number; queried: QueriedClaim; hasWork?: boolean },
): void {
  const { claimId, status, decisions, joins, heirs } = report;
  const before = findWatch(context, claimId);
  const progress = JSON.stringify([status, decisions.length, joins.length, heirs?.map(({ missing }) => missing)]);
  const isUnasked = before !== undefined && (before.hasNews || Math.abs(askedAt - before.askedAt) < REPEAT_MS);
  const quietSince = isUnasked && before.progress === progress ? before.quietSince : askedAt;
  const retryMs = hasWork ? Math.max(FIRST_RETRY_MS, askedAt - quietSince) : MAX_AGE_MS;
  const dates = datesOf(report).flatMap((date) => [date, date + CLOCK_GRACE_MS]);
  const watch: Watch = {
    ...{ askedAt, progress, quietSince },
    heard: new Map(queried.outcomes.map(({ index, kind }) => [index, queried.firstPages.get(index) ?? kind])),
    dueAt: Math.min(askedAt + Math.min(retryMs, MAX_AGE_MS), ...dates.filter((date) => date > askedAt)),
    probes: new Map(),
    late: new Map([...(before?.late ?? [])].filter(([index]) => !queried.firstPages.has(index))),
    turn: before?.turn ?? 0,
    checkedAt: before?.checkedAt ?? null,
    hasNews: false,
  };
  watches.set(context.store, (watches.get(context.store) ?? new Map<string, Watch>()).set(claimId, watch));
}

function datesOf({ backups = [], wills = [], heirs, clockCorrectedMs = 0, ...report }: Dated): number[] {
  // While guardians are awaited, every date is a lower bound that moves on with the clock.
  if (report.awaitedGuardians !== undefined) return [];
  return [
    ...[report.expiresAt, report.delayEndsAt, report.dispute?.endsAt],
    ...backups.flatMap(({ releasableAt, claimAgainAt }) => [releasableAt, claimAgainAt]),
    ...wills.map(({ readyAt }) => readyAt),
    ...(heirs ?? []).map(({ at }) => at),
  ].flatMap((date) => (typeof date === 'number' ? date + clockCorrectedMs : []));
}
