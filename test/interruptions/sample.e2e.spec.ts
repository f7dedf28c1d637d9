// @tier ci
import { describe, expect, it } from '@jest/globals';
import { ALL_PASSED, runSweep, TIMEOUT_MS } from './run-sweep.js';

describe('when a renewal is cut after some guardians, and one is then away for 40 days', () => {
  it(
    'leaves the old backup or the new one',
    () => {
      expect(runSweep('remove-heirs', 'away', 'enrolments.* [12], (drop|abandon)')).toMatch(ALL_PASSED);
    },
    TIMEOUT_MS,
  );
});
