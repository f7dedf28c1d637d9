import { describe, expect, it } from '@jest/globals';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { claimTimeline } from './claim-timeline.js';

const decision = (guardian: number, decidedAt: number, decided: 'approve' | 'reject' = 'approve') => ({
  guardian,
  decision: decided,
  decidedAt,
  reason: null,
});
const reportOf = (change: object): ClaimStatusReport =>
  ({
    status: 'open',
    approvals: [],
    approvalsNeeded: 2,
    decisions: [],
    delayEndsAt: null,
    backups: [],
    ...change,
  }) as unknown as ClaimStatusReport;
const stepKinds = (change: object, guesses: readonly object[] = []): string[] =>
  claimTimeline({ openedAt: 1, guesses: guesses as never }, reportOf(change)).map(({ kind }) => kind);

describe('when the timeline of a claim is built', () => {
  it('begins with the submission', () => {
    expect(stepKinds({})).toEqual(['sent']);
  });

  it('shows when the unrevoked approvals reached the quorum, and when the waiting period ends', () => {
    const decisions = [decision(1, 5), decision(2, 6), decision(1, 7, 'reject'), decision(3, 9)];
    const change = { approvals: [2, 3], decisions, delayEndsAt: 20, status: 'approved' };
    const steps = claimTimeline({ openedAt: 1, guesses: [] }, reportOf(change));
    expect(steps.map(({ kind, at }) => [kind, at])).toEqual([
      ['sent', 1],
      ['decision', 5],
      ['decision', 6],
      ['decision', 7],
      ['decision', 9],
      ['enough', 9],
      ['delay', 20],
    ]);
  });

  it('shows no end of a waiting period that was cut short', () => {
    const approved = { approvals: [1, 2], decisions: [decision(1, 5), decision(2, 6)], delayEndsAt: 20 };
    for (const status of ['vetoed', 'withdrawn', 'rejected'])
      expect(stepKinds({ ...approved, status })).not.toContain('delay');
    expect(stepKinds({ ...approved, status: 'expired', expiresAt: 10 })).not.toContain('delay');
    expect(stepKinds({ ...approved, status: 'expired', expiresAt: 30 })).toContain('delay');
  });

  it('lists completed guesses, and how the claim ended', () => {
    const guesses = [{ status: 'wrong' }, { status: 'ticketing' }, { status: 'right' }];
    expect(stepKinds({}, guesses)).toEqual(['sent', 'wrong', 'right']);
    expect(stepKinds({ status: 'withdrawn' })).toEqual(['sent', 'withdrawn']);
  });

  it('shows when a guess was made, and when a claim was rejected or expired', () => {
    const timesOf = (change: object, guesses: readonly object[] = []): unknown[] =>
      claimTimeline({ openedAt: 1, guesses: guesses as never }, reportOf(change)).map(({ kind, at }) => [kind, at]);
    const guesses = [{ status: 'wrong' }, { status: 'right', at: 30 }];
    expect(timesOf({ status: 'expired', expiresAt: 40 }, guesses)).toEqual([
      ['sent', 1],
      ['right', 30],
      ['expired', 40],
      ['wrong', null],
    ]);
    const decisions = [decision(1, 5, 'reject'), decision(2, 6, 'reject')];
    expect(timesOf({ status: 'rejected', decisions }).at(-1)).toEqual(['rejected', 6]);
  });
});
