/** Ballots that count only the guardians who have also matched one item to the claim. Times are milliseconds since 1970. */
import { countsIn } from './cutoff.js';
import type { Ballot, KnownVote } from './vote.js';

/** A guardian's match of an item, and when this node accepted it. */
export interface KnownMatch {
  readonly by: { readonly index: number; readonly epoch: number };
  readonly issuedAt: number;
  readonly knownAt: number;
}

/** The matches that are recent enough for a ballot. */
export const matchesIn = <Match extends KnownMatch>(ballot: Ballot<KnownVote>, matches: readonly Match[]): Match[] =>
  matches.filter(({ by, issuedAt }) => countsIn(ballot, { by, body: { issuedAt } }));

/** Keeps the approvals whose guardians have matched the item, dated by the match. */
export function onlyMatchers(ballot: Ballot<KnownVote>, matches: readonly KnownMatch[]): Ballot<KnownVote> {
  const counted = matchesIn(ballot, matches);
  const votes = ballot.votes.flatMap(({ vote, knownAt }): KnownVote[] => {
    if (vote.decision === 'reject') return [{ vote, knownAt }];
    const own = counted.find(({ by }) => by.index === vote.by.index);
    return own === undefined ? [] : [{ vote, knownAt: Math.max(knownAt, own.knownAt) }];
  });
  return { ...ballot, votes };
}
