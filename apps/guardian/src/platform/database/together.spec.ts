import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from '@jest/globals';
import { together } from './together.js';

describe('together', () => {
  it('waits for all calls, and throws the first error in list order', async () => {
    let isDone = false;
    const late = setImmediate().then(() => Promise.reject(new Error('first in the list')));
    const slow = setImmediate().then(() => setImmediate().then(() => (isDone = true)));
    await expect(together([late, Promise.reject(new Error('first in time')), slow])).rejects.toThrow('in the list');
    expect(isDone).toBe(true);
  });
});
