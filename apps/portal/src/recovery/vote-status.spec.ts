import { describe, expect, it } from '@jest/globals';
import type { ClaimSummary } from '@wardkeep/client/internal';
import { voteStatus } from './vote-status.js';

function votesOf(status: ClaimSummary['status']): string[] {
  const guardians = [1, 3].map((index) => ({ index, outcome: 'unreachable' }));
  const report = { status, approvals: [1], rejections: [2], guardians } as unknown as ClaimSummary;
  return [1, 2, 3, 4].map((index) => voteStatus(index, report));
}

describe("a guardian's vote", () => {
  it('is pending while the claim is open', () => {
    expect(votesOf('open')).toEqual(['approved', 'rejected', 'offline', 'open']);
  });

  it.each(['approved', 'released', 'rejected', 'vetoed', 'withdrawn', 'expired'] as const)(
    'is not pending once the claim is %s',
    (status) => {
      expect(votesOf(status)).toEqual(['approved', 'rejected', 'undecided', 'undecided']);
    },
  );
});

it('does not show a guardian as offline that has asked to wait', () => {
  const guardians = [{ index: 1, outcome: 'unreachable', code: 'RATE_LIMITED' }] as const;
  expect(voteStatus(1, { status: 'open', approvals: [], rejections: [], guardians })).toBe('open');
});
