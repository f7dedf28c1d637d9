import { describe, expect, it } from '@jest/globals';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { pauseBefore } from './wait-for-release.js';

const END = 1_000_000;
const report = (more: Partial<ClaimStatusReport> = {}): ClaimStatusReport =>
  ({ status: 'approved', delayEndsAt: END, backups: [], ...more }) as unknown as ClaimStatusReport;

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
    expect(pauseBefore(report({ status: 'vetoed' }), END - 20_000)).toBeNull();
  });
});
