/**
 * Single-decree Byzantine agreement among the old guardians on whether a reshare commits (docs/protocol/reshare.md).
 *
 * Ballots work as in Paxos, with signed promises as each vote's justification. Even ballots can only commit, and odd
 * ones can only abort. Safety requires fewer than 2q − n Byzantine guardians.
 */
import { ProtocolError } from '../errors.js';
import type { FederationSize, GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';

/** The value being agreed: abort, or commit to one course and one Merkle root of epoch parts. */
export type ReshareOutcome =
  | { readonly decision: 'abort' }
  | { readonly decision: 'commit'; readonly courseId: StatementId; readonly root: string };

/** A promise not to vote in any lower ballot, with the signer's last vote. Required before any vote above ballot 0. */
export interface BallotPromise {
  readonly id: StatementId;
  readonly index: GuardianIndex;
  /** At least 1. */
  readonly ballot: number;
  readonly lastVoteId: StatementId | null;
}

/** A vote for the outcome of a reshare. */
export interface BallotVote {
  readonly id: StatementId;
  readonly index: GuardianIndex;
  /** At least 0. */
  readonly ballot: number;
  readonly outcome: ReshareOutcome;
  /** The q promises that justify the vote; empty in ballot 0. */
  readonly promiseIds: readonly StatementId[];
}

/** An outcome that may be voted for in a ballot, with the promises that justify it. */
export interface BallotChoice {
  /** Null in an even ballot if none of these guardians voted: any outcome valid in ballot 0 is then allowed. */
  readonly outcome: ReshareOutcome | null;
  readonly promiseIds: readonly StatementId[];
}

const ABORT: ReshareOutcome = { decision: 'abort' };
const isCommitting = (ballot: number): boolean => ballot % 2 === 0;
const keyOf = (outcome: ReshareOutcome): string =>
  outcome.decision === 'abort' ? 'abort' : `${outcome.courseId} ${outcome.root}`;

/** A promise with its last vote resolved. */
interface KnownPromise extends BallotPromise {
  readonly last: BallotVote | null;
}

/** The validated promises and votes that a node has seen in one reshare. */
export class Ballots {
  readonly #promises = new Map<StatementId, KnownPromise>();
  readonly #votes = new Map<StatementId, BallotVote>();

  /** @param size - the size of the outgoing config */
  constructor(private readonly size: FederationSize) {}

  /**
   * Adds a promise. Its last vote must have been added first.
   *
   * @throws ProtocolError VOTE_INVALID
   */
  addPromise(promise: BallotPromise): void {
    const { lastVoteId } = promise;
    const last = lastVoteId === null ? null : this.#votes.get(lastVoteId);
    if (last === undefined) throw invalid('promise refers to an unknown vote');
    if (promise.ballot < 1) throw invalid('ballot 0 needs no promise');
    if (last !== null && (last.index !== promise.index || last.ballot >= promise.ballot))
      throw invalid("promise must name its signer's own last vote, in an earlier ballot");
    this.#promises.set(promise.id, { ...promise, last });
  }

  /**
   * Adds a vote. Its promises must have been added first. For a fresh commit value, the caller must check that new
   * guardians have prepared it.
   *
   * @throws ProtocolError VOTE_INVALID
   */
  addVote(vote: BallotVote): void {
    const { ballot, outcome, promiseIds } = vote;
    if (isCommitting(ballot) !== (outcome.decision === 'commit'))
      throw invalid('even ballots commit, and odd ones abort');
    if (ballot > 0) {
      const promises = promiseIds.map((id) => this.#promises.get(id));
      const known = promises.filter((promise) => promise !== undefined);
      if (known.length !== promises.length) throw invalid('vote refers to an unknown promise');
      if (known.some((promise) => promise.ballot !== ballot) || !this.#isQuorum(known))
        throw invalid('vote must name promises of q guardians for its own ballot');
      if (!allows(known, outcome)) throw invalid('vote is not justified by its promises');
    } else if (promiseIds.length > 0) throw invalid('vote in ballot 0 must not list promises');
    this.#votes.set(vote.id, vote);
  }

  /**
   * Lists the outcomes that the known promises allow in a ballot. An even ballot can have several, because a Byzantine
   * coordinator can have two courses prepared.
   */
  choices(ballot: number): readonly BallotChoice[] {
    const promises = this.#of(ballot);
    const lastVotes = promises.flatMap(({ last }) => (last === null ? [] : [last]));
    const values = new Map(
      lastVotes.filter((last) => last.ballot % 2 === ballot % 2).map((last) => [rankOf(last), last]),
    );
    const repeated = [...values.values()].flatMap((top) => {
      const below = promises.filter(
        ({ last }) => last === null || last.ballot < top.ballot || rankOf(last) === rankOf(top),
      );
      const hasTop = below.some(({ last }) => last !== null && rankOf(last) === rankOf(top));
      return hasTop && this.#isQuorum(below) ? [{ outcome: top.outcome, promiseIds: this.#some(below, top) }] : [];
    });
    const silent = promises.filter(({ last }) => last === null);
    const fresh = { outcome: isCommitting(ballot) ? null : ABORT, promiseIds: this.#some(silent) };
    return this.#isQuorum(silent) ? [...repeated, fresh] : repeated;
  }

  /**
   * Whether an even ballot is blocked because the highest last votes in its promises conflict. Operators must then
   * settle the reshare.
   */
  needsSettlement(ballot: number): boolean {
    const promises = this.#of(ballot);
    const highest = Math.max(-1, ...promises.map(({ last }) => last?.ballot ?? -1));
    const top = promises.flatMap(({ last }) => (last?.ballot === highest ? [last] : []));
    const isSplit = new Set(top.map(rankOf)).size > 1;
    return isCommitting(ballot) && isSplit && this.isForbidden(ballot);
  }

  /** Whether q guardians have promised a ballot, but their promises allow no vote. */
  isForbidden(ballot: number): boolean {
    return this.#isQuorum(this.#of(ballot)) && this.choices(ballot).length === 0;
  }

  /**
   * Returns q votes for one outcome in one ballot: the commit or abort certificate. Null if there is none, or more than
   * one.
   *
   * @param decision - consider only certificates of this kind
   */
  certificate(decision?: ReshareOutcome['decision']): readonly BallotVote[] | null {
    const all = this.#certificates();
    const [first, ...others] = all.filter(
      (votes) => (decision ?? votes[0]?.outcome.decision) === votes[0]?.outcome.decision,
    );
    return first === undefined || others.length > 0 ? null : first;
  }

  /** Whether two outcomes have certificates. The fault bound is then exceeded, and operators must settle. */
  get isSplit(): boolean {
    return this.#certificates().length > 1;
  }

  /** One certificate for each outcome that has q votes in some ballot. */
  #certificates(): readonly (readonly BallotVote[])[] {
    const groups = new Map<string, Map<GuardianIndex, BallotVote>>();
    for (const vote of this.#votes.values()) {
      const equal = groups.get(rankOf(vote)) ?? new Map<GuardianIndex, BallotVote>();
      groups.set(rankOf(vote), equal.set(vote.index, vote));
    }
    const whole = [...groups.values()].filter((equal) => this.size.hasApprovalQuorum(equal.keys()));
    const byOutcome = whole.map((equal) => {
      const votes = [...equal.values()].slice(0, this.size.approvalThreshold) as [BallotVote, ...BallotVote[]];
      return [keyOf(votes[0].outcome), votes] as const;
    });
    return [...new Map(byOutcome.toReversed()).values()];
  }

  /** Pairs of ids: a vote, and the same guardian's promise that forbids or conceals it. */
  get brokenPromises(): readonly (readonly [vote: StatementId, promise: StatementId])[] {
    const votes = [...this.#votes.values()];
    return [...this.#promises.values()].flatMap(({ id, index, ballot, last }) =>
      votes
        .filter((vote) => vote.index === index && vote.ballot < ballot && vote.ballot >= (last?.ballot ?? 0))
        .flatMap((vote) => (vote.id === last?.id ? [] : [[vote.id, id] as const])),
    );
  }

  /**
   * The highest ballot b such that q guardians have promised b or later; 0 if there is none. A guardian that sees it
   * promises b at once.
   */
  get promisedByQuorum(): number {
    const highest = new Map<GuardianIndex, number>();
    for (const { index, ballot } of this.#promises.values())
      highest.set(index, Math.max(ballot, highest.get(index) ?? 0));
    return this.size.highestWithApprovalQuorum(highest.values()) ?? 0;
  }

  /** Guardians that have voted in a ballot. */
  votersIn(ballot: number): readonly GuardianIndex[] {
    return [...this.#votes.values()].filter((vote) => vote.ballot === ballot).map(({ index }) => index);
  }

  #of(ballot: number): readonly KnownPromise[] {
    return [...this.#promises.values()].filter((promise) => promise.ballot === ballot);
  }

  #isQuorum(promises: readonly KnownPromise[]): boolean {
    return this.size.hasApprovalQuorum(promises.map(({ index }) => index));
  }

  /** Picks promises from q distinct guardians, including one that reports `top` if it is given. */
  #some(promises: readonly KnownPromise[], top?: BallotVote): readonly StatementId[] {
    const isTop = ({ last }: KnownPromise): boolean =>
      last !== null && top !== undefined && rankOf(last) === rankOf(top);
    const first = promises.toSorted((a, b) => Number(isTop(b)) - Number(isTop(a)));
    const byGuardian = new Map<GuardianIndex, StatementId>();
    for (const { index, id } of first) if (!byGuardian.has(index)) byGuardian.set(index, id);
    return [...byGuardian.values()].slice(0, this.size.approvalThreshold);
  }
}

/** A key shared by all votes for one outcome in one ballot. */
const rankOf = ({ ballot, outcome }: BallotVote): string => `${ballot} ${keyOf(outcome)}`;

/** The Paxos rule: a vote must repeat the outcome, which must be unique, of the highest last vote in its promises. */
function allows(promises: readonly KnownPromise[], outcome: ReshareOutcome): boolean {
  const lastVotes = promises.flatMap(({ last }) => (last === null ? [] : [last]));
  if (lastVotes.length === 0) return true;
  const highest = Math.max(...lastVotes.map((last) => last.ballot));
  return lastVotes.every((last) => last.ballot < highest || keyOf(last.outcome) === keyOf(outcome));
}

const invalid = (message: string): ProtocolError => new ProtocolError('VOTE_INVALID', message);
