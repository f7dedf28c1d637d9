import { describe, expect, it } from '@jest/globals';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { failureOf } from '../command/failure.js';
import { findWaitError, pauseBefore } from './wait-for-release.js';

const END = 1_000_000;
const report = (more: Partial<ClaimStatusReport> = {}): ClaimStatusReport =>
  ({ outlook: 'waiting', delayEndsAt: END, backups: [], ...more }) as unknown as ClaimStatusReport;

it.each([
  ['ready', 0],
  ['finished', 0],
  ['waiting', 4],
  ['locked', 5],
  ['unknown', 6],
  ['stopped', 7],
  ['lost', 7],
  ['not-found', 7],
] as const)('a wait that ends as %s exits with %d', (outlook, exitCode) => {
  const error = findWaitError(report({ outlook }));
  expect(error === null ? 0 : failureOf(error).exitCode).toBe(exitCode);
});

describe('when the CLI polls a claim for release', () => {
  it('polls every 30 seconds, and at the end of the waiting period', () => {
    expect(pauseBefore(report(), END - 20_000)).toBe(20_000);
    expect(pauseBefore(report(), END - 3_600_000)).toBe(30_000);
  });

  it('keeps polling if the device clock is ahead within the tolerated skew', () => {
    expect(pauseBefore(report(), END + 60_000)).toBe(500);
  });

  it('stops polling after the tolerated skew, or when the claim is vetoed', () => {
    expect(pauseBefore(report(), END + 71_000)).toBeNull();
    expect(pauseBefore(report({ outlook: 'stopped' }), END - 20_000)).toBeNull();
  });
});
