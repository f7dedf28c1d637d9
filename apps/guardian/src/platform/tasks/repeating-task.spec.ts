import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { RepeatingTask } from './repeating-task.js';

let runs: number[] = [];
let fails = false;
const failures: number[] = [];

const taskOf = (everyMs: number | null) =>
  new RepeatingTask({
    work: async () => {
      runs.push(Date.now());
      if (fails) throw new Error('away');
    },
    everyMs,
    chance: () => 0.5,
    onFailure: (_, count) => failures.push(count),
  });
const after = (ms: number) => jest.advanceTimersByTimeAsync(ms);

beforeEach(() => {
  jest.useFakeTimers({ now: 0 });
  runs = [];
  fails = false;
  failures.length = 0;
});
afterEach(() => {
  jest.useRealTimers();
});

describe('when a task is poked', () => {
  it('runs once for many pokes, at the earliest requested time', async () => {
    const task = taskOf(null);
    task.poke(400);
    task.poke(900);
    task.poke(100);
    await after(5000);
    expect(runs).toEqual([100]);
  });

  it('repeats at its interval until it is stopped', async () => {
    const task = taskOf(1000);
    task.poke();
    await after(2500);
    expect(runs).toEqual([0, 1000, 2000]);
    await task.stop();
    await after(5000);
    expect(runs).toHaveLength(3);
  });

  it('never overlaps itself, and runs once more if poked during a run', async () => {
    let running = 0;
    let most = 0;
    const task = new RepeatingTask({
      work: async () => {
        running += 1;
        most = Math.max(most, running);
        runs.push(Date.now());
        await new Promise((resolve) => setTimeout(resolve, 100));
        running -= 1;
      },
      everyMs: null,
      chance: () => 0,
      onFailure: () => undefined,
    });
    task.poke();
    await after(10);
    task.poke();
    task.poke();
    await after(1000);
    expect([most, runs.length]).toEqual([1, 2]);
  });
});

describe('when a task fails', () => {
  it('retries with exponential backoff, capped at one minute', async () => {
    fails = true;
    taskOf(null).poke();
    await after(10 * 60_000);
    const pauses = runs.slice(1).map((at, position) => at - runs[position]!);
    expect(pauses.slice(0, 3)).toEqual([375, 750, 1500]);
    expect(Math.max(...pauses)).toBe(60_000);
    expect(failures.slice(0, 3)).toEqual([1, 2, 3]);
  });

  it('retries after retryMs if that is set', async () => {
    const task = new RepeatingTask({
      work: async () => {
        runs.push(Date.now());
        throw new Error('away');
      },
      everyMs: 10_000,
      retryMs: 2000,
      onFailure: () => undefined,
    });
    task.poke();
    await after(5000);
    expect(runs).toEqual([0, 2000, 4000]);
    await task.stop();
  });

  it('delays a poke by a second, but runs at once on retryNow()', async () => {
    fails = true;
    const task = taskOf(null);
    task.poke();
    await after(20_000);
    const before = runs.length;
    task.poke();
    await after(999);
    expect(runs).toHaveLength(before);
    await after(1);
    expect(runs).toHaveLength(before + 1);
    fails = false;
    task.retryNow();
    await after(0);
    expect(runs).toHaveLength(before + 2);
    await task.stop();
  });
});

it('coalesces the wake-ups of periodic tasks, and never lengthens a pause', async () => {
  const starts: number[][] = [[], [], []];
  const tasks = starts.map((times, at) => {
    const work = async () => {
      times.push(performance.now());
    };
    const task = new RepeatingTask({ work, everyMs: 5000, onFailure: jest.fn() });
    task.poke(700 + 1900 * at);
    return task;
  });
  await after(62_000);
  await Promise.all(tasks.map((task) => task.stop()));
  expect(new Set(starts.map((times) => times.at(-1))).size).toBe(1);
  const pauses = starts.flatMap((times) => times.slice(1).map((time, at) => time - times[at]!));
  expect([Math.min(...pauses), Math.max(...pauses)]).toEqual([4500, 5000]);
});
