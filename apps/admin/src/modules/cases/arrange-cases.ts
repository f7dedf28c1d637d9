import { CASE_STAGES, type CaseSummary } from '@wardkeep/operator';

/** Cases with a task come first, and the others by stage. */
function rankOf(summary: CaseSummary): number {
  const { stage, tasks } = summary.progress;
  return CASE_STAGES.indexOf(stage) - (tasks.length > 0 ? CASE_STAGES.length : 0);
}

/** Ascending comparators for the inbox columns. */
export const COLUMNS = {
  name: (a, b) => (a.name ?? '').localeCompare(b.name ?? ''),
  status: (a, b) => rankOf(a) - rankOf(b),
  opened: (a, b) => a.openedAt - b.openedAt,
  approvals: (a, b) => a.approvals - b.approvals,
  assignee: (a, b) =>
    Number(a.assignedTo === null) - Number(b.assignedTo === null) ||
    (a.assignedTo ?? '').localeCompare(b.assignedTo ?? ''),
} as const satisfies Readonly<Record<string, (a: CaseSummary, b: CaseSummary) => number>>;
export type ColumnName = keyof typeof COLUMNS;

export interface Sorting {
  readonly by: ColumnName;
  readonly isDescending: boolean;
}
/** The order in which the node returns cases. */
export const NEWEST_FIRST: Sorting = { by: 'opened', isDescending: true };

/** Lower case without diacritics: a search may spell a name with or without them. */
const plain = (text: string): string => text.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();

/** Filters and sorts cases. Each term of `typed` must occur in the name, verification words, id, assignee or latest note. */
export function arrangeCases(cases: readonly CaseSummary[], typed: string, sorting: Sorting): readonly CaseSummary[] {
  const parts = plain(typed)
    .split(/[\s,]+/)
    .filter((part) => part !== '');
  const compare = COLUMNS[sorting.by];
  return cases
    .filter((summary) => {
      const { givenNames, surname } = summary.typedIdentity ?? {};
      const text = plain(
        [
          summary.name,
          givenNames,
          surname,
          ...summary.words,
          summary.claimId,
          summary.assignedTo,
          summary.lastNote,
        ].join(' '),
      );
      return parts.every((part) => text.includes(part));
    })
    .sort((a, b) => (sorting.isDescending ? compare(b, a) : compare(a, b)));
}
