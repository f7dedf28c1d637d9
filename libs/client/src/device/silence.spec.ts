import { describe, expect, it } from '@jest/globals';
import { isReviewDue, reviewDays, silenceOver } from './silence.js';

const DAY = 86_400_000;
const silent = (days: number) => {
  return { heirs: { unlock: 'phrase', silenceSeconds: (days * DAY) / 1000 }, signedAt: 5 * DAY } as const;
};

describe('when an owner has not checked in for a while', () => {
  it.each([
    [49, null],
    [50, 50],
    [79, 50],
    [80, 80],
    [95, 95],
    [100, 100],
    [400, 100],
  ])('after %i of 100 days, reports %s percent of the silence period', (days, percent) => {
    expect(silenceOver(silent(100), (5 + days) * DAY)).toBe(percent);
  });

  it('reports nothing without heirs or without a silence period', () => {
    expect(silenceOver(silent(0), 900 * DAY)).toBeNull();
    expect(isReviewDue({ heirs: null, signedAt: 0 }, 900 * DAY)).toBe(false);
  });

  it('asks for a review once a year, or after half of the silence period', () => {
    expect(isReviewDue(silent(0), 370 * DAY - 1)).toBe(false);
    expect(isReviewDue(silent(0), 370 * DAY)).toBe(true);
    expect(isReviewDue(silent(60), 35 * DAY)).toBe(true);
    expect([reviewDays(silent(0)), reviewDays(silent(90)), reviewDays(silent(0.04))]).toEqual([365, 45, 1]);
  });
});
