import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { setCryptoHost, type CryptoHost } from '../portable/host.js';
import { timeSliced } from '../portable/time-slices.js';
import { costly, inSteps } from './portable.js';

const { now } = Date;
let time = 0;
const timers: (() => void)[] = [];
let computed: number[];

/** Takes longer than a time slice. */
const double = costly((input: Uint8Array) => {
  time += 50;
  computed.push(input[0]!);
  return input.map((byte) => 2 * byte);
});
const twice = (value: number): number => double(Uint8Array.of(value))[0]!;

beforeEach(async () => {
  computed = [];
  Date.now = () => time;
  setCryptoHost({ setTimeout: (callback: () => void) => timers.push(callback) } as unknown as CryptoHost);
  await timeSliced(function* () {})();
});
afterEach(() => {
  while (timers.length > 0) timers.shift()!();
  Date.now = now;
});

describe('inSteps in the portable build', () => {
  it('runs one costly call in each attempt, and none twice', async () => {
    let attempts = 0;
    expect(await inSteps(() => [attempts++, twice(twice(twice(1)))])).toEqual([2, 8]);
    expect(computed).toEqual([1, 2, 4]);
  });

  it.each([
    ['returns a verdict', () => 'invalid'],
    ['throws another error', () => JSON.parse('')],
  ])('discards an attempt that catches its interruption and %s', async (_, onError) => {
    const compute = () => {
      try {
        return twice(1) + twice(2);
      } catch {
        return onError();
      }
    };
    expect(await inSteps(compute)).toBe(6);
  });

  it('keeps results that the computation wipes', async () => {
    const take = (value: number): number => {
      const input = Uint8Array.of(value);
      const output = double(input);
      const [result] = output;
      for (const used of [input, output]) used.fill(0);
      return result!;
    };
    expect(await inSteps(() => [1, 0, 2].map(take))).toEqual([2, 0, 4]);
  });

  it('tells primitives with equal inputs apart', async () => {
    const isOdd = costly((input: Uint8Array) => input[0] === 1);
    expect(await inSteps(() => [twice(1), isOdd(Uint8Array.of(1))])).toEqual([2, true]);
  });

  it("passes on the computation's own error", async () => {
    await expect(inSteps(() => 'x'.repeat(twice(1) - twice(2)))).rejects.toThrow(RangeError);
  });

  it('ends a computation that differs in every attempt', async () => {
    let counter = 0;
    const fresh = () => double(Uint8Array.of(++counter, counter >> 8)).length;
    expect(await inSteps(() => fresh() + fresh())).toBe(4);
  });
});

describe('a time-sliced function', () => {
  const settle = () => new Promise((resolve) => setImmediate(resolve));

  it('waits for the event loop once the slice is used up, in order', async () => {
    const work = timeSliced(function* (value: number) {
      yield;
      return twice(value);
    });
    const results = Promise.all([1, 2, 3].map((value) => work(value)));
    for (const done of [[1], [1, 2], [1, 2, 3]]) {
      await settle();
      expect(computed).toEqual(done);
      timers.shift()!();
    }
    expect(await results).toEqual([2, 4, 6]);
  });

  it('throws a rejection at its await', async () => {
    const work = timeSliced(function* () {
      try {
        yield Promise.reject(new Error('inner'));
      } catch (cause) {
        throw new Error(`outer ${String(cause)}`, { cause });
      }
    });
    await expect(work()).rejects.toThrow('outer Error: inner');
  });
});
