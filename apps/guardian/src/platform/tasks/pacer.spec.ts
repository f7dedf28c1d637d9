import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { describe, expect, it, jest } from '@jest/globals';
import { RequestQueue } from '../http/request-queue.js';
import { paced, Pacer } from './pacer.js';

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

  it('waits at most a second after a step that was mostly idle', async () => {
    let time = 0;
    const pacer = new Pacer(() => (time += 10));
    time = 60_000;
    await pacer.giveWay();
    expect(time).toBe(61_010);
  });

  it('passes a stream on unchanged, and also gives way within a large piece', async () => {
    const [pacer, pieces] = [new Pacer(), [randomBytes(10), randomBytes(300_000)]];
    const giveWay = jest.spyOn(pacer, 'giveWay');
    expect(Buffer.concat(pieces).equals(await buffer(paced(Readable.from(pieces), pacer)))).toBe(true);
    expect(giveWay).toHaveBeenCalledTimes(4);
  });

  it('keeps a fifth of the time on a node that stays busy', async () => {
    expect(await servedBetweenSteps(128)).toEqual([40, 40, 40]);
  });
});
