import { expect, it } from '@jest/globals';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { countLeft, groupOthers, withAnswers } from './other-items.js';

/** An id starts with its key's name. */
const reportOf = (ids: readonly string[], willStatus = 'needs-backup') =>
  ({
    items: ids.map((backupId) => ({ backupId, madeBy: backupId[0], isOfOtherKey: true, status: 'ready' })),
    wills: [{ backupId: 'will', status: willStatus }],
    progress: { restored: 1, total: 1, others: [...ids, 'will'], unavailable: [] },
  }) as unknown as ClaimStatusReport;

it('asks once for each key, and separately for a will whose key is unknown', () => {
  expect(groupOthers(reportOf(['a1', 'a2']))).toEqual([['a1', 'a2', 'will']]);
  expect(groupOthers(reportOf(['a1'], 'needs-meeting'))).toEqual([['a1'], ['will']]);
  expect(groupOthers(reportOf(['a1', 'b1', 'a2']))).toEqual([['a1', 'a2'], ['b1'], ['will']]);
});

it('counts an item until she disowns it, and keeps it listed even then', () => {
  const { items, progress } = withAnswers(reportOf(['a', 'b']), (id) =>
    id === 'a' ? 'mine' : id === 'b' ? 'not-mine' : null,
  );
  expect(progress).toMatchObject({ total: 2, others: ['will'] });
  expect(countLeft(progress)).toBe(2);
  expect(items).toMatchObject([{ isOfOtherKey: false }, { isOfOtherKey: true }]);
});

it('counts a disowned item again once its key has proved to be hers', () => {
  const progress = { restored: 1, total: 2, isLockedOut: false, unavailable: [] };
  expect(countLeft(withAnswers({ ...reportOf(['a']), progress }, () => 'not-mine').progress)).toBe(1);
});

it('reminds her after the claim has expired, except of what she has disowned', () => {
  const unavailable = ['a', 'b'].map((backupId) => ({ backupId, reason: 'expired' }));
  const report = { items: [], progress: { restored: 1, total: 3, unavailable } } as unknown as ClaimStatusReport;
  const { progress } = withAnswers(report, (id) => (id === 'b' ? 'not-mine' : null));
  expect(progress).toMatchObject({ total: 2, unavailable: [{ backupId: 'a' }] });
});
