// @tier ci
import { describe, expect, it } from '@jest/globals';
import { simulate, TIMEOUT_MS } from './simulate.js';

describe('when the scripted regression scenarios run', () => {
  it(
    'passes the first half',
    () => {
      const { status, output } = simulate('--script', 'faults-1');
      expect(status === 0 ? output.trimEnd().split('\n').at(-1) : output).toMatch(/^(\d+) of \1 lives passed$/);
    },
    TIMEOUT_MS,
  );
});

describe('when the simulation gets a wrong option', () => {
  it.each([
    [['--seed', '1.5'], '--seed must be a whole number'],
    [['--lives', '0'], 'there is nothing to run'],
    [['--ignore', 'toString'], 'there is no invariant "toString"'],
    [['--live', '3'], "Unknown option '--live'"],
  ])('%j prints the problem and exits 2', (args, problem) => {
    expect(simulate(...args)).toEqual({ status: 2, output: expect.stringContaining(problem) });
  });
});
