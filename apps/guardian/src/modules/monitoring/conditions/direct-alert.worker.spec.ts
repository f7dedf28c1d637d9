import { afterEach, expect, it, jest } from '@jest/globals';
import { RetryLaterError } from '../../../platform/outbox/outbox.service.js';
import { TaskRegistry } from '../../../platform/tasks/task-registry.js';
import { type Alert, DirectAlertWorker } from './direct-alert.worker.js';

const [MINUTE, DAY] = [60_000, 86_400_000];

afterEach(() => {
  jest.useRealTimers();
});

it('retries an alert that was put off while the clock was ahead', async () => {
  jest.useFakeTimers();
  let aheadMs = 40 * DAY;
  const clock = { now: () => Date.now() + aheadMs };
  const send = jest.fn(async () => undefined);
  send.mockRejectedValueOnce(new RetryLaterError('busy', clock.now() + 2 * MINUTE));
  const given = [clock, { last: { ntfy: {} } }, null, { send }, null, { warn: () => undefined }, new TaskRegistry()];
  const worker = new DirectAlertWorker(...(given as unknown as ConstructorParameters<typeof DirectAlertWorker>));
  worker.add({ kind: 'alert-ntfy', destination: 'ntfy', content: {}, expiresAt: clock.now() + DAY } as Alert);
  await jest.advanceTimersByTimeAsync(MINUTE);
  expect(send).toHaveBeenCalledTimes(1);
  aheadMs = 0;
  await jest.advanceTimersByTimeAsync(5 * MINUTE);
  expect(send).toHaveBeenCalledTimes(2);
});
