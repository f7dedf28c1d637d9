import { describe, expect, it } from '@jest/globals';
import { ProtocolError } from '@wardkeep/protocol/internal';
import { FakeClock, seededRng } from '@wardkeep/testing';
import { collect, type CollectOptions, type GuardianCall } from './collect.js';
import { clientContext, type ClientContext } from './context.js';
import { RefusedError, UnreachableError } from './guardian-errors.js';
import { GuardianApi } from './guardian-api.js';
import { culpritsOf } from './outcome.js';
import type { ProgressEvent } from './progress.js';
import { memoryStore } from './state/store.js';

const transport = { send: () => Promise.reject(new Error('not used')) };
const guardians = (n: number): GuardianApi[] =>
  Array.from({ length: n }, (_, at) => new GuardianApi(at + 1, [], transport));

function setUp(options: Partial<ClientContext> = {}) {
  const clock = new FakeClock();
  const context = clientContext({ store: memoryStore(), transport, clock, rng: seededRng('collect'), ...options });
  const run = <T>(n: number, call: GuardianCall<T>, how: Partial<CollectOptions<T>> = {}) =>
    clock.drive(collect(context, guardians(n), call, { step: 'stage', ...how }));
  return { clock, context, run };
}

const unreachable = (index: number) => new UnreachableError(index, 'GUARDIAN_UNREACHABLE');

describe('when responses are collected from guardians', () => {
  it('waits for all guardians by default, and returns the outcomes in order', async () => {
    const { run } = setUp();
    const { outcomes, enough } = await run(3, async (api) => api.index * 10);
    expect(outcomes).toEqual([1, 2, 3].map((index) => ({ index, kind: 'ok', value: index * 10 })));
    expect(enough).toBe(true);
  });

  it('returns once enough have responded, and aborts the other requests', async () => {
    const { clock, run } = setUp();
    const stopped: number[] = [];
    const { outcomes, ok } = await run(
      5,
      async (api, { signal }) => {
        signal.addEventListener('abort', () => stopped.push(api.index));
        if (api.index > 3) await clock.sleep(5000, signal);
        return api.index;
      },
      { need: 3 },
    );
    expect(ok.map(({ index }) => index)).toEqual([1, 2, 3]);
    expect(outcomes.slice(3).map(({ kind }) => kind)).toEqual(['skipped', 'skipped']);
    expect(stopped).toEqual(expect.arrayContaining([4, 5]));
  });

  it('waits graceMs at most for a response that could be enough', async () => {
    const { clock, run } = setUp();
    const call: GuardianCall<number> = async (api, { signal }) => {
      await clock.sleep(api.index * 100, signal);
      return api.index;
    };
    expect((await run(5, call, { need: 2, isEnough: () => false, graceMs: 250 })).ok).toHaveLength(4);
  });

  it('counts a guardian once, even if it is listed twice', async () => {
    const { clock, context } = setUp();
    const [one, two] = guardians(2) as [GuardianApi, GuardianApi];
    const work = collect(context, [one, one, two], async (api) => api.index, { step: 'stage', need: 3 });
    expect(await clock.drive(work)).toMatchObject({ enough: false, ok: [{ index: 1 }, { index: 2 }] });
  });

  it('stops when a custom isEnough predicate holds', async () => {
    const { run } = setUp();
    const isEnough: CollectOptions<string>['isEnough'] = (ok) => ok.filter(({ value }) => value === 'even').length >= 2;
    const { ok } = await run(5, async (api) => (api.index % 2 === 0 ? 'even' : 'odd'), { isEnough });
    expect(ok.map(({ index }) => index)).toEqual([1, 2, 3, 4]);
  });
});

