import { expect, it } from '@jest/globals';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { askBetweenTasks, trackTask } from './running-tasks.js';

it('discards a response that arrives during a task, and asks again even if the task fails', async () => {
  let status = 'halfway';
  const poll = askBetweenTasks(() => Promise.resolve(status));
  const task = nextTurn().then(() => {
    status = 'over';
    throw new Error('no signal');
  });
  await expect(trackTask(task)).rejects.toThrow('no signal');
  expect(await poll).toBe('over');
});
