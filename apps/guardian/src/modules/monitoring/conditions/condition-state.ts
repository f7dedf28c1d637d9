// Turns what the checks observe into raised and cleared conditions, with a hold-down in both directions.
import { isDeepStrictEqual } from 'node:util';
import {
  CONDITION_IDS,
  conditionFinding,
  type ConditionFinding,
  type ConditionId,
  CONDITIONS,
  OUTAGE_CONDITION_IDS,
} from '@wardkeep/operator';
import { z } from 'zod';

const MINUTE_MS = 60_000;
/** Time that a started node, and peers that restarted with it, get to recover from a cause seen before the restart. */
const WARM_UP_MS = 10 * MINUTE_MS;
/** A process renews its sighting this often, which bounds the writes while nothing changes. */
const RENEW_MS = 20_000;
/** A sighting that was not renewed for this long belongs to a process that has stopped. */
const SIGHTING_MS = 90_000;

const holdDown = z.object({
  since: z.int(),
  isRaised: z.boolean(),
  /** When the cause of a raised condition went away; null while it is present. */
  goneAt: z.int().nullable(),
});
type HoldDown = z.infer<typeof holdDown>;

export const conditionState = holdDown.extend({
  finding: conditionFinding,
  /** For `peer-down`: the outage of each guardian, by index. Stored states can lack it. */
  outages: z.record(z.string(), holdDown).optional(),
  /** When each process last saw the cause. One process can be sealed or cut off while another is not. */
  seenBy: z.record(z.string(), z.int()),
});
export type ConditionState = Omit<z.infer<typeof conditionState>, 'finding'> & { readonly finding: ConditionFinding };
export type ConditionStates = Partial<Record<ConditionId, ConditionState>>;

/** Null if a condition's cause is absent. A condition that is left out is unknown, and keeps its state. */
export type Observations = Partial<Record<ConditionId, ConditionFinding | null>>;

/** Looks for the causes of some conditions. It reads only local state, and its cost does not grow with healthy backups. */
export interface ConditionCheck {
  observe(): Promise<Observations>;
}

/** Injection token for the list of checks. */
export const CONDITION_CHECKS = Symbol('CONDITION_CHECKS');

export const finding = (detail: string, facts: Partial<ConditionFinding> = {}): ConditionFinding => ({
  detail,
  guardians: [],
  count: null,
  at: null,
  ...facts,
});

export interface Observer {
  /** Identifies the process, also across restarts. */
  readonly process: string;
  readonly startedAt: number;
  readonly now: number;
}

export interface ConditionChange {
  readonly id: ConditionId;
  readonly event: 'raised' | 'cleared';
  readonly since: number;
  /** The last finding. */
  readonly finding: ConditionFinding;
  /** For a raised outage: all its present conditions, the most severe first, including those announced earlier. */
  readonly consequences?: readonly ConditionId[];
}

interface Advance {
  readonly states: ConditionStates;
  readonly changes: readonly ConditionChange[];
}

const isOutageAlert = ({ id, event }: ConditionChange): boolean =>
  event === 'raised' && OUTAGE_CONDITION_IDS.includes(id);

/** An outage's alert names every guardian that is down, so it also ends the hold-down of every consequence. */
export function advance(before: ConditionStates, observations: Observations, observer: Observer): Advance {
  const next = advanceEach(before, observations, observer, []);
  if (!next.changes.some(isOutageAlert)) return next;
  const consequences = OUTAGE_CONDITION_IDS.filter((id) => next.states[id]?.goneAt === null);
  const { states, changes } = advanceEach(before, observations, observer, consequences);
  return { states, changes: changes.map((change) => (isOutageAlert(change) ? { ...change, consequences } : change)) };
}

/** @param due - Conditions to raise whatever their age. */
function advanceEach(
  before: ConditionStates,
  observations: Observations,
  observer: Observer,
  due: readonly ConditionId[],
): Advance {
  const states: ConditionStates = {};
  const changes: ConditionChange[] = [];
  for (const id of CONDITION_IDS) {
    const [old, found] = [before[id], observations[id]];
    let next = old;
    if (found === null) next = old && whenAbsent(id, old, observer);
    else if (found !== undefined) next = whenPresent(id, old, found, observer);
    if (due.includes(id)) next &&= { ...next, isRaised: true };
    if (id === 'peer-down' && next !== undefined && found !== undefined)
      next = withOutages(old, next, observer, due.includes(id));
    if (next !== undefined) states[id] = next;
    if (next?.isRaised === true && (old?.isRaised !== true || hasNewOutage(old, next)))
      changes.push({ id, event: 'raised', since: next.since, finding: next.finding });
    if (next === undefined && old?.isRaised === true)
      changes.push({ id, event: 'cleared', since: old.since, finding: old.finding });
  }
  return { states, changes };
}