describe('when guardians cannot be reached', () => {
  it('retries with exponential backoff, and then gives up', async () => {
    const { clock, run } = setUp();
    const asked: number[] = [];
    const start = clock.now();
    const { outcomes } = await run(
      1,
      async (api) => {
        asked.push(clock.now() - start);
        throw unreachable(api.index);
      },
      { retries: 2, backoffMs: 100 },
    );
    expect(outcomes).toMatchObject([{ kind: 'unreachable', error: { code: 'GUARDIAN_UNREACHABLE' } }]);
    const [first = 0, second = 0, third = 0] = asked;
    expect(second - first).toBeGreaterThanOrEqual(50);
    expect(second - first).toBeLessThanOrEqual(100);
    expect(third - second).toBeGreaterThanOrEqual(100);
    expect(third - second).toBeLessThanOrEqual(200);
  });

  it('honours the Retry-After of a busy guardian', async () => {
    const { clock, run } = setUp();
    const start = clock.now();
    let times = 0;
    const { ok } = await run(1, async (api) => {
      if (++times === 1) throw new UnreachableError(api.index, 'GUARDIAN_BUSY', { retryAfterMs: 3000 });
      return clock.now() - start;
    });
    expect(ok[0]?.value).toBeGreaterThanOrEqual(3000);
  });

  it('spreads the retries of clients that got the same Retry-After', async () => {
    const { clock, run } = setUp();
    const start = clock.now();
    const { ok } = await run(5, async (api) => {
      if (clock.now() === start) throw new UnreachableError(api.index, 'GUARDIAN_BUSY', { retryAfterMs: 1000 });
      return clock.now() - start;
    });
    expect(Math.min(...ok.map(({ value }) => value))).toBeGreaterThanOrEqual(1000);
    expect(new Set(ok.map(({ value }) => value)).size).toBeGreaterThan(1);
  });

  it.each([
    { problemCode: 'OVERLOADED', busyMs: 20_000, retries: 2, kind: 'ok', withinMs: 30_000 },
    { problemCode: 'RATE_LIMITED', busyMs: 100_000, retries: 2, kind: 'ok', withinMs: 110_000 },
    { problemCode: 'OVERLOADED', busyMs: Infinity, retries: 2, kind: 'unreachable', withinMs: 130_000 },
    { problemCode: 'RATE_LIMITED', busyMs: 500, retries: 0, kind: 'unreachable', withinMs: 0 },
  ])('retries a crowded guardian for a limited time: %j', async ({ problemCode, busyMs, retries, kind, withinMs }) => {
    const { clock, run } = setUp();
    const start = clock.now();
    const busy = { retryAfterMs: 1000, problemCode };
    const call = async (api: { index: number }) => {
      if (clock.now() - start < busyMs) throw new UnreachableError(api.index, 'GUARDIAN_BUSY', busy);
      return 1;
    };
    const { outcomes } = await run(1, call, { retries, timeoutMs: 15_000, backoffMs: 250 });
    expect(outcomes).toMatchObject([{ kind }]);
    expect(clock.now() - start).toBeLessThanOrEqual(withinMs);
  });

  it('still has its retries after it has waited for its turn', async () => {
    const limited = new UnreachableError(1, 'GUARDIAN_BUSY', { retryAfterMs: 1000, problemCode: 'RATE_LIMITED' });
    const errors = [limited, limited, limited, unreachable(1), unreachable(1)];
    const call = async () => {
      const error = errors.shift();
      if (error !== undefined) throw error;
    };
    expect((await setUp().run(1, call, { retries: 2, timeoutMs: 15_000 })).enough).toBe(true);
  });

  it('waits as long as a limit asks, even beyond the timeout, and reports the wait', async () => {
    const events: ProgressEvent[] = [];
    const { clock, run } = setUp({ onProgress: (event) => void events.push(event) });
    const start = clock.now();
    const limit = { retryAfterMs: 40_000, problemCode: 'RATE_LIMITED' };
    const call = async (api: { index: number }) => {
      if (clock.now() === start) throw new UnreachableError(api.index, 'GUARDIAN_BUSY', limit);
      return clock.now() - start;
    };
    const { ok } = await run(1, call, { retries: 2, timeoutMs: 15_000 });
    expect(ok[0]?.value).toBeGreaterThanOrEqual(40_000);
    expect(events).toEqual([
      { step: 'stage', state: 'waiting', index: 1, waitMs: ok[0]?.value },
      { step: 'stage', state: 'answered', index: 1, outcome: 'ok' },
    ]);
  });

  it.each([
    [60_000, 'ok'],
    [20 * 60_000, 'unreachable'],
  ])('waits a limited time for a frozen guardian, and reports it as renewing: %d ms, %s', async (takesMs, kind) => {
    const events: ProgressEvent[] = [];
    const { clock, run } = setUp({ onProgress: (event) => void events.push(event) });
    const start = clock.now();
    const busy = { retryAfterMs: 5000, problemCode: 'FEDERATION_FROZEN' };
    const { outcomes } = await run(1, (api) => {
      if (clock.now() - start < takesMs) return Promise.reject(new UnreachableError(api.index, 'GUARDIAN_BUSY', busy));
      return Promise.resolve(1);
    });
    expect(outcomes).toMatchObject([{ kind }]);
    expect(events[0]).toEqual({ step: 'stage', state: 'renewing', index: 1 });
    expect(events.at(-1)).toMatchObject({ state: 'answered', outcome: kind });
  });

  it('times out a guardian that never responds, even if the transport ignores the signal', async () => {
    const { clock, run } = setUp();
    const start = clock.now();
    const { outcomes } = await run(1, () => new Promise<never>(() => undefined), { timeoutMs: 700, retries: 0 });
    expect(outcomes).toMatchObject([{ kind: 'unreachable', error: { code: 'GUARDIAN_TIMEOUT' } }]);
    expect(clock.now() - start).toBe(700);
  });

  it('sends hedged requests to other guardians when one is slow', async () => {
    const { clock, run } = setUp();
    const start = clock.now();
    const call: GuardianCall<number> = async (api, { signal }) => {
      if (api.index === 1) await clock.sleep(10_000, signal);
      return api.index;
    };
    const { ok } = await run(5, call, { need: 3, firstWave: 3, hedgeAfterMs: 400 });
    expect(ok.map(({ index }) => index)).toEqual([2, 3, 4]);
    expect(clock.now() - start).toBe(400);
  });

  it('replaces a failed guardian at once, and asks no more than needed', async () => {
    const { clock, run } = setUp();
    const start = clock.now();
    const asked: number[] = [];
    const call: GuardianCall<number> = async (api) => {
      asked.push(api.index);
      if (api.index === 1) throw new RefusedError(1, 'FORBIDDEN', 403, 'no');
      return api.index;
    };
    const { ok } = await run(5, call, { need: 3, firstWave: 3 });
    expect([ok.map(({ index }) => index), asked, clock.now() - start]).toEqual([[2, 3, 4], [1, 2, 3, 4], 0]);
  });
});

