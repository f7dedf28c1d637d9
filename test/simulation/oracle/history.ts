// The timed history of people's actions. It is the oracle's only input. "Promise N" refers to the promises to the owner.

export const HOUR = 3_600_000;
export const DAY = 24 * HOUR;
/** An event is dated when its command begins, and guardians accept it within this time. */
export const MARGIN = HOUR / 2;

export type Kind = 'recovery' | 'inheritance';

/** The periods of docs/reference/limits.md that depend on the kind of claim. */
export const PERIODS = {
  recovery: { loosening: 7 * DAY, undecided: 30 * DAY, ready: 30 * DAY },
  inheritance: { loosening: 30 * DAY, undecided: 180 * DAY, ready: 90 * DAY },
} as const;

export interface Interval {
  readonly from: number;
  to: number;
}

export interface Config {
  readonly epoch: number;
  readonly guardians: readonly string[];
  readonly q: number;
  readonly at: number;
}

export interface FederationHistory {
  readonly configs: Config[];
  /** Times in which news did not reach one guardian or, if none is named, any of them. */
  readonly outages: (Interval & { readonly guardian?: string })[];
  /** From each loss of q or more nodes until the guardians restarted all waits. */
  fires?: Interval[];
  /** The default waiting periods, in days. */
  readonly terms: ({ readonly at: number } & Readonly<Record<Kind, number>>)[];
}

/** Something signed with an owner key. A person knows devices rather than keys, so the keys of one device are one key. */
export interface Act {
  readonly at: number;
  readonly key: number;
  readonly isByThief: boolean;
  /** Whether her wallet signed it by itself. */
  readonly isUnattended?: boolean;
}

export interface Will {
  /** Empty for anyone with the phrase, unless she has removed them all. */
  readonly executors: readonly string[];
  readonly namesNobody?: boolean;
  /** Null for the federation's default. */
  readonly waitingDays: number | null;
  readonly silenceDays: number;
  readonly notBefore: number;
  /** How many executors must take part. */
  readonly together: number;
  readonly allowsStandIn: boolean;
  /** A guardian who is one of the executors. */
  readonly guardian: string | null;
}

export const admitsAnyone = ({ executors, namesNobody }: Will): boolean => executors.length === 0 && !namesNobody;

export interface Policy extends Act {
  /** Null for the federation's default. */
  readonly delayDays: number | null;
  /** Null if claims after her death are blocked. */
  readonly will: Will | null;
  readonly mail: string | null;
}

export interface Version extends Act {
  readonly policy: Policy;
  /** Whether it was damaged on more guardians than the federation tolerates. */
  isLost: boolean;
  /** When guardians dropped the lost renewals after it, which then leave the item's versions. */
  broughtBackAt?: number;
  /** Set once q guardians have met her and signed. `isDeleted` is false if she wanted to keep its successor. */
  erasure?: { readonly at: number; readonly isDeleted: boolean };
  /** Whether it carries a name that no claim gives. */
  readonly isRenamed?: boolean;
  /** Whether it has no sentence. */
  readonly isByName?: boolean;
}

/**
 * How an item opens. `no-phrase`: heirs need no phrase. `will`: it has no recovery path. `unplanned`: it has only a recovery path,
 * which appointed heirs may use.
 */
export type Form = 'usual' | 'no-phrase' | 'will' | 'unplanned';

/** Lists are in order of time. An uncommitted renewal is in none of them (promise 1). */
export interface Item {
  readonly form: Form;
  readonly versions: Version[];
  readonly policies: Policy[];
  readonly deletions: Act[];
  readonly takeOvers: { readonly at: number; readonly from: number; readonly to: number }[];
}

export interface Decision {
  readonly guardian: string;
  readonly epoch: number;
  readonly at: number;
}

export interface ItemDecision extends Decision {
  readonly item: Item;
}

export interface Match extends ItemDecision {
  /** The participants whom the guardian found among the item's executors. */
  readonly identified: readonly string[];
}

/** What a claimant has besides papers: a kit, the enrolled number, or a guardian who knows the member. */
export type Ground = 'kit' | 'contact' | 'member';

export interface BackupMatch extends ItemDecision {
  readonly ground: Ground;
  /** When she lost her phone, if she had by then. */
  readonly lostAt: number | null;
}

