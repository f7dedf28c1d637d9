/** When a guardian proposes or signs a refresh, a reshare that restores missing shares (docs/protocol/repair.md). */
import { canonicalize } from '@wardkeep/crypto/internal';
import type { ProposedConfig } from '../membership/config.js';
import type { Membership } from '../membership/membership.js';
import type { Replication } from './replication-tally.js';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** A shortage must last this long before operators are notified: enrolments and deliveries in flight look the same. */
export const REPAIR_CONFIRMATION_MS = HOUR_MS;
/** Time between notifying operators and agreeing automatically. */
export const REPAIR_NOTICE_MS = DAY_MS;
/** Every refresh lengthens the config chain for good, so a guardian that keeps reporting losses causes at most one in this time. */
const AUTOMATIC_INTERVAL_MS = 7 * DAY_MS;
/** Every aborted reshare uses up an epoch number, and guardians make keys for only 64 of those ahead. */
const MAX_ATTEMPTS = 3;

/** Missing shares that a refresh can restore. Times are milliseconds since 1970. */
export interface RepairNeed {
  readonly since: number;
  /** Null until the shortage is confirmed. */
  readonly notifiedAt: number | null;
  /** Time at which this guardian's operator agreed. */
  readonly consentAt: number | null;
  /** The digest of the last {@link Replication}. */
  readonly digest: string;
  readonly lacking: Replication['lacking'];
}

/** A guardian's persistent state between comparisons. */
export interface RepairState {
  readonly configId: string;
  readonly need: RepairNeed | null;
  /** The last reshare that ended an epoch with a need, and that need's digest; null once it was seen to have helped. */
  readonly previous: { readonly at: number; readonly digest: string | null } | null;
}

/** Carries the state into another config: neither a need nor a consent outlives a reshare. */
export function repairStateIn(state: RepairState | null, configId: string, now: number): RepairState {
  if (state?.configId === configId) return state;
  const need = state?.need ?? null;
  return {
    configId,
    need: null,
    previous: need === null ? (state?.previous ?? null) : { at: now, digest: need.digest },
  };
}

/** Updates the state with the result of a comparison, in which the `unknown` guardians did not take part. */
export function observeReplication(
  state: RepairState,
  { repairable, digest, lacking }: Replication,
  unknown: readonly number[],
  now: number,
): RepairState {
  const { need, previous } = state;
  if (repairable === 0) {
    // A missing response proves nothing: the offline guardian may be the one that lacks shares, or a holder.
    if (unknown.length > 0 && (need?.notifiedAt !== null || need.consentAt !== null)) return state;
    return { ...state, need: null, previous: previous && { ...previous, digest: null } };
  }
  const { since = now, notifiedAt = null, consentAt = null } = need ?? {};
  const isConfirmed = now - since >= REPAIR_CONFIRMATION_MS;
  return {
    ...state,
    need: { since, notifiedAt: notifiedAt ?? (isConfirmed ? now : null), consentAt, digest, lacking },
  };
}

/** A reshare that was proposed in the current config. */
export interface RepairAttempt {
  readonly reshareId: string;
  readonly deadline: number;
  readonly isAborted: boolean;
  /** Time at which this guardian's operator aborted it. */
  readonly calledOffAt: number | null;
  /** Whether this guardian has signed it. */
  readonly isSigned: boolean;
  /** Whether it passes {@link isPlainRefresh} and has this guardian's own keys in its place. */
  readonly isAcceptable: boolean;
}

/** The repair status that a guardian sends to its peers in a signed request. */
export interface RepairSignal {
  readonly hasNeed: boolean;
  /** Whether it would sign a refresh now. */
  readonly isReady: boolean;
  /** Repairable versions that it lacks itself. */
  readonly lacking: number;
  /** The pending refresh in which it has found its own keys. */
  readonly verified: string | null;
}

export interface RepairFacts {
  readonly state: RepairState;
  readonly isAutomatic: boolean;
  readonly self: number;
  /** Every other guardian, with its latest signal in this config. */
  readonly peers: ReadonlyMap<number, RepairSignal | null>;
  readonly attempts: readonly RepairAttempt[];
}

/** `proposed`, `failed` and `ineffective` wait for this guardian's operator, `agreed` for other guardians. */
export const REPAIR_STAGES = ['none', 'proposed', 'agreed', 'running', 'failed', 'ineffective'] as const;

