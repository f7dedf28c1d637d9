// @tier full
import { describe, expect, it } from '@jest/globals';
import { OPERATIONS } from './operations.js';
import { ALL_PASSED, runSweep, TIMEOUT_MS } from './run-sweep.js';

describe('when an operation is cut after one guardian, which is then away for 40 days', () => {
  it.each(Object.keys(OPERATIONS))(
    '%s leaves the old backup or the new one',
    (operation) => {
      expect(runSweep(operation, 'away', 'reaches 1,')).toMatch(ALL_PASSED);
    },
    TIMEOUT_MS,
  );
});
