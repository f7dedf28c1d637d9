// @tier ci
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { isProtocolError } from '../errors.js';
import { FederationSize, type GuardianIndex } from '../membership/federation-size.js';
import type { StatementId } from '../statements/fields.js';
import { Ballots, type BallotVote, type ReshareOutcome } from './ballots.js';

const ABORT: ReshareOutcome = { decision: 'abort' };
const commitTo = (root: string): ReshareOutcome => ({ decision: 'commit', courseId: 'course' as StatementId, root });
/** A lying coordinator can get two different outcomes prepared. */
const PREPARED = [commitTo('a'), commitTo('b')];
const MAX_BALLOT = 6;

/** Every statement signed in one reshare, any of which could be shown to any guardian. */
class Reshare {
  readonly ballots: Ballots;
  readonly votes: BallotVote[] = [];
  readonly promised = new Map<number, number>();
  readonly #promises: { readonly id: StatementId; readonly ballot: number }[] = [];
  #count = 0;

  constructor(
    readonly size: FederationSize,
    readonly liars: number,
  ) {
    this.ballots = new Ballots(size);
  }

  get honest(): readonly GuardianIndex[] {
    return this.all.slice(this.liars);
  }

  get all(): readonly GuardianIndex[] {
    return Array.from({ length: this.size.guardians }, (_, at) => (at + 1) as GuardianIndex);
  }

  promise(index: GuardianIndex, ballot: number, lastVoteId = this.lastOf(index)): void {
    const id = this.#id();
    this.ballots.addPromise({ id, index, ballot, lastVoteId });
    this.#promises.push({ id, ballot });
    this.promised.set(index, Math.max(ballot, this.promised.get(index) ?? 0));
  }

  vote(index: GuardianIndex, ballot: number, outcome: ReshareOutcome, promiseIds: readonly StatementId[]): void {
    const vote = { id: this.#id(), index, ballot, outcome, promiseIds };
    this.ballots.addVote(vote);
    this.votes.push(vote);
  }

  lastOf(index: GuardianIndex): StatementId | null {
    const own = this.votes.filter((vote) => vote.index === index);
    return own.toSorted((a, b) => b.ballot - a.ballot)[0]?.id ?? null;
  }

  /** Tries to vote for anything, with any promises that there are for that ballot. */
  lie(index: GuardianIndex, ballot: number, which: number): void {
    const outcome = [ABORT, ...PREPARED][which % 3]!;
    const ids = this.#promises.filter((promise) => promise.ballot === ballot).map(({ id }) => id);
    const rotated = ids.map((_, at) => ids[(at + which) % ids.length]!);
    for (let count = 0; count <= rotated.length; count++) {
      try {
        this.vote(index, ballot, outcome, rotated.slice(0, count));
        return;
      } catch (error) {
        if (!isProtocolError(error, 'VOTE_INVALID')) throw error;
      }
    }
  }

  /** What may be voted for, with the promises that allow it. */
  choices(ballot: number): readonly (readonly [ReshareOutcome, readonly StatementId[]])[] {
    if (ballot === 0) return PREPARED.map((outcome) => [outcome, []] as const);
    return this.ballots.choices(ballot).flatMap(({ outcome, promiseIds }) => {
      return (outcome === null ? PREPARED : [outcome]).map((each) => [each, promiseIds] as const);
    });
  }

  /** Outcomes that q guardians have voted for in one ballot. */
  get decided(): ReadonlySet<string> {
    const counts = new Map<string, Set<number>>();
    for (const { ballot, outcome, index } of this.votes) {
      const key = JSON.stringify([ballot, outcome]);
      counts.set(key, (counts.get(key) ?? new Set()).add(index));
    }
    const enough = [...counts].filter(([, { size }]) => size >= this.size.approvalThreshold);
    return new Set(enough.map(([key]) => JSON.stringify((JSON.parse(key) as unknown[])[1])));
  }

  /** Guardians whose votes and promises contradict each other. */
  get provedLiars(): readonly GuardianIndex[] {
    const broken = this.ballots.brokenPromises.map(([voteId]) => this.votes.find(({ id }) => id === voteId)!.index);
    return [...new Set(broken)];
  }

  #id(): StatementId {
    return `statement ${String(this.#count++)}` as StatementId;
  }
}

