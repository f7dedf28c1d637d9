import { expect, it } from '@jest/globals';
import type { HeirsBackupStatus } from '@wardkeep/client/internal';
import { heirsLines, openedLines } from './claim.view.js';

it("counts an heir's waiting item, and gives only the reasons for those that are not hers", () => {
  const blocked = ['DELAY_NOT_OVER', 'NOT_MATCHED', 'NOT_MATCHED', 'EXECUTOR_NOT_NAMED'].map(
    (missing) => ({ backupId: 'b', committedAt: 0, missing, at: null, joined: null }) as HeirsBackupStatus,
  );
  const [count, ...lines] = openedLines(1, 1, blocked);
  expect(count).toBe('1 of 2 opened.');
  expect(lines).toHaveLength(3);
  expect(lines.filter((line) => line.startsWith('Backup b'))).toEqual([lines[0]]);
  expect(lines[0]).toContain('the waiting time is not over');
});

it('says that guardians have declined an item, and that another claim has received one', () => {
  const item = { backupId: 'b', committedAt: 0, missing: null, at: null, joined: null, together: null };
  expect(heirsLines([{ ...item, missing: 'NOT_MATCHED', isDeclined: true }])).toEqual([
    expect.stringContaining('have not confirmed you as its heir'),
  ]);
  expect(heirsLines([{ ...item, releasedToOtherAt: 0 }])[1]).toContain('already released under another claim');
});
