import { describe, expect, it } from '@jest/globals';
import { isPartialReport, type PolledReport } from './partial-report.js';

const report = (responders: readonly number[], rest: object = {}): PolledReport => ({
  status: 'approved',
  approvalsNeeded: 3,
  decisions: [],
  heirs: null,
  guardians: [1, 2, 3, 4].map((index) => ({ index, outcome: responders.includes(index) ? 'ok' : 'unreachable' })),
  ...rest,
});
const backup = (status: string) => ({ backups: [{ backupId: 'a', status }] });
const [ALL, THREE, TWO] = [
  [1, 2, 3, 4],
  [1, 2, 3],
  [1, 2],
];
const OPEN = backup('releasable');
const LISTED = [{ backupId: 'a' }];

describe('isPartialReport', () => {
  it.each([
    ['fewer than a quorum respond', report(ALL), report(TWO)],
    ['a backup goes with a guardian', report(ALL, OPEN), report(THREE)],
    ['a backup goes while another guardian returns', report(THREE, OPEN), report([2, 3, 4])],
    ['an open backup waits again without a guardian', report(ALL, OPEN), report(THREE, backup('waiting'))],
    ['a will goes with a guardian', report(ALL, { wills: LISTED }), report(THREE)],
    ["an heir's item goes with a guardian", report(ALL, { heirs: LISTED }), report(THREE)],
  ])('keeps the last status if %s', (_, shown, latest) => {
    expect(isPartialReport(shown, latest)).toBe(true);
  });

  it.each([
    ['a quorum says the same', report(ALL, OPEN), report(THREE, OPEN)],
    ['the same guardians no longer list a backup', report(TWO, OPEN), report(TWO)],
    ['the claim has ended', report(ALL, OPEN), report(TWO, { status: 'vetoed' })],
    ['the backup is vetoed', report(ALL, OPEN), report(THREE, backup('vetoed'))],
    ['the backup is unavailable', report(ALL, OPEN), report(THREE, { unavailable: LISTED })],
    ['there is a new vote', report(ALL), report(TWO, { decisions: [{ guardian: 1 }] })],
    ['a guardian has left', report(ALL, OPEN), report(ALL, { guardians: report(ALL).guardians.slice(1) })],
  ])('takes the new status if %s', (_, shown, latest) => {
    expect(isPartialReport(shown, latest)).toBe(false);
  });
});
