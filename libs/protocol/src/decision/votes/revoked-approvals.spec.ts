import { expect, it } from '@jest/globals';
import { Story, type Claim } from '../story.fixture.js';
import { beforeLastRevocation } from './revoked-approvals.js';

const approved = () => new Story().enrol('a').claim().approve([1, 2]);
const later = (claim: Claim) => claim.story.wait(1) && claim;
const votesBefore = ({ record }: Claim) =>
  beforeLastRevocation(record)
    ?.ballots[0].votes.map(({ vote }) => `${vote.decision} ${vote.guardian}`)
    .sort();

it('finds no revocation in a rejection by a guardian who never approved', () => {
  expect(beforeLastRevocation(approved().reject(3).record)).toBeNull();
});

it('keeps the votes of the revocation’s own moment, and drops later ones', () => {
  expect(votesBefore(later(approved().reject(1)).approve([3]))).toEqual(['approve 1', 'approve 2']);
});

it('finds the last revocation by its time, whatever the order of the votes', () => {
  const claim = later(approved().reject(1)).reject(2);
  claim.votes.reverse();
  expect(votesBefore(claim)).toEqual(['approve 1', 'approve 2', 'reject 1']);
});
