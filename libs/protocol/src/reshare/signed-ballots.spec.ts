import { describe, expect, it } from '@jest/globals';
import { CLAIM_ID, codeOf } from '../claims/claims.fixture.js';
import { FIRST, guardianStatement } from '../membership/members.fixture.js';
import { verifyGuardianStatement } from '../membership/guardian-statement.js';
import { Ballots } from './ballots.js';
import { addSignedBallot, type SignedBallot } from './decision.js';

const { config, membership, indexes } = FIRST;
const { size } = membership;
const q = size.approvalThreshold;
const voters = indexes.slice(0, q);
const VALUE = { successorId: CLAIM_ID, courseId: CLAIM_ID, root: CLAIM_ID, decision: 'commit' };

/** Signs a statement on one reshare, and reads it as a node would. */
function signed(index: number, type: SignedBallot['body']['type'], fields: object): SignedBallot {
  const text = guardianStatement(config, index, type, { reshareId: CLAIM_ID, ...fields });
  return verifyGuardianStatement(text, type, membership);
}

describe('signed reshare ballots', () => {
  const vote = (index: number, fields: object = {}) =>
    signed(index, 'reshare-vote', { ballot: 0, ...VALUE, ...fields });
  const promise = (index: number, ballot: number, lastVoteId: string | null) =>
    signed(index, 'reshare-promise', { ballot, lastVoteId });

  it('commit with q votes in ballot 0', () => {
    const ballots = new Ballots(size);
    for (const index of voters) addSignedBallot(ballots, vote(index));
    expect(ballots.certificate()).toHaveLength(q);
    expect(ballots.certificate()?.[0]?.outcome).toEqual({ decision: 'commit', courseId: CLAIM_ID, root: CLAIM_ID });
  });

  it('commit in ballot 2 the outcome that one guardian voted for in ballot 0', () => {
    const ballots = new Ballots(size);
    const early = vote(voters[0]!);
    addSignedBallot(ballots, early);
    const promises = voters.map((index, at) => promise(index, 2, at === 0 ? early.id : null));
    for (const each of promises) addSignedBallot(ballots, each);
    const promiseIds = promises.map(({ id }) => id);
    for (const index of voters) addSignedBallot(ballots, vote(index, { ballot: 2, promiseIds }));
    expect(ballots.certificate()?.every(({ ballot }) => ballot === 2)).toBe(true);
  });

  it('abort with q votes in an odd ballot, and throw VOTE_INVALID without its promises', async () => {
    const ballots = new Ballots(size);
    const promises = voters.map((index) => promise(index, 1, null));
    const promiseIds = promises.map(({ id }) => id);
    const abort = (index: number) => signed(index, 'reshare-abort', { ballot: 1, promiseIds });
    const add = (each: SignedBallot) =>
      codeOf(() => {
        addSignedBallot(ballots, each);
      });
    expect(await add(abort(voters[0]!))).toBe('VOTE_INVALID');
    for (const each of promises) expect(await add(each)).toBe('none');
    for (const index of voters) expect(await add(abort(index))).toBe('none');
    expect(ballots.certificate()?.[0]?.outcome).toEqual({ decision: 'abort' });
  });
});