export interface Claim {
  readonly kind: Kind;
  readonly claimant: string;
  readonly openedAt: number;
  /** Further heirs who take part. */
  readonly joined: readonly string[];
  /** Whether a court has appointed the claimant. */
  readonly isAppointed: boolean;
  /** The same heir's claim from a device that is lost. */
  readonly continues: Claim | null;
  /** When a reshare for theft or a restart of all waits last voided its approvals. */
  voidedAt: number | null;
  approvals: Decision[];
  readonly rejections: Decision[];
  /** The guardians who have since confirmed her enrolled name. Absent if every approval lists it. */
  readonly nameProofs?: Decision[];
  /** The guardians who have since seen the original death certificate. Absent unless every approval rests on a copy. */
  readonly originals?: Decision[];
  readonly matches: Match[];
  /** The matches of items without a sentence. */
  readonly backupMatches: BackupMatch[];
  readonly holds: Decision[];
  readonly pauses: Decision[];
  /** Recoveries whose claimant the guardians have recorded as somebody else than the deceased. */
  readonly otherPeople: Claim[];
  bounces: ItemDecision[];
  readonly vetoes: Act[];
  readonly releases: { readonly at: number; readonly item: Item; readonly version: Version }[];
  /** Guardians' second meetings with a recovery's claimant, each about one will. */
  readonly willMatches: ItemDecision[];
  /** The wills that it has taken over unopened. */
  readonly takenWills: { readonly at: number; readonly item: Item }[];
  isWithdrawn: boolean;
  /** Set by `noteEnds`: whether some guardian may have ended it, and when all had to. No later event reopens a claim. */
  mayBeClosed: boolean;
  closedAt: number | null;
  /** Set by `noteEnds`: whether any item may have been ready to open so far. */
  mayHaveBeenReady: boolean;
}

export interface OwnerHistory {
  readonly items: Item[];
  readonly claims: Claim[];
  readonly checkIns: Act[];
  /** Times of check-ups, take-overs and uncommitted renewals. */
  readonly contacts: number[];
  readonly fullMailbox: Interval[];
  /** When strangers signed for backups that they planted under her name. It bears on statuses, and never on her items. */
  readonly plantings: number[];
}

export interface Situation {
  readonly federation: FederationHistory;
  readonly owner: OwnerHistory;
  readonly now: number;
  /** The guardian in question, and when it joined or was last restored. Without it, an answer holds for any guardian. */
  readonly guardian?: { readonly name: string; readonly heldSince: number; readonly wasRestored: boolean } | undefined;
}

/** Where the promises leave room, `earliest` takes the reading that favours the claimant, and `latest` the other one. */
export type Bound = 'earliest' | 'latest';

/** One way to read a situation, for one claim on one item. */
export interface Reading extends Situation {
  readonly claim: Claim;
  readonly item: Item;
  readonly bound: Bound;
}

/** Room: a guardian may date an event from when it heard of it, and a new machine from when its peers did. */
export function dateOf({ federation, guardian }: Situation, at: number, bound: Bound): number {
  if (bound === 'earliest') return at - MARGIN;
  const wasThere = guardian !== undefined && guardian.heldSince < at;
  const heardAt = federation.outages
    .filter((outage) => !wasThere || (outage.guardian ?? guardian.name) === guardian.name)
    .toSorted((a, b) => a.from - b.from)
    .reduce((time, { from, to }) => (from <= time + MARGIN && time < to ? to : time), at);
  return heardAt + MARGIN;
}

/** The time of the last event; -Infinity if there is none. */
export const lastOf = (events: readonly { readonly at: number }[]): number => Math.max(...events.map(({ at }) => at));

/** When the guardians last restarted all waits: Infinity while they have yet to, and -Infinity without a fire (promise 11). */
export const waitsRestartedAt = ({ federation }: Situation): number =>
  Math.max(...(federation.fires ?? []).map(({ to }) => to));

/** A claim, and those that it continues. */
export const lineageOf = (claim: Claim): Claim[] => [
  claim,
  ...(claim.continues === null ? [] : lineageOf(claim.continues)),
];

/** The configs that have been in force since a time. */
export const configsSince = ({ configs }: FederationHistory, time: number): Config[] =>
  configs.filter((_, at) => (configs[at + 1]?.at ?? Infinity) > time);
