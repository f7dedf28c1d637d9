import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, describe, expect, it } from '@jest/globals';
import { type Priority, RequestQueue } from './request-queue.js';

const times = <T>(count: number, make: (at: number) => T): T[] => Array.from({ length: count }, (_, at) => make(at));

/** Lets everything start that can. */
async function settle(turns = 40): Promise<void> {
  for (let done = 0; done < turns; done++) await turn();
}

describe('when requests pass through the queue', () => {
  const { setTimeout: realSetTimeout } = globalThis;
  afterEach(() => {
    globalThis.setTimeout = realSetTimeout;
  });

  /** A queue whose slots expire only when the test says so, and whose requests run until the test ends them. */
  const setUp = () => {
    const expiries: (() => void)[] = [];
    globalThis.setTimeout = ((expire: () => void) => void expiries.push(expire)) as unknown as typeof setTimeout;
    const queue = new RequestQueue();
    const started: string[] = [];
    const ends = new Map<string, () => void>();
    const send = (name: string, priority: Priority = 'first', client = name) =>
      queue.run(priority, client, () => {
        started.push(name);
        return new Promise<void>((end) => void ends.set(name, end));
      });
    const fill = (count: number, priority: Priority = 'first') =>
      times(count, (at) => void send(`${priority} ${String(at)}`, priority));
    return { queue, started, ends, expiries, send, fill };
  };

  it('starts one in each turn of the event loop, in order, and eight at most', async () => {
    const { queue, started, ends, fill } = setUp();
    fill(10);
    expect(started).toEqual([]);
    await turn();
    expect(started).toEqual(['first 0']);
    await settle();
    expect(queue.stats()).toEqual({ running: 8, waiting: 2, shed: 0 });
    ends.get('first 3')!();
    await settle();
    expect(started.slice(8)).toEqual(['first 8']);
  });

  it('starts nothing while connections are being accepted, for sixteen turns at most', async () => {
    const { queue, started, fill } = setUp();
    fill(2);
    const counts: number[] = [];
    while (counts.length < 18) {
      queue.noteConnection();
      await turn();
      counts.push(started.length);
    }
    expect(counts).toEqual([...times(16, () => 0), 1, 1]);
    await turn();
    expect(started).toHaveLength(2);
  });

  it('throws OVERLOADED for first steps before later ones, runs neither, and still takes a veto', async () => {
    const { queue, started, send, fill } = setUp();
    fill(128);
    const shed = { code: 'OVERLOADED', status: 503, extras: { retryAfter: 1 } };
    const first = send('shed');
    fill(128, 'later');
    const later = send('shed', 'later');
    void send('veto', 'veto');
    await expect(first).rejects.toMatchObject(shed);
    await expect(later).rejects.toMatchObject(shed);
    await settle();
    expect(started).toEqual(['veto']);
    expect(queue.stats()).toEqual({ running: 1, waiting: 256, shed: 2 });
  });

  it('starts a veto although all slots are taken, and nothing else until it ends', async () => {
    const { started, ends, send, fill } = setUp();
    fill(20);
    await settle();
    void send('veto', 'veto');
    ends.get('first 0')!();
    await settle();
    expect(started.slice(8)).toEqual(['veto']);
    ends.get('veto')!();
    await settle();
    expect(started.slice(8)).toEqual(['veto', 'first 8']);
  });

  it('gives priority to four vetoes of one client, so that another client is not behind its flood', async () => {
    const { started, send } = setUp();
    times(100, () => void send('forged', 'veto', 'flooder'));
    void send('real', 'veto');
    await settle();
    expect(started.indexOf('real')).toBe(5);
  });

  it('bounds the vetoes of many clients, and gives every fifth turn to other requests', async () => {
    const { queue, started, send, fill } = setUp();
    fill(2);
    fill(128 + 254, 'veto');
    await expect(send('shed', 'veto')).rejects.toMatchObject({ code: 'OVERLOADED' });
    await settle();
    expect([started[4], started[9]]).toEqual(['first 0', 'first 1']);
    expect(queue.stats().running).toBe(10);
  });

  it('frees the slot of a request that takes long, and only once', async () => {
    const { queue, ends, expiries, fill } = setUp();
    fill(10);
    await settle();
    expiries[0]!();
    ends.get('first 0')!();
    await settle();
    expect(queue.stats()).toEqual({ running: 8, waiting: 1, shed: 0 });
  });

  it('frees the slot of a request that fails', async () => {
    const { queue } = setUp();
    await expect(queue.run('first', 'a', () => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
    expect(queue.stats().running).toBe(0);
  });

  it('holds no slot for a suspended request, and resumes it first although the queue is full', async () => {
    const { queue, started, ends, fill } = setUp();
    let arrive = (_: string): void => undefined;
    const upload = queue.run('first', 'a', (slot) => slot.suspend(() => new Promise<string>((end) => (arrive = end))));
    await settle();
    fill(8);
    await settle();
    expect(started).toHaveLength(8);
    fill(256, 'later');
    arrive('payload');
    await settle();
    ends.get('first 0')!();
    expect(await upload).toBe('payload');
  });
});