interface Step {
  readonly who: number;
  readonly ballot: number;
  readonly isPromise: boolean;
  readonly which: number;
}
const step = fc.record({
  who: fc.nat({ max: 9 }),
  ballot: fc.nat({ max: MAX_BALLOT }),
  isPromise: fc.boolean(),
  which: fc.nat({ max: 20 }),
});

/** Honest guardians keep the rules; liars sign whatever others accept. */
function applyStep(reshare: Reshare, { who, ballot, isPromise, which }: Step): void {
  const index = reshare.all[who % reshare.all.length]!;
  const isHonest = reshare.honest.includes(index);
  const promised = reshare.promised.get(index) ?? 0;
  if (isPromise) {
    if (ballot === 0 || (isHonest && ballot <= promised)) return;
    const own = reshare.votes.filter((vote) => vote.index === index && vote.ballot < ballot);
    if (isHonest) reshare.promise(index, ballot);
    else reshare.promise(index, ballot, [null, ...own.map(({ id }) => id)][which % (own.length + 1)]);
    return;
  }
  if (!isHonest) {
    reshare.lie(index, ballot, which);
    return;
  }
  const hasVoted = reshare.votes.some((vote) => vote.index === index && vote.ballot === ballot);
  if (ballot !== promised || hasVoted) return;
  const choices = reshare.choices(ballot);
  const choice = choices[which % Math.max(1, choices.length)];
  if (choice !== undefined) reshare.vote(index, ballot, ...choice);
}

const SIZES = [
  [3, 2, 0],
  [3, 3, 2],
  [4, 3, 1],
  [5, 3, 0],
  [5, 4, 2],
  [7, 5, 2],
] as const;

describe.each(SIZES)('ballots with %d guardians, a quorum of %d and %d liars', (guardians, quorum, liars) => {
  const majority = Math.floor(guardians / 2) + 1;
  const begin = (): Reshare => new Reshare(FederationSize.of(guardians, majority, quorum), liars);
  const steps = fc.array(step, { minLength: 25 * guardians, maxLength: 60 * guardians });

  it('never decide two outcomes', async () => {
    let decisions = 0;
    await fc.assert(
      fc.property(steps, (all) => {
        const reshare = begin();
        for (const each of all) applyStep(reshare, each);
        expect(reshare.decided.size).toBeLessThan(2);
        expect(reshare.provedLiars.filter((index) => reshare.honest.includes(index))).toEqual([]);
        expect(reshare.ballots.certificate() === null).toBe(reshare.decided.size === 0);
        decisions += reshare.decided.size;
      }),
      { numRuns: 400 },
    );
    expect(decisions).toBeGreaterThan(0);
  });

  if (guardians - liars >= quorum)
    it('let any q honest guardians reach a decision, or detect that it needs manual settlement', async () => {
      let decisions = 0;
      await fc.assert(
        fc.property(steps, fc.nat(), (all, rotation) => {
          const reshare = begin();
          for (const each of all) applyStep(reshare, each);
          const { honest } = reshare;
          const some = honest.map((_, at) => honest[(at + rotation) % honest.length]!).slice(0, quorum);
          // At most the second of two ballots in a row has the parity that their last votes allow.
          const ballot = [MAX_BALLOT + 1, MAX_BALLOT + 2].find((next) => {
            for (const index of some) reshare.promise(index, next);
            return reshare.ballots.needsSettlement(next) || reshare.choices(next).length > 0;
          });
          expect(ballot).toBeDefined();
          if (reshare.ballots.needsSettlement(ballot!)) return;
          const choice = reshare.choices(ballot!)[0]!;
          for (const index of some) reshare.vote(index, ballot!, ...choice);
          expect(reshare.ballots.certificate()).toHaveLength(quorum);
          decisions += 1;
        }),
        { numRuns: 200 },
      );
      expect(decisions).toBeGreaterThan(0);
    });
  else
    it('decide nothing with only the honest guardians, who are fewer than q', () => {
      const reshare = begin();
      for (const index of reshare.honest) reshare.vote(index, 0, PREPARED[0]!, []);
      for (const ballot of [1, 2]) {
        for (const index of reshare.honest) reshare.promise(index, ballot);
        expect(reshare.choices(ballot)).toEqual([]);
      }
      expect(reshare.ballots.certificate()).toBeNull();
    });
});

