import { once } from 'node:events';
import { expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { describeOnBothEngines } from '../../testing/databases.js';
import { countWhere, findRow, updateRows } from '../../testing/tables.js';
import { SystemClock } from '../clock/clock.js';
import type { Database } from '../database/index.js';
import { createLog } from '../logging/logger.js';
import { TaskRegistry } from '../tasks/task-registry.js';
import { OutboxService, type Sender } from './outbox.service.js';
import { OutboxRepository } from './outbox.repository.js';

const clock = new SystemClock();
const log = createLog('silent');

function outboxOn(database: Database, send: Sender): OutboxService {
  const outbox = new OutboxService(new OutboxRepository(database), clock, systemRng, log, new TaskRegistry());
  outbox.register('note', send);
  return outbox;
}

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  const end = Date.now() + 10_000;
  while (!(await condition())) {
    if (Date.now() > end) throw new Error('condition did not come true within 10 s');
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

const note = (text: string, more: object = {}) => ({
  kind: 'note',
  destination: '2',
  payload: Buffer.from(text),
  ...more,
});
const count = (database: Database): Promise<number> => countWhere(database, 'outbox', {});

describeOnBothEngines('Outbox', (databases) => {
  it('sends a committed unit’s message at once, and none from a failed unit', async () => {
    const database = await databases.open();
    const sent: string[] = [];
    const outbox = outboxOn(database, async ({ payload }) => void sent.push(Buffer.from(payload).toString()));
    outbox.onApplicationBootstrap();
    const failed = database.write(async (tx) => {
      await outbox.enqueue(tx, note('lost'));
      throw new Error('no');
    });
    await expect(failed).rejects.toThrow('no');
    const start = Date.now();
    await database.write((tx) => outbox.enqueue(tx, note('kept')));
    await until(async () => sent.length === 1 && (await count(database)) === 0);
    // Sooner than the next poll.
    expect(Date.now() - start).toBeLessThan(4500);
    expect(sent).toEqual(['kept']);
    await outbox.stop();
  });

  it('retries after a failure, and records the error', async () => {
    const database = await databases.open();
    const attempts: number[] = [];
    const outbox = outboxOn(database, async (delivery) => {
      attempts.push(delivery.attempts);
      if (attempts.length < 3) throw new Error('peer is down');
    });
    await database.write((tx) => outbox.enqueue(tx, note('a')));
    await until(async () => {
      const row = await findRow(database, 'outbox', {});
      return row?.last_error === 'peer is down' && row.leased_by === null;
    });
    await until(async () => (await count(database)) === 0);
    expect(attempts).toEqual([0, 1, 2]);
    await outbox.stop();
  });

  it('retries at once if asked to while a failing attempt is under way, and leaves scheduled messages alone', async () => {
    const database = await databases.open();
    const attempts: number[] = [];
    const outbox: OutboxService = outboxOn(database, async (delivery) => {
      attempts.push(delivery.attempts);
      if (attempts.length > 1) return;
      await database.write((tx) => outbox.retryFailed(tx, ['note']));
      throw new Error('old settings');
    });
    await database.write(async (tx) => {
      await outbox.enqueue(tx, note('failed often'));
      await updateRows(tx, 'outbox', { attempts: 20 }, { kind: 'note' });
      await outbox.enqueue(tx, note('scheduled', { notBefore: clock.now() + 3_600_000 }));
    });
    await until(async () => attempts.length === 2 && (await count(database)) === 1);
    expect(attempts).toEqual([20, 1]);
    await outbox.stop();
  });

  it('sends a warning while transfers and mail fill their lanes, and one transfer to each destination', async () => {
    const database = await databases.open();
    const started = { note: [] as string[], parcel: [] as string[], mail: [] as string[] };
    const hanging =
      (kind: keyof typeof started): Sender =>
      async ({ destination, signal }) => {
        started[kind].push(destination);
        await once(signal, 'abort');
      };
    const outbox = outboxOn(database, hanging('note'));
    outbox.register('parcel', hanging('parcel'), { lane: 'transfers' });
    outbox.register('mail', hanging('mail'), { lane: 'mail' });
    await database.write(async (tx) => {
      for (let at = 0; at < 20; at++)
        for (const kind of ['parcel', 'mail'])
          await outbox.enqueue(tx, note('', { kind, destination: String(at >> 2) }));
    });
    await until(() => started.parcel.length === 4 && started.mail.length === 16);
    await database.write((tx) => outbox.enqueue(tx, note('warning')));
    await until(() => started.note.length === 1);
    await outbox.stop();
    expect(started.parcel).toEqual(['0', '1', '2', '3']);
  });

  it('renews the lease of a slow delivery, and does not start it twice if the lease ends', async () => {
    const database = await databases.open();
    const signals: AbortSignal[] = [];
    const outbox = outboxOn(database, () => Promise.resolve());
    const send: Sender = async ({ signal }) => {
      signals.push(signal);
      await once(signal, 'abort');
    };
    outbox.register('mail', send, { lane: 'mail' });
    jest.useFakeTimers({ doNotFake: ['nextTick', 'setImmediate'] });
    const pass = async (seconds: number): Promise<void> => {
      for (let second = 0; second < seconds; second++) {
        await jest.advanceTimersByTimeAsync(1000);
        await database.write(() => Promise.resolve());
      }
    };
    try {
      await database.write((tx) => outbox.enqueue(tx, note('slow', { kind: 'mail' })));
      while (signals.length === 0) await pass(1);
      await database.write((tx) => updateRows(tx, 'outbox', { leased_until: 0 }, { kind: 'mail' }));
      await pass(150);
      expect(signals.map(({ aborted }) => aborted)).toEqual([false]);
      expect((await findRow(database, 'outbox', {}))?.leased_until).toBeGreaterThan(clock.now());
    } finally {
      await outbox.stop();
      jest.useRealTimers();
    }
  });

  it('survives a restart', async () => {
    const database = await databases.open();
    const down = outboxOn(database, () => Promise.reject(new Error('down')));
    await database.write((tx) => down.enqueue(tx, note('a')));
    await until(async () => ((await findRow(database, 'outbox', {}))?.attempts ?? 0) > 0);
    await down.stop();
    let sent = 0;
    const up = outboxOn(database, async () => {
      sent++;
    });
    await up.retryNow('2');
    await until(async () => (await count(database)) === 0);
    expect(sent).toBe(1);
    await up.stop();
  });

  it('sends each message once when several processes share the database', async () => {
    const location = await databases.create();
    const first = await databases.open(location);
    const second = databases.provider === 'postgresql' ? await databases.open(location) : first;
    const sent: string[] = [];
    const send: Sender = async ({ payload }) => {
      sent.push(Buffer.from(payload).toString());
      await new Promise((resolve) => setTimeout(resolve, 5));
    };
    const outboxes = [outboxOn(first, send), outboxOn(second, send)];
    await first.write(async (tx) => {
      for (let i = 0; i < 100; i++) await outboxes[0]!.enqueue(tx, note(String(i)));
    });
    for (const outbox of outboxes) outbox.wake();
    await until(async () => (await count(first)) === 0);
    expect(sent).toHaveLength(100);
    expect(new Set(sent).size).toBe(100);
    for (const outbox of outboxes) await outbox.stop();
  });

  it('takes a message over when the process that leased it has died', async () => {
    const database = await databases.open();
    const sent: string[] = [];
    const outbox = outboxOn(database, async ({ payload }) => void sent.push(Buffer.from(payload).toString()));
    await database.write(async (tx) => {
      await outbox.enqueue(tx, note('a'));
      await tx.execute("UPDATE outbox SET leased_by = 'dead', leased_until = ?", [Date.now() + 300]);
    });
    await new Promise((resolve) => setTimeout(resolve, 100));
    expect(sent).toEqual([]);
    await until(() => sent.length === 1);
    await outbox.stop();
  });

  it('drops a duplicate of a queued message, and expired messages', async () => {
    const database = await databases.open();
    const sent: string[] = [];
    const outbox = outboxOn(database, async ({ payload }) => void sent.push(Buffer.from(payload).toString()));
    await database.write(async (tx) => {
      await outbox.enqueue(tx, note('one', { dedupeKey: 'k' }));
      await outbox.enqueue(tx, note('two', { dedupeKey: 'k' }));
      await outbox.enqueue(tx, note('late', { expiresAt: Date.now() - 1 }));
    });
    await until(async () => (await count(database)) === 0);
    expect(sent).toEqual(['one']);
    await outbox.stop();
  });

  it('finishes a running send on shutdown, and starts no new one', async () => {
    const database = await databases.open();
    let sent = 0;
    let aborted = false;
    const outbox = outboxOn(database, async ({ signal }) => {
      await new Promise((resolve) => setTimeout(resolve, 100));
      aborted = signal.aborted;
      sent++;
    });
    await database.write((tx) => outbox.enqueue(tx, note('a')));
    await until(async () => typeof (await findRow(database, 'outbox', {}))?.leased_by === 'string');
    await outbox.stop();
    expect([sent, aborted, await count(database)]).toEqual([1, true, 0]);
    await database.write((tx) => outbox.enqueue(tx, note('b')));
    await new Promise((resolve) => setTimeout(resolve, 100));
    expect([sent, await count(database)]).toEqual([1, 1]);
  });
});
