import { describe, expect, it } from '@jest/globals';
import { CycleWindow } from './overload.js';

/** Ten operations complete at the end of each second, a second after arriving. The queue is full from `fullAt`. */
function countWaves(fullAt: number, leastMs: number): CycleWindow {
  const window = new CycleWindow(leastMs);
  for (let now = 0; now < 10_000; now += 10) {
    if (now % 1000 >= 900) window.noteCompleted(now - 1000, now);
    else if (now >= fullAt && now % 100 === 0) window.noteShed(now);
  }
  return window;
}

describe('when operations complete in waves under overload', () => {
  it.each([500, 1500, 2500, 3500])('measures their mean rate with a minimum window of %d ms', (leastMs) => {
    const window = countWaves(800, leastMs);
    expect(window.state).toBe('closed');
    expect(window.figures().throughput).toBeCloseTo(10, 0);
    expect(window.figures().p99).toBe(1000);
  });

  it('counts nothing until an operation is shed', () => {
    const window = countWaves(Infinity, 500);
    expect([window.state, window.completed]).toEqual(['filling', 0]);
  });
});
