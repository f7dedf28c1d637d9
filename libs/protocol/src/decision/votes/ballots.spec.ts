import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../../membership/federation-size.js';
import { START, Story, type Unsigned } from '../story.fixture.js';
import { countsIn, findLastLowering, hasLatestCutoff } from './cutoff.js';
import { matchesIn, onlyMatchers } from './matched-ballot.js';
import { ballotsOf, tallyBallot } from './vote.js';

const matchAt = (issuedAt: number, index = 1) => ({ by: { index, epoch: 1 }, issuedAt, knownAt: START });

describe('the cutoff of a ballot', () => {
  const since = { epoch: 1, at: START };

  it.each([
    [-1, false],
    [0, true],
    [1, true],
  ])('decides whether a statement or a match from %i ms after it counts: %s', (offset, counts) => {
    const ballot = { ...new Story().claim().record.ballots[0], since };
    expect(countsIn(ballot, { by: { epoch: 1 }, body: { issuedAt: START + offset } })).toBe(counts);
    expect(matchesIn(ballot, [matchAt(START + offset)])).toHaveLength(Number(counts));
  });

  it('excludes nothing if there is none', () => {
    expect(countsIn({}, { by: { epoch: 1 }, body: { issuedAt: 0 } })).toBe(true);
  });

  it('is the latest only if the last ballot has the same, or neither has one', () => {
    const lowered = { since: { ...since, epoch: 2 } };
    expect(hasLatestCutoff({ since }, [{ since }, lowered])).toBe(false);
    expect(hasLatestCutoff(lowered, [{ since }, lowered])).toBe(true);
    expect(hasLatestCutoff({}, [{}, lowered])).toBe(false);
    expect(hasLatestCutoff({}, [{}])).toBe(true);
  });

  it('moves with a reshare that lowers q, although n − q grows', () => {
    const story = new Story()
      .reshare({ size: FederationSize.of(5, 3, 4) })
      .reshare({ size: FederationSize.of(5, 3, 3) });
    expect(findLastLowering(story.membership.chain)?.config.epoch).toBe(3);
  });
});

it('counts an approval for an item only with its guardian’s match, but a rejection without one', () => {
  const { ballots, claimId } = new Story().claim().approve().reject(4).record;
  const { approvals, rejecters } = tallyBallot(onlyMatchers(ballots[0], [matchAt(START, 2)]), claimId);
  expect([[...approvals.keys()], [...rejecters]]).toEqual([[2], [4]]);
});

it('carries a vouched vote into the next config without inventing a time of arrival', () => {
  const { story, votes } = new Story().claim().approve([1]);
  const { vote } = votes[0]!;
  const vouch: Unsigned = { by: story.wait(1).reshare().by(1), body: { voteId: vote.statement.id } };
  const ballots = ballotsOf([{ vote }], [{ vouch, knownAt: story.now }], story.membership);
  expect(ballots.at(-1)?.votes).toEqual([{ vote }]);
});
