import { describe, expect, it } from '@jest/globals';
import { ClockWatch } from './clock.js';

describe('ClockWatch', () => {
  it('reports a clock that was set back once, and ignores forward jumps and small lags', () => {
    const watch = new ClockWatch();
    const asked: readonly (readonly [number, number, boolean])[] = [
      [1_000_000, 0, false],
      [1_060_000, 60_000, false],
      [9_060_000, 61_000, false],
      [9_061_000, 63_000, false],
      [1_000_000, 64_000, true],
      [1_001_000, 65_000, false],
    ];
    for (const [now, passed, expected] of asked) expect(watch.wasSetBack(now, passed)).toBe(expected);
  });
});
