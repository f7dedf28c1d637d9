import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { TaskGroup, type TaskSize } from './task-group.js';

const SMALL = { statements: 1, bytes: 1 };

/** @returns The keys of the tasks that ran at the same time, joined. */
async function groupsOf(tasks: readonly (readonly [string, TaskSize])[]): Promise<string[]> {
  const group = new TaskGroup();
  const groups: string[] = [];
  let running = 0;
  for (const [key, size] of tasks)
    await group.add(key, size, async () => {
      groups.push((running === 0 ? '' : groups.pop()!) + key);
      running += 1;
      await setImmediate();
      running -= 1;
    });
  await group.flush();
  return groups;
}

const small = (keys: string) => keys.split('').map((key) => [key, SMALL] as const);

describe('when tasks are grouped', () => {
  it('starts at most 16 together', async () => {
    expect(await groupsOf(small('abcdefghijklmnopqr'))).toEqual(['abcdefghijklmnop', 'qr']);
  });

  it('never overlaps tasks with the same key', async () => {
    expect(await groupsOf(small('abac'))).toEqual(['ab', 'ac']);
  });

  it.each([
    { statements: 257, bytes: 0 },
    { statements: 0, bytes: 2_000_001 },
  ])('runs a task of size %j alone', async (size) => {
    expect(await groupsOf([...small('ab'), ['X', size], ...small('cd')])).toEqual(['ab', 'X', 'cd']);
  });

  it('throws a failure only after the other tasks have ended', async () => {
    const group = new TaskGroup();
    let hasEnded = false;
    await group.add('a', SMALL, () => Promise.reject(new Error('disk is full')));
    await group.add('b', SMALL, async () => {
      await setImmediate();
      hasEnded = true;
    });
    await expect(group.flush()).rejects.toThrow('disk is full');
    expect(hasEnded).toBe(true);
  });
});
