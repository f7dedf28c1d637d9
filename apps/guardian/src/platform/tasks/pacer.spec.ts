import { describe, expect, it } from '@jest/globals';
import { RequestQueue } from '../http/request-queue.js';
import { Pacer } from './pacer.js';

/** Queues requests of 1 ms each, and counts those that run after each of three background steps of 10 ms. */
async function servedBetweenSteps(requests: number): Promise<number[]> {
  let [time, served] = [0, 0];
  const [pacer, queue] = [new Pacer(() => time), new RequestQueue()];
  const serve = async () => {
    time += 1;
    served += 1;
  };
  const all = Array.from({ length: requests }, () => queue.run('first', 'client', serve));
  const counts: number[] = [];
  for (let step = 0; step < 3; step++) {
    [time, served] = [time + 10, 0];
    await pacer.giveWay();
    counts.push(served);
  }
  await Promise.all(all);
  return counts;
}

describe('when a background task gives way', () => {
  it('waits for all queued requests, and no longer', async () => {
    expect(await servedBetweenSteps(25)).toEqual([25, 0, 0]);
  });

  it('keeps a fifth of the time on a node that stays busy', async () => {
    expect(await servedBetweenSteps(128)).toEqual([40, 40, 40]);
  });
});
