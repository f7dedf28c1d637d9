// @tier full
import { beforeAll, describe, expect, it } from '@jest/globals';
import { type Measured, play, TIMEOUT_MS } from './play.js';

describe('when a claimant waits for four guardians', () => {
  let measured: Measured<'polling'>;
  beforeAll(() => {
    measured = play('polling');
  }, TIMEOUT_MS);

  it.each(['firstHour', 'withOneDown', 'heirsHour'] as const)('moves at most 0.5 MB, with headers: %s', (name) => {
    expect(measured.bytes[name]).toBeGreaterThan(50_000);
    expect(measured.bytes[name]).toBeLessThanOrEqual(500_000);
  });

  it.each([
    ['approval', 'during the meeting', 11],
    ['joinedApproval', 'on the device of an heir who has joined', 11],
    ['veto', 'after two hours', 61],
    ['end', 'of the wait', 1],
  ] as const)('shows the %s %s within %i seconds', (name, _, seconds) => {
    expect(measured.seconds[name]).toBeLessThanOrEqual(seconds);
  });
});