/** A guardian that fails while the condition is raised for another gets a hold-down and an alert of its own. */
function withOutages(
  old: ConditionState | undefined,
  next: ConditionState,
  { now, startedAt }: Observer,
  isAlerting: boolean,
): ConditionState {
  const { raiseAfterMinutes, clearAfterMinutes } = CONDITIONS['peer-down'];
  const before = outagesOf(old);
  const outages: Record<string, HoldDown> = {};
  for (const [index, outage] of Object.entries(before)) {
    const goneAt = Math.min(outage.goneAt ?? now, now);
    if (outage.isRaised && now - goneAt < clearAfterMinutes * MINUTE_MS) outages[index] = { ...outage, goneAt };
  }
  const down = next.goneAt === null ? next.finding.guardians : [];
  const sinceOf = (index: number): number => Math.min(before[index]?.since ?? now, now);
  const isDue = (index: number): boolean =>
    before[index]?.isRaised !== true &&
    now - sinceOf(index) >= raiseAfterMinutes * MINUTE_MS &&
    now - startedAt >= WARM_UP_MS;
  // An alert names every guardian that is down.
  const isAnnounced = isAlerting || (next.isRaised && down.some(isDue));
  for (const index of down)
    outages[index] = { since: sinceOf(index), isRaised: isAnnounced || before[index]?.isRaised === true, goneAt: null };
  return { ...next, outages };
}

function outagesOf(state: ConditionState | undefined): Readonly<Record<string, HoldDown>> {
  if (state === undefined) return {};
  const { since, isRaised, goneAt } = state;
  return (
    state.outages ?? Object.fromEntries(state.finding.guardians.map((index) => [index, { since, isRaised, goneAt }]))
  );
}

const hasNewOutage = (old: ConditionState, { outages = {} }: ConditionState): boolean =>
  Object.entries(outages).some(([index, { isRaised }]) => isRaised && outagesOf(old)[index]?.isRaised !== true);

/** These findings are measurements that differ at nearly every check. */
const MEASURED: readonly ConditionId[] = ['disk-space', 'clock-skew'];

/**
 * Lists the conditions whose new state is worth a write.
 *
 * @param isShared - Whether other processes may read the states. Only they need the sightings.
 */
export function listChanged(stored: ConditionStates, next: ConditionStates, isShared: boolean): ConditionId[] {
  const essenceOf = (id: ConditionId, state: ConditionState | undefined): unknown =>
    state && {
      ...state,
      seenBy: isShared && state.seenBy,
      finding: MEASURED.includes(id) ? state.finding.guardians : state.finding,
    };
  return CONDITION_IDS.filter((id) => !isDeepStrictEqual(essenceOf(id, stored[id]), essenceOf(id, next[id])));
}

// Stored times are capped at the present, so that setting the clock back does not prolong a hold-down.
function whenPresent(
  id: ConditionId,
  stored: ConditionState | undefined,
  found: ConditionFinding,
  observer: Observer,
): ConditionState {
  const { process, startedAt, now } = observer;
  const old = stored?.isRaised === false && isAboutOthers(stored.finding, found) ? undefined : stored;
  const since = Math.min(old?.since ?? now, now);
  const isDue = now - since >= CONDITIONS[id].raiseAfterMinutes * MINUTE_MS && now - startedAt >= WARM_UP_MS;
  const seenAt = old?.seenBy[process];
  const own = seenAt !== undefined && Math.abs(now - seenAt) < RENEW_MS ? seenAt : now;
  const seenBy = { ...otherSightings(old, observer), [process]: own };
  return { finding: found, since, isRaised: old?.isRaised === true || isDue, goneAt: null, seenBy };
}

function whenAbsent(id: ConditionId, old: ConditionState, observer: Observer): ConditionState | undefined {
  const { now } = observer;
  const seenBy = otherSightings(old, observer);
  if (Object.keys(seenBy).length > 0) return { ...old, seenBy };
  const goneAt = Math.min(old.goneAt ?? now, now);
  const isOver = !old.isRaised || now - goneAt >= CONDITIONS[id].clearAfterMinutes * MINUTE_MS;
  return isOver ? undefined : { ...old, goneAt, seenBy };
}

/** Guardians that restart one after another are separate short outages, not one long one. */
const isAboutOthers = (old: ConditionFinding, found: ConditionFinding): boolean =>
  old.guardians.length > 0 &&
  found.guardians.length > 0 &&
  !found.guardians.some((index) => old.guardians.includes(index));

function otherSightings(state: ConditionState | undefined, { process, now }: Observer): Record<string, number> {
  const sightings = Object.entries(state?.seenBy ?? {});
  return Object.fromEntries(sightings.filter(([by, at]) => by !== process && Math.abs(now - at) < SIGHTING_MS));
}
