import { describe, expect, it } from '@jest/globals';
import { DeadlineError } from '../../../platform/tasks/deadline.js';
import { Collector } from './collector.js';
import type { Sample } from './gauges.js';

describe('when a collector is scraped', () => {
  it.each([
    [100, 50_000],
    [4000, 600_000],
  ])('reuses a count that took %i ms for %i ms', async (costMs, reuseMs) => {
    let [time, reads] = [0, 0];
    const read = async (): Promise<Sample[]> => {
      time += costMs;
      return [['wardkeep_claims', ++reads, 'open']];
    };
    const collector = new Collector({ name: 'claims', read, isCached: true, now: () => time }, () => undefined);
    await collector.collect();
    time += reuseMs - 1;
    expect((await collector.collect())[0]).toEqual(['wardkeep_claims', 1, 'open']);
    time += 1;
    expect((await collector.collect())[0]).toEqual(['wardkeep_claims', 2, 'open']);
  });

  it('reports a hung read without starting another, and recovers when it ends', async () => {
    const rejects: ((error: Error) => void)[] = [];
    const failures: unknown[] = [];
    const read = (): Promise<Sample[]> =>
      rejects.length === 0
        ? new Promise((_, reject) => rejects.push(reject))
        : Promise.resolve([['wardkeep_ready', 1]]);
    const collector = new Collector({ name: 'readiness', read, timeoutMs: 5 }, (error) => failures.push(error));
    const failed = [['wardkeep_collector_success', 0, 'readiness']];
    expect([await collector.collect(), await collector.collect()]).toEqual([failed, failed]);
    expect(failures).toEqual([expect.any(DeadlineError), expect.any(DeadlineError)]);

    rejects[0]!(new Error('connection lost'));
    await new Promise(setImmediate);
    expect(await collector.collect()).toEqual([
      ['wardkeep_ready', 1],
      ['wardkeep_collector_success', 1, 'readiness'],
    ]);
  });
});
