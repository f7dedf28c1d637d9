// @tier ci
import { describe, expect, it } from '@jest/globals';
import { ALL_PASSED, runSweep, TIMEOUT_MS } from './run-sweep.js';

describe('when an operation that ends a version is cut, and one guardian is then away for 40 days', () => {
  it.each([
    ['renew', 'reaches 1,'],
    ['delete', 'reaches 1,'],
    ['remove-heirs', 'enrolments.* [12], (drop|abandon)'],
  ])(
    '%s leaves the old backup or the new one',
    (operation, cases) => {
      expect(runSweep(operation, 'away', cases)).toMatch(ALL_PASSED);
    },
    TIMEOUT_MS,
  );
});
