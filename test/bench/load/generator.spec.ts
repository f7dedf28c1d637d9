import { describe, expect, it } from '@jest/globals';
import { arrivals, percentile } from './generator.js';

describe('when load is generated', () => {
  it('takes percentiles by nearest rank', () => {
    const samples = Array.from({ length: 200 }, (_, at) => 200 - at);
    expect([50, 99, 100].map((percent) => percentile(samples, percent))).toEqual([100, 198, 200]);
    expect(() => percentile([], 50)).toThrow(RangeError);
  });

  it('starts operations without waiting for earlier ones', async () => {
    const ends: (() => void)[] = [];
    await arrivals(10_000, Infinity, () => {
      if (ends.length < 20) return new Promise((end) => void ends.push(end));
      for (const end of ends) end();
      return null;
    });
    expect(ends).toHaveLength(20);
  });

  it('fails if an operation fails', async () => {
    await expect(arrivals(10_000, Infinity, () => Promise.reject(new Error('lost')))).rejects.toThrow('lost');
  });
});
