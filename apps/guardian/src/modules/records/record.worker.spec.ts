import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { RecordWorker } from './record.worker.js';
import { TaskRegistry } from '../../platform/tasks/task-registry.js';

const HOUR = 3_600_000;

beforeEach(() => {
  jest.useFakeTimers();
});
afterEach(() => {
  jest.useRealTimers();
});

async function countPassesInAnHour(guardians: number, { hasWork = true, hasDue = false } = {}): Promise<number> {
  const membership = { current: { guardians: Array.from({ length: guardians }) }, agreed: null };
  const federation = {
    onChanged: (listener: (changed: object) => void) => listener(membership),
    find: async () => membership,
    current: async () => membership,
    findSelf: () => ({}),
  };
  const readiness = { isInformed: true, isReady: true, beforeNewInstanceReady: () => undefined };
  const [lease, transfer] = [{ isHeld: async () => true }, { catchUp: async () => true, hasWork: async () => hasWork }];
  const sweeper = { allow: jest.fn(), hasDue: async () => hasDue };
  const given = [
    Date,
    federation,
    readiness,
    lease,
    transfer,
    sweeper,
    console,
    { find: async () => Date.now() },
    new TaskRegistry(),
    { settle: async () => null },
  ];
  const worker = new RecordWorker(...(given as unknown as ConstructorParameters<typeof RecordWorker>));
  worker.onApplicationBootstrap();
  // A pass on the hour belongs to the next one.
  await jest.advanceTimersByTimeAsync(HOUR - 1);
  await worker.stop();
  return sweeper.allow.mock.calls.length;
}

it('makes one pass an hour without work, but one a minute while a version is due for erasure', async () => {
  expect(await countPassesInAnHour(4, { hasWork: false })).toBe(1);
  expect(await countPassesInAnHour(4, { hasWork: false, hasDue: true })).toBe(60);
});

it.each([
  [3, 60],
  [9, 60],
  [17, 30],
  [49, 10],
])('with %i guardians, makes %i passes an hour', async (guardians, passes) => {
  expect(await countPassesInAnHour(guardians)).toBe(passes);
});
