import { type CaseView, knownWaitEnd } from '@wardkeep/operator';

type Vote = CaseView['votes'][number];
type Entry = CaseView['timeline'][number];

/** A signed statement, or an outcome that follows from statements. */
export type CaseStep =
  | { readonly kind: 'signed'; readonly at: number; readonly entry: Entry; readonly vote: Vote | null }
  | { readonly kind: 'approved' | 'delay'; readonly at: number };

/** A case's history in the order this node received it, and the end of the waiting period if one is running. */
export function caseSteps(
  caseView: Pick<CaseView, 'timeline' | 'votes' | 'approvedAt' | 'progress' | 'awaitedGuardians'>,
): readonly CaseStep[] {
  const { timeline, votes, approvedAt } = caseView;
  const waitEndsAt = knownWaitEnd(caseView);
  const signed = timeline.map((entry): CaseStep => {
    const vote = votes.find(({ id }) => id === entry.id) ?? null;
    return { kind: 'signed', at: entry.receivedAt, entry, vote };
  });
  const outcomes: CaseStep[] = [
    ...(approvedAt === null ? [] : [{ kind: 'approved' as const, at: approvedAt }]),
    ...(waitEndsAt === null ? [] : [{ kind: 'delay' as const, at: waitEndsAt }]),
  ];
  // The sort is stable, so an outcome follows the statement that caused it.
  return [...signed, ...outcomes].sort((a, b) => a.at - b.at);
}
