import { describe, expect, it } from '@jest/globals';
import type { Unsigned } from '../story.fixture.js';
import { correctedApproval, correctionsOf } from './corrections.js';
import { findEffectiveVote, type Vote } from './vote.js';

const signed = (id: string, replaces?: string, decision = 'approve'): Unsigned => ({
  decision,
  guardian: 1,
  statement: { id, body: { replaces } },
});
const ballotsWith = (...votes: Vote[]) => [{ votes: votes.map((vote) => ({ vote })) }];

describe('a guardian’s corrections', () => {
  const first: Vote = signed('first');

  it.each(['abc', 'acb', 'bac', 'bca', 'cab', 'cba'])(
    'are the same on every node if he replaces one approval several times, and they arrive in the order %s',
    (order) => {
      const rivals = order.split('').map((id) => signed(id, 'first'));
      const chain = correctionsOf(first, ballotsWith(first, ...rivals));
      expect(chain.map(({ vote }) => vote.statement.id)).toEqual(['first', 'a']);
    },
  );

  it('include no rejection', () => {
    expect(correctionsOf(first, ballotsWith(first, signed('no', 'first', 'reject')))).toEqual([{ vote: first }]);
  });

  it('give the date of the last one', () => {
    const ballots = ballotsWith(signed('third', 'second'), first, signed('second', 'first'));
    expect(correctedApproval(first, ballots).id).toBe('third');
  });

  it('leave the date of an approval that none replaces, even if it counts in no ballot', () => {
    expect(correctedApproval(first, ballotsWith(first)).id).toBe('first');
    expect(correctedApproval(first, ballotsWith()).id).toBe('first');
  });

  it.each([1, 2, 3])('make the last of %i approvals his effective vote', (count) => {
    const votes = [first, signed('second', 'first'), signed('third', 'second')].slice(0, count);
    expect(findEffectiveVote(votes, 1)).toBe(votes.at(-1));
  });
});
