import { describe, expect, it } from '@jest/globals';
import { RejectionPolicy } from './rejections.js';

describe('when a statement is rejected', () => {
  it.each(['DISK_FULL', 'NOT_SEALED', 'OVERLOADED', 'RATE_LIMITED', 'REQUEST_TIMEOUT', 'WRONG_EPOCH'])(
    'retries without limit after %s',
    (code) => {
      const policy = new RejectionPolicy();
      expect(Array.from({ length: 50 }, () => policy.mustRetry('a', code))).not.toContain(false);
    },
  );

  it('retries a doubtful rejection five times, counted per statement', () => {
    const policy = new RejectionPolicy();
    expect(Array.from({ length: 6 }, () => policy.mustRetry('a', 'INTERNAL'))).toEqual([
      true,
      true,
      true,
      true,
      true,
      false,
    ]);
    expect(policy.mustRetry('b', 'GENERATION_UNKNOWN')).toBe(true);
  });

  it('retries each doubtful statement of a repeated page five times in all', () => {
    const policy = new RejectionPolicy();
    let retries = 0;
    while (['a', 'b', 'c'].some((id) => policy.mustRetry(id, 'NOT_A_GUARDIAN'))) retries += 1;
    expect(retries).toBe(15);
  });

  it('does not retry after any other rejection', () => {
    expect(new RejectionPolicy().mustRetry('a', 'BACKUP_NOT_FOUND')).toBe(false);
  });
});
