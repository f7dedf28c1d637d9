/**
 * A guardian corrects her date of death with a further approval that names the one it replaces. Only the date changes: her first
 * approval keeps its place in the quorum, so that a correction moves no deadline.
 */
import type { Ballot, Vote } from './vote.js';

type Ballots<V> = readonly Pick<Ballot<V>, 'votes'>[];

/** An approval with those that it replaces and those that replace it, oldest first. */
export function correctionsOf<V extends { readonly vote: Vote }>(approval: Vote, ballots: Ballots<V>): V[] {
  // If a corrupt guardian replaces one approval twice, the ids make every node follow the same one.
  const own = ballots
    .flatMap(({ votes }) => votes)
    .filter(({ vote }) => vote.guardian === approval.guardian && vote.decision === 'approve')
    .sort(
      (a, b) => Number(a.vote.statement.id > b.vote.statement.id) - Number(a.vote.statement.id < b.vote.statement.id),
    );
  const upTo = (id: string | undefined): V[] => {
    const found = own.find(({ vote }) => vote.statement.id === id);
    return found === undefined ? [] : [...upTo(found.vote.statement.body.replaces), found];
  };
  const after = (id: string): V[] => {
    const found = own.find(({ vote }) => vote.statement.body.replaces === id);
    return found === undefined ? [] : [found, ...after(found.vote.statement.id)];
  };
  return [...upTo(approval.statement.id), ...after(approval.statement.id)];
}

/** The statement with the date of death that an approver gives now. */
export const correctedApproval = (approval: Vote, ballots: Ballots<{ readonly vote: Vote }>): Vote['statement'] =>
  (correctionsOf(approval, ballots).at(-1)?.vote ?? approval).statement;
