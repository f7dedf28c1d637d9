import { describe, expect, it } from '@jest/globals';
import type { CaseStage, CaseSummary } from '@wardkeep/operator';
import { countOf, type FilterName, FILTERS } from './use-cases.js';

const NAMES = Object.keys(FILTERS) as FilterName[];
function filtersOf(status: CaseSummary['status'], stage: CaseStage, ...kinds: string[]): string {
  const progress = { stage, tasks: kinds.map((kind) => ({ kind })), hasVeto: stage === 'vetoed' };
  return NAMES.filter((name) => FILTERS[name].fits({ status, progress } as unknown as CaseSummary)).join(' ');
}

describe('when cases are filtered', () => {
  it('filters by stage and pending tasks, not by status', () => {
    expect(filtersOf('approved', 'matching', 'match')).toBe('vote all');
    expect(filtersOf('approved', 'matching')).toBe('others all');
    expect(filtersOf('approved', 'waiting')).toBe('waiting all');
    expect(filtersOf('approved', 'ready')).toBe('ready all');
    expect(filtersOf('open', 'vetoed')).toBe('vetoed all');
    expect(filtersOf('released', 'released', 'match')).toBe('vote released all');
    expect(filtersOf('expired', 'expired')).toBe('closed all');
  });

  it("derives the count of each filter from the node's counts", () => {
    const counts = { open: 4, approved: 9, released: 1, rejected: 1, vetoed: 1, withdrawn: 1, expired: 1 };
    const groups = { todo: 2, others: 3, waiting: 5, ready: 6, vetoed: 7 };
    expect(NAMES.map((name) => countOf(name, { counts, groups }))).toEqual([2, 3, 5, 6, 7, 1, 4, 18]);
  });
});
