import { describe, expect, it } from '@jest/globals';
import { SerialQueue } from './serial-queue.js';

describe('when tasks are queued serially', () => {
  it('starts each task after the previous one has succeeded or failed', async () => {
    const turns = new SerialQueue();
    const steps: string[] = [];
    const work = (name: string) => async (): Promise<string> => {
      steps.push(`${name} begins`);
      await Promise.resolve();
      steps.push(`${name} ends`);
      if (name === 'second') throw new Error('it failed');
      return name;
    };
    const all = Promise.allSettled(['first', 'second', 'third'].map((name) => turns.run(work(name))));
    await turns.idle();
    expect(steps).toEqual(['first', 'second', 'third'].flatMap((name) => [`${name} begins`, `${name} ends`]));
    expect((await all).map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  });
});
