// @tier full
import { describe, expect, it } from '@jest/globals';
import { simulate, TIMEOUT_MS } from './simulate.js';

describe('when a federation is simulated for 30 years', () => {
  it.each([
    ['2-of-3', 2],
    ['3-of-4', 6],
  ])(
    '%s keeps every invariant in the life of seed %i',
    (size, seed) => {
      const { status, output } = simulate('--seed', String(seed), '--no-shrink');
      expect(status === 0 ? '' : output).toBe('');
      expect(output).toContain(`passed --seed ${String(seed)}: ${size}`);
      // A life in which nobody gets a secret would pass too.
      expect(output).toMatch(/ (recovered|inherited) +[1-9]/);
    },
    TIMEOUT_MS,
  );
});
