import { describe, expect, it } from '@jest/globals';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { failureOf } from '../command/failure.js';
import { findWaitError, isWorthWaiting } from './wait-for-release.js';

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

describe('when the CLI waits for a release', () => {
  it('goes on before the end of the waiting period, and while none is known', () => {
    expect(isWorthWaiting(report(), END - 3_600_000)).toBe(true);
    expect(isWorthWaiting(report({ delayEndsAt: null }), END)).toBe(true);
  });

  it('goes on if the device clock is ahead within the tolerated skew', () => {
    expect(isWorthWaiting(report(), END + 60_000)).toBe(true);
  });

  it('stops after the tolerated skew, or when the claim is vetoed', () => {
    expect(isWorthWaiting(report(), END + 70_000)).toBe(false);
    expect(isWorthWaiting(report({ outlook: 'stopped' }), END - 20_000)).toBe(false);
  });
});
