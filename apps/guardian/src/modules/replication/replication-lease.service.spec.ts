import { beforeEach, expect, it } from '@jest/globals';
import { ReplicationLeaseService } from './replication-lease.service.js';

let stored: string | null;
let time: number;
const settings = {
  find: () => Promise.resolve(stored),
  save: (_tx: unknown, _key: string, value: string) => Promise.resolve((stored = value)),
};

/** A process asks for the lease. Its transaction begins once `lock` has resolved. */
function acquire({ behindMs = 0, lock = Promise.resolve() } = {}): Promise<boolean> {
  const db = { provider: 'postgresql', write: (work: () => Promise<boolean>) => lock.then(work) };
  const clock = { now: () => time - behindMs };
  return new ReplicationLeaseService(db as never, settings as never, clock as never).isHeld();
}

beforeEach(() => {
  stored = null;
  time = Date.UTC(2030, 0);
});

it.each([1, 20_000])('respects a lease that was taken while it waited %i ms for the database', async (waitMs) => {
  let unlock = (): void => undefined;
  const slow = acquire({ lock: new Promise((resolve) => (unlock = resolve)) });
  time += waitMs;
  expect(await acquire()).toBe(true);
  unlock();
  expect(await slow).toBe(false);
});

it('respects the lease of a machine whose clock is slightly ahead', async () => {
  expect([await acquire(), await acquire({ behindMs: 2000 })]).toEqual([true, false]);
});

it.each([
  ['has expired', 15_000],
  ['was written before the clock was set back', -3_600_000],
])('takes over a lease that %s', async (_, shiftMs) => {
  await acquire();
  time += shiftMs;
  expect(await acquire()).toBe(true);
});
