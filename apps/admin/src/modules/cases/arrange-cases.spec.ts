import { describe, expect, it } from '@jest/globals';
import type { CaseSummary } from '@wardkeep/operator';
import { arrangeCases, type ColumnName, NEWEST_FIRST } from './arrange-cases.js';

const CASES = [
  {
    claimId: 'Xa1',
    name: 'MUNOZ, ADA, 1984-02-29',
    words: ['legal', 'winner'],
    openedAt: 3,
    approvals: 0,
    assignedTo: 'maria',
  },
  {
    claimId: 'Yb2',
    name: null,
    words: ['thank', 'year'],
    openedAt: 2,
    approvals: 2,
    progress: { stage: 'approved', tasks: [] },
    assignedTo: 'nora',
  },
  {
    claimId: 'Zc3',
    name: 'ABEL, ADA, 1990-01-01',
    words: ['wave', 'sausage'],
    openedAt: 1,
    approvals: 1,
    lastNote: 'Calls at noon',
  },
].map((summary) => ({
  progress: { stage: 'voting', tasks: summary.claimId === 'Zc3' ? [{ kind: 'vote' }] : [] },
  assignedTo: null,
  lastNote: null,
  ...summary,
})) as unknown as readonly CaseSummary[];

const found = (typed: string, sorting = NEWEST_FIRST): string =>
  arrangeCases(CASES, typed, sorting)
    .map(({ claimId }) => claimId[0])
    .join('');

describe('when an operator searches cases', () => {
  it.each([
    ['a blank query', ' ', 'XYZ'],
    ['a name with diacritics', 'Muñoz', 'X'],
    ['names in another order', 'ada, muñoz', 'X'],
    ['a part of a name', 'ada', 'XZ'],
    ['verification words', 'Thank year', 'Y'],
    ['an id', 'zC3', 'Z'],
    ['an operator', 'Maria', 'X'],
    ['a note', 'noon', 'Z'],
    ['verification words of two different cases', 'legal year', ''],
  ])('filters by %s', (_, typed, expected) => {
    expect(found(typed)).toBe(expected);
  });
});

describe('when cases are sorted', () => {
  it.each<[ColumnName, string]>([
    ['opened', 'ZYX'],
    ['name', 'YZX'],
    ['approvals', 'XZY'],
    ['status', 'ZXY'],
    ['assignee', 'XYZ'],
  ])('sorts by %s, ascending and descending', (by, expected) => {
    expect(found('', { by, isDescending: false })).toBe(expected);
    expect(found('', { by, isDescending: true })).toBe([...expected].reverse().join(''));
  });
});
