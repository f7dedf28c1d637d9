/** A reshare's outcome: decided by ballots, or by operators' settlements if the ballots cannot decide. */
import { isProtocolError } from '../errors.js';
import type { FederationSize } from '../membership/federation-size.js';
import type { GuardianStatement } from '../membership/guardian-statement.js';
import type { StatementId } from '../statements/fields.js';
import type { Body } from '../statements/registry.js';
import { Ballots, type BallotPromise, type BallotVote } from './ballots.js';

/** One operator's decision, made after all operators have conferred by voice. */
export type Settlement = GuardianStatement<'reshare-settlement'>;

/** The settlements of one reshare. Each guardian's newest generation counts. */
export class Settlements {
  readonly #byGuardian = new Map<number, Settlement>();

  /** @param size - the size of the outgoing config */
  constructor(private readonly size: FederationSize) {}

  add(settlement: Settlement): void {
    const { index, generation } = settlement.by;
    if (generation > (this.#byGuardian.get(index)?.by.generation ?? 0)) this.#byGuardian.set(index, settlement);
  }

  of(index: number): Settlement | null {
    return this.#byGuardian.get(index) ?? null;
  }

  /** @returns all settlements, by ascending guardian index */
  all(): readonly Settlement[] {
    return [...this.#byGuardian.values()].toSorted((one, other) => one.by.index - other.by.index);
  }

  /** @returns identical settlements from at least q guardians, or null */
  settled(): readonly Settlement[] | null {
    const all = [...this.#byGuardian.values()];
    const alike = all.map(({ body }) => all.filter((each) => isSame(each.body, body)));
    return alike.find((equal) => this.size.hasApprovalQuorum(equal.map(({ by }) => by.index))) ?? null;
  }
}

const isSame = (one: Body<'reshare-settlement'>, other: Body<'reshare-settlement'>): boolean =>
  one.successorId === other.successorId && one.courseId === other.courseId && one.root === other.root;

/** The q votes or settlements that decide a reshare. */
export interface ReshareCertificate {
  readonly decision: 'commit' | 'abort';
  readonly votes: readonly (SignedBallot | Settlement)[];
  /** Whether operators settled it. */
  readonly isSettled: boolean;
}

/** All ballots and settlements of one reshare. */
export class Decision {
  readonly ballots: Ballots;
  readonly settlements: Settlements;
  /** Time at which `ballots.promisedByQuorum` reached its current value. */
  quorumSince: number | null = null;
  readonly #signed = new Map<StatementId, SignedBallot>();

  /**
   * @param size - the size of the outgoing config
   * @param isCompleted - whether every new guardian is active; a late abort certificate is ignored from then on
   */
  constructor(
    size: FederationSize,
    private readonly isCompleted: () => boolean,
  ) {
    this.ballots = new Ballots(size);
    this.settlements = new Settlements(size);
  }

  /**
   * Adds a vote or a promise.
   *
   * @param seenAt - when this node received it, in milliseconds since 1970
   * @returns false if it is invalid, or refers to a statement that is not known yet
   */
  add(ballot: SignedBallot, seenAt: number): boolean {
    const { promisedByQuorum } = this.ballots;
    try {
      addSignedBallot(this.ballots, ballot);
    } catch (error) {
      if (isProtocolError(error, 'VOTE_INVALID')) return false;
      throw error;
    }
    this.#signed.set(ballot.id, ballot);
    if (this.ballots.promisedByQuorum > promisedByQuorum) this.quorumSince = seenAt;
    return true;
  }

  /** The deciding certificate, if any. Settlements take precedence over votes. */
  get certificate(): ReshareCertificate | null {
    const settled = this.settlements.settled();
    if (settled !== null) {
      const decision = settled[0]?.body.successorId === null ? 'abort' : 'commit';
      return { decision, votes: settled, isSettled: true };
    }
    const votes = this.#votes();
    if (votes === null) return null;
    const [first] = votes as [BallotVote];
    const signed = votes.flatMap(({ id }) => this.#signed.get(id) ?? []);
    return { decision: first.outcome.decision, votes: signed, isSettled: false };
  }

  /** Whether the ballots cannot decide, so that operators must. */
  get needsSettlement(): boolean {
    const { ballots } = this;
    const isStuck = ballots.isSplit || ballots.needsSettlement(ballots.promisedByQuorum);
    return isStuck && this.certificate === null;
  }

  /** The committed course and root; both null unless the reshare has committed. */
  get committed(): Pick<Body<'reshare-settlement'>, 'courseId' | 'root'> {
    const settled = this.settlements.settled()?.[0];
    const outcome = this.#votes()?.[0]?.outcome;
    if (settled !== undefined) return settled.body;
    return outcome?.decision === 'commit' ? outcome : { courseId: null, root: null };
  }

  #votes(): readonly BallotVote[] | null {
    return this.ballots.certificate(this.isCompleted() ? 'commit' : undefined);
  }
}

/** A verified vote or promise. */
export type SignedBallot = GuardianStatement<'reshare-vote' | 'reshare-abort' | 'reshare-promise'>;

/**
 * Adds a verified vote or promise to its reshare's ballots.
 *
 * @throws ProtocolError VOTE_INVALID as `Ballots`
 */
export function addSignedBallot(ballots: Ballots, statement: SignedBallot): void {
  const { body } = statement;
  if (body.type === 'reshare-promise') ballots.addPromise(promiseOf(statement, body));
  else ballots.addVote(voteOf(statement, body));
}

type BodyOf<T extends SignedBallot['body']['type']> = Extract<SignedBallot['body'], { readonly type: T }>;

const promiseOf = ({ id, by }: SignedBallot, { ballot, lastVoteId }: BodyOf<'reshare-promise'>): BallotPromise => ({
  id,
  index: by.index,
  ballot,
  lastVoteId,
});

const voteOf = ({ id, by }: SignedBallot, body: BodyOf<'reshare-vote' | 'reshare-abort'>): BallotVote => {
  const { ballot, promiseIds = [] } = body;
  const outcome =
    body.type === 'reshare-abort'
      ? ({ decision: 'abort' } as const)
      : ({ decision: 'commit', courseId: body.courseId, root: body.root } as const);
  return { id, index: by.index, ballot, outcome, promiseIds };
};
