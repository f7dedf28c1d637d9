/*
 * What people did, as the commands record it: the oracle's only input. This folder imports nothing from the product, not even its
 * constants. Times are milliseconds since 1970.
 */

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;

/** A recovery by the owner, or a claim of heirs. Each opens the path of the same name. */
export type Kind = 'recovery' | 'inheritance';

/** Something that an owner key signed. Keys are numbered: each recovery installs the next one. */
export interface Act {
  readonly at: number;
  readonly key: number;
}

/** The owner's conditions for heirs. */
export interface Will {
  readonly executors: readonly string[];
  readonly waitingDays: number;
  readonly silenceDays: number;
  readonly notBefore: number;
}

export interface Policy extends Act {
  readonly delayDays: number;
  readonly will: Will | null;
  /** The owner's address in its plan. Every policy has a different one. */
  readonly mail: string;
}

export interface Version extends Act {
  /** The policy that it was enrolled with. */
  readonly policy: Policy;
  readonly wrongGuesses: Record<Kind, number>;
  /** Whether it was seen to be gone from every guardian. */
  isErased: boolean;
}

/** Something that a guardian signed on a claim. */
export interface Decision {
  readonly guardian: string;
  readonly epoch: number;
  readonly at: number;
}

/** Guardians of one config have declared an owner key stolen. */
export interface Override extends Act {
  readonly guardians: readonly string[];
  /** The key's acts after this time are void: the death for heirs, 0 for a recovery. */
  readonly since: number;
}

export interface Claim {
  readonly kind: Kind;
  readonly claimant: string;
  readonly openedAt: number;
  readonly approvals: Decision[];
  readonly matches: Decision[];
  readonly rejections: Decision[];
  readonly holds: Decision[];
  readonly vetoes: Act[];
  readonly overrides: Override[];
  isWithdrawn: boolean;
  /** Whether some guardian may have closed it. Closing is final, so later facts do not reset this. */
  mayBeClosed: boolean;
}

/** Lists are in the order of events. */
export interface Backup {
  /** The owner key in force, and since when. */
  key: Act;
  readonly versions: Version[];
  readonly policies: Policy[];
  readonly deletions: Act[];
  readonly checkIns: Act[];
  readonly claims: Claim[];
  /** Operators' records that mail to the owner bounced. */
  bounces: Decision[];
}

export interface Config {
  readonly epoch: number;
  readonly guardians: readonly string[];
  /** When the reshare that led to it was complete. */
  readonly at: number;
}

export interface FederationHistory {
  readonly n: number;
  /** Both the approval and the recovery threshold. */
  readonly q: number;
  readonly configs: Config[];
  /** Periods that a guardian missed and then caught up with. */
  readonly outages: { readonly from: number; readonly to: number }[];
}

/** One backup at one moment. */
export interface Situation {
  readonly federation: FederationHistory;
  readonly backup: Backup;
  readonly now: number;
}

/** Each guardian goes by its own clock, so the oracle computes every date twice: for the first guardian and for the last. */
export type Bound = 'earliest' | 'latest';

/** Tolerance: a command takes seconds, or minutes if it has to wait for a reshare. */
export const MARGIN = HOUR;

/** When a guardian learned of something that happened at a given time. */
export function learnedAt({ federation }: Situation, at: number, bound: Bound): number {
  if (bound === 'earliest') return at;
  // Tolerance: a guardian that was away starts waiting periods when it catches up (docs/protocol/recovery.md).
  const missed = federation.outages.filter(({ from, to }) => from <= at + MARGIN && at <= to);
  return Math.max(at, ...missed.map(({ to }) => to)) + MARGIN;
}