export interface RepairPlan {
  readonly stage: (typeof REPAIR_STAGES)[number];
  /** Time at which this guardian will agree automatically. */
  readonly automaticAt: number | null;
  /** Other guardians that are not ready. */
  readonly waitingFor: readonly number[];
  readonly signal: RepairSignal;
  readonly action: { readonly type: 'propose' } | { readonly type: 'agree'; readonly reshareId: string } | null;
}

/**
 * Decides a guardian's next step. A reshare is proposed only once every guardian is ready, because it needs all their signatures within
 * a day and blocks other reshares meanwhile. Only one guardian proposes: the one that lacks the fewest versions.
 *
 * @param now - milliseconds since 1970
 */
export function planRepair(facts: RepairFacts, now: number): RepairPlan {
  const { state, self, peers, attempts } = facts;
  const pending = attempts.filter(({ isAborted }) => !isAborted);
  const [open] = pending.length === 1 ? pending.filter((each) => each.isAcceptable && now < each.deadline) : [];
  const { stage, automaticAt, isReady } = readinessOf(facts, now);
  const lacking = state.need?.lacking.find(({ index }) => index === self)?.backups ?? 0;
  const signal = { hasNeed: state.need !== null, isReady, lacking, verified: open?.reshareId ?? null };
  const waitingFor = [...peers].filter(([, peer]) => peer?.isReady !== true).map(([index]) => index);
  const plan = { stage, automaticAt, waitingFor, signal, action: null };
  if (stage !== 'none' && pending.some(({ isSigned }) => isSigned)) return { ...plan, stage: 'running' };
  if (!isReady) return plan;
  if (open !== undefined) {
    // Nothing in a config ties a guardian's new keys to its old ones: a proposer could put its own keys in another's place.
    const isVerified = [...peers.values()].every((peer) => peer?.verified === open.reshareId);
    return isVerified ? { ...plan, action: { type: 'agree', reshareId: open.reshareId } } : plan;
  }
  const isLeader = [...peers].every(([index, peer]) => ((peer?.lacking ?? 0) - lacking || index - self) > 0);
  return pending.length === 0 && waitingFor.length === 0 && isLeader ? { ...plan, action: { type: 'propose' } } : plan;
}

function readinessOf(
  { state: { need, previous }, isAutomatic, attempts }: RepairFacts,
  now: number,
): Pick<RepairPlan, 'stage' | 'automaticAt'> & { readonly isReady: boolean } {
  const idle = { automaticAt: null, isReady: false };
  if (need === null) return { stage: 'none', ...idle };
  if (need.consentAt === null && need.digest === previous?.digest) return { stage: 'ineffective', ...idle };
  const earliest = previous === null ? 0 : previous.at + AUTOMATIC_INTERVAL_MS;
  const automaticAt =
    isAutomatic && need.notifiedAt !== null ? Math.max(need.notifiedAt + REPAIR_NOTICE_MS, earliest) : null;
  const since = need.consentAt ?? (automaticAt !== null && automaticAt <= now ? automaticAt : null);
  if (since === null) return { stage: 'proposed', automaticAt, isReady: false };
  const failed = attempts.filter(({ isAborted, isSigned, deadline }) => isAborted && isSigned && deadline > since);
  const isAbortedByOperator = attempts.some(({ calledOffAt }) => calledOffAt !== null && calledOffAt > since);
  if (isAbortedByOperator || failed.length >= MAX_ATTEMPTS) return { stage: 'failed', ...idle };
  // One attempt a day stays far below the number of proposals that a guardian may sign.
  return { stage: 'agreed', automaticAt: null, isReady: failed.every(({ deadline }) => now >= deadline) };
}

/** Whether a successor config changes nothing but keys: the same guardians, thresholds, name and policies. */
export function isPlainRefresh(successor: ProposedConfig, { current, name, policies }: Membership): boolean {
  const indexesOf = ({ guardians }: ProposedConfig): string => guardians.map(({ index }) => index).join();
  const { body } = successor.statement;
  return (
    indexesOf(successor) === indexesOf(current) &&
    canonicalize(successor.size.toJSON()) === canonicalize(current.size.toJSON()) &&
    body.afterTheft !== true &&
    body.name === name &&
    canonicalize(body.policies) === canonicalize(policies)
  );
}