describe('when guardians send invalid responses or refuse', () => {
  it('blames a guardian whose response fails verification, and continues', async () => {
    const { run } = setUp();
    const { outcomes, ok, enough } = await run(
      4,
      async (api) => {
        if (api.index === 2) throw new ProtocolError('SIGNATURE_INVALID', 'signature does not verify');
        return api.index;
      },
      { need: 3 },
    );
    expect(culpritsOf(outcomes)).toEqual([{ index: 2, reason: 'SIGNATURE_INVALID' }]);
    expect([ok.length, enough]).toEqual([3, true]);
  });

  it('does not retry after a refusal', async () => {
    const { run } = setUp();
    let times = 0;
    await run(1, async () => {
      times++;
      throw new RefusedError(1, 'CLAIM_VETOED', 403, 'vetoed');
    });
    expect(times).toBe(1);
  });
});

describe('when something else goes wrong', () => {
  it("rethrows an error that is not a guardian's failure", async () => {
    const { run } = setUp();
    await expect(run(3, () => Promise.reject(new TypeError('a bug')))).rejects.toThrow(TypeError);
  });

  it('rejects with the abort reason when the caller aborts', async () => {
    const ending = new AbortController();
    const { clock, context } = setUp({ signal: ending.signal });
    const work = collect(context, guardians(2), () => new Promise<never>(() => undefined), { step: 'stage' });
    work.catch(() => undefined);
    await clock.advance(10);
    ending.abort(new Error('the person went home'));
    await expect(work).rejects.toThrow('the person went home');
  });

  it('waits for fifty guardians without fifty listeners on one signal', async () => {
    const { clock, context } = setUp();
    const waits = new Map<AbortSignal | undefined, number>();
    const counting = {
      now: () => clock.now(),
      sleep(ms: number, signal?: AbortSignal) {
        waits.set(signal, (waits.get(signal) ?? 0) + 1);
        return clock.sleep(ms, signal);
      },
    };
    const call: GuardianCall<never> = ({ index }) => Promise.reject(unreachable(index));
    const work = collect({ ...context, clock: counting }, guardians(50), call, { step: 'stage' });
    expect((await clock.drive(work)).outcomes.map(({ kind }) => kind)).toEqual(Array(50).fill('unreachable'));
    expect(waits.size).toBeGreaterThan(50);
    expect(Math.max(...waits.values())).toBe(1);
  });

  it('continues when the progress listener throws', async () => {
    const events: ProgressEvent[] = [];
    const onProgress = (event: ProgressEvent): void => {
      events.push(event);
      throw new Error('listener');
    };
    const { run } = setUp({ onProgress });
    expect((await run(2, async () => 'fine')).enough).toBe(true);
    expect(events).toEqual([1, 2].map((index) => ({ step: 'stage', state: 'answered', index, outcome: 'ok' })));
  });
});
