import { once } from 'node:events';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { TaskRegistry } from './task-registry.js';

let registry: TaskRegistry;
let events: string[];
beforeEach(() => {
  jest.useFakeTimers();
  [registry, events] = [new TaskRegistry(), []];
});
afterEach(() => {
  jest.useRealTimers();
});

const noteAfter = (ms: number, event: string) => async (): Promise<void> => {
  await new Promise((resolve) => setTimeout(resolve, ms));
  events.push(event);
};

/** Starts a task that runs until it is aborted, and then takes some time to end. */
async function startTask(name: string, endsInMs: number) {
  const work = async (signal: AbortSignal): Promise<void> => {
    await once(signal, 'abort');
    events.push(`${name} aborted`);
    await noteAfter(endsInMs, `${name} ended`)();
  };
  const task = registry.create({ work, everyMs: 10, onFailure: jest.fn() });
  task.poke();
  await jest.advanceTimersByTimeAsync(1);
  return task;
}

const shutDown = () => Promise.all([registry.beforeApplicationShutdown(), jest.advanceTimersByTimeAsync(1000)]);

describe('when an application shuts down', () => {
  it('interrupts everything at once, then drains, then closes, whatever the order of registration', async () => {
    registry.onShutdown('close', noteAfter(1, 'closed'));
    registry.onShutdown('drain', noteAfter(5, 'drained'));
    await startTask('a', 200);
    await startTask('b', 100);
    registry.onShutdown('interrupt', noteAfter(10, 'interrupted'));
    await shutDown();
    expect(events).toEqual(['a aborted', 'b aborted', 'interrupted', 'b ended', 'a ended', 'drained', 'closed']);
  });

  it('waits for a stopped task that is still ending, and has forgotten one that has ended', async () => {
    const [ended, ending] = [await startTask('a', 1), await startTask('b', 100)];
    for (const task of [ended, ending]) void task.stop();
    await jest.advanceTimersByTimeAsync(10);
    const stop = jest.spyOn(ended, 'stop');
    registry.onShutdown('close', noteAfter(1, 'closed'));
    await shutDown();
    expect(events.slice(-2)).toEqual(['b ended', 'closed']);
    expect(stop).not.toHaveBeenCalled();
  });

  it('never runs a task that is created meanwhile', async () => {
    const late = { work: noteAfter(1, 'ran'), everyMs: 10, onFailure: jest.fn() };
    registry.onShutdown('drain', () => registry.create(late).poke());
    await shutDown();
    expect(events).toEqual([]);
  });

  it('runs the later stages after a step has failed, and then throws its error', async () => {
    registry.onShutdown('interrupt', () => {
      throw new Error('stuck');
    });
    registry.onShutdown('close', () => void events.push('closed'));
    await expect(registry.beforeApplicationShutdown()).rejects.toThrow('stuck');
    expect(events).toEqual(['closed']);
  });
});