describe('when 2q − n guardians lie', () => {
  it('two outcomes can be decided, so the bound is tight, and the liar is identified', () => {
    const reshare = new Reshare(FederationSize.of(3, 2, 2), 1);
    const [liar, ...honest] = reshare.all as [GuardianIndex, GuardianIndex, GuardianIndex];
    for (const index of [liar, honest[0]]) reshare.vote(index, 0, PREPARED[0]!, []);
    reshare.promise(liar, 1, null);
    reshare.promise(honest[1], 1);
    for (const index of [liar, honest[1]]) reshare.vote(index, 1, ...reshare.choices(1)[0]!);
    expect(reshare.decided.size).toBe(2);
    expect(reshare.provedLiars).toEqual([liar]);
  });
});

describe('validation of promises and votes', () => {
  const id = (text: string): StatementId => text as StatementId;
  const at = (index: number): GuardianIndex => index as GuardianIndex;
  const begin = (): Ballots => {
    const ballots = new Ballots(FederationSize.of(4, 3, 3));
    ballots.addVote({ id: id('v1'), index: at(1), ballot: 0, outcome: PREPARED[0]!, promiseIds: [] });
    ballots.addPromise({ id: id('p1'), index: at(1), ballot: 2, lastVoteId: id('v1') });
    for (const index of [2, 3]) {
      ballots.addPromise({ id: id(`p${index}`), index: at(index), ballot: 2, lastVoteId: null });
      ballots.addPromise({ id: id(`q${index}`), index: at(index), ballot: 1, lastVoteId: null });
    }
    return ballots;
  };
  const all = ['p1', 'p2', 'p3'].map(id);
  const vote = { id: id('v2'), index: at(2), ballot: 2, outcome: PREPARED[0]!, promiseIds: all };

  it('accepts valid ones, and reports which outcomes may be voted for', () => {
    const ballots = begin();
    expect(ballots.choices(2)).toEqual([{ outcome: PREPARED[0], promiseIds: all }]);
    expect(ballots.promisedByQuorum).toBe(2);
    ballots.addVote(vote);
    ballots.addPromise({ id: id('p4'), index: at(2), ballot: 3, lastVoteId: id('v2') });
  });

  it.each([
    ['another value than the highest last vote', { outcome: PREPARED[1]! }],
    ['an abort in an even ballot', { outcome: ABORT }],
    ['a commit in an odd ballot', { ballot: 1 }],
    ['promises for another ballot', { promiseIds: [...all.slice(0, 2), id('q3')] }],
    ['promises of fewer than q', { promiseIds: all.slice(0, 2) }],
    ['one promise three times', { promiseIds: [all[1]!, all[1]!, all[1]!] }],
    ['an unknown promise', { promiseIds: [...all, id('p9')] }],
    ['promises in ballot 0', { ballot: 0 }],
  ])('throws VOTE_INVALID for %s', (_, change) => {
    expect(() => begin().addVote({ ...vote, ...change })).toThrow(expect.objectContaining({ code: 'VOTE_INVALID' }));
  });

  it.each([
    ['an unknown last vote', { lastVoteId: id('v9') }],
    ["another guardian's last vote", { lastVoteId: id('v1') }],
    ['ballot 0', { ballot: 0 }],
    ['a last vote in the same ballot', { lastVoteId: id('v2'), ballot: 2 }],
  ])('throws VOTE_INVALID for a promise with %s', (_, change) => {
    const promise = { id: id('p8'), index: at(2), ballot: 3, lastVoteId: null };
    const ballots = begin();
    ballots.addVote(vote);
    const applyStep = () => ballots.addPromise({ ...promise, ...change });
    expect(applyStep).toThrow(expect.objectContaining({ code: 'VOTE_INVALID' }));
  });

  it('requires manual settlement when the highest last votes conflict', () => {
    const ballots = new Ballots(FederationSize.of(4, 3, 3));
    for (const [index, outcome] of PREPARED.entries())
      ballots.addVote({ id: id(`v${index}`), index: at(index + 1), ballot: 0, outcome, promiseIds: [] });
    for (const index of [0, 1]) {
      ballots.addPromise({ id: id(`p${index}`), index: at(index + 1), ballot: 2, lastVoteId: id(`v${index}`) });
    }
    ballots.addPromise({ id: id('p2'), index: at(3), ballot: 2, lastVoteId: null });
    expect([ballots.choices(2), ballots.needsSettlement(2)]).toEqual([[], true]);
  });
});
