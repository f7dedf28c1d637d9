import { describe, expect, it } from '@jest/globals';
import { failedResult, formatSlowest, formatTally, resultOfFile, sumResults } from '#scripts/test/tally.mjs';

const testsWith = (...statuses: string[]) => statuses.map((status) => ({ status, ancestorTitles: ['a'], title: 'b' }));
const judge = (tests: ReturnType<typeof testsWith>, failure = '', selection = {}) =>
  resultOfFile(
    { file: 'x.spec.ts', seconds: 1, tests, failure },
    { isFiltered: false, isWholeSuite: true, ...selection },
  );

describe('the result of a spec file', () => {
  it('counts pending and to-do tests as skipped, and names them', () => {
    expect(judge(testsWith('passed', 'failed', 'failed', 'pending', 'todo'), 'why')).toMatchObject({
      passed: 1,
      failed: 2,
      skipped: 2,
      skips: ['x.spec.ts › a › b', 'x.spec.ts › a › b'],
    });
  });

  it('counts a file that could not run as one failure, and gives the reason without colours', () => {
    expect(judge([], '\u001b[31mred\u001b[39m\n')).toMatchObject({
      failed: 1,
      failures: [{ file: 'x.spec.ts', text: 'red' }],
    });
  });

  it('does not count the tests that the PostgreSQL suite runs as skipped', () => {
    const onPostgres = { status: 'pending', ancestorTitles: ['failover (needs PostgreSQL)'], title: 'b' };
    expect(judge([...testsWith('passed'), onPostgres])).toMatchObject({ passed: 1, failed: 0, skipped: 0 });
  });

  it("fails if the suite's title pattern selects none of its tests, but not if the caller's does", () => {
    expect(judge(testsWith('pending'), '', { isFiltered: true }).failed).toBe(1);
    expect(judge(testsWith('pending', 'passed'), '', { isFiltered: true })).toMatchObject({ failed: 0, skipped: 0 });
    expect(judge(testsWith('pending'), '', { isFiltered: true, isWholeSuite: false }).failed).toBe(0);
  });
});

describe('the summary of a run', () => {
  it('names the slowest files first', () => {
    const files = [3, 9, 5].map((seconds) => ({ file: `${seconds}.spec.ts`, seconds }));
    expect(formatSlowest(files, 2)).toBe('    9 s  9.spec.ts\n    5 s  5.spec.ts\n');
  });

  it('sums all results into the closing line', () => {
    const sum = sumResults([judge(testsWith('passed', 'passed', 'pending')), failedResult('e2e', 'no report')]);
    expect(formatTally(sum)).toBe('2 passed, 1 failed, 1 skipped');
    expect(sum.failures).toEqual([{ file: 'e2e', text: 'no report' }]);
  });

  it('has zero counts without any result', () => {
    expect(formatTally(sumResults([]))).toBe('0 passed, 0 failed, 0 skipped');
  });
});
