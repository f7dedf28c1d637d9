import { describe, expect, it } from '@jest/globals';
import { OPERATIONS } from './operations.js';
import { ALL_PASSED, runSweep, TIMEOUT_MS } from './run-sweep.js';

describe.each(['present', 'away', 'reshare'])('when operations are cut in the circumstance "%s"', (circumstance) => {
  it.each(Object.keys(OPERATIONS))(
    '%s leaves the old backup or the new one',
    (operation) => {
      expect(runSweep(operation, circumstance)).toMatch(ALL_PASSED);
    },
    TIMEOUT_MS,
  );
});
