/** Looks back at a claim from before a guardian took her approval back. */
import type { ClaimRecord } from '../owner/records.js';
import type { Ballot, KnownVote } from './vote.js';

/** The claim without its last rejection by an approver, and without later votes; null if no approver has rejected it. */
export function beforeLastRevocation(claim: ClaimRecord): ClaimRecord | null {
  const all = claim.ballots.flatMap(({ votes }) => votes).sort((a, b) => a.knownAt - b.knownAt);
  const approvers = all.filter(({ vote }) => vote.decision === 'approve').map(({ vote }) => vote.guardian);
  const last = all.findLast(({ vote }) => vote.decision === 'reject' && approvers.includes(vote.guardian));
  if (last === undefined) return null;
  const before = (ballot: Ballot<KnownVote>): Ballot<KnownVote> => ({
    ...ballot,
    votes: ballot.votes.filter(
      ({ vote, knownAt }) => vote.statement !== last.vote.statement && knownAt <= last.knownAt,
    ),
  });
  const [first, ...others] = claim.ballots;
  return { ...claim, ballots: [before(first), ...others.map(before)] };
}
