import { describe, expect, it } from '@jest/globals';
import { buildFederation, FakeClock } from '@wardkeep/testing';
import { collect, type CollectOptions } from './collect.js';
import { clientContext, type ClientContext } from './context.js';
import { federationOf } from './federation.js';
import { GuardianApi } from './guardian-api.js';
import { MovedError, RefusedError, UnreachableError } from './guardian-errors.js';
import { asOneOperation, waitingForAll } from './spare-time.js';
import { memoryStore } from './state/store.js';

const transport = { send: () => Promise.reject(new Error('not used')) };
const guardians = [1, 2, 3, 4].map((index) => new GuardianApi(index, [`https://${String(index)}.test`], transport));
const HANGS = 1e9;
const HEARING = { need: 3, hearsOthers: true };

/** Each guardian responds after so many milliseconds, or throws at once. */
function setUp(
  wrap: (context: ClientContext) => ClientContext = asOneOperation,
  asked: readonly GuardianApi[] = guardians,
) {
  const clock = new FakeClock();
  const context = wrap(clientContext({ store: memoryStore(), transport, clock }));
  return async (fates: readonly (number | Error)[], how: Partial<CollectOptions<void>> = HEARING) => {
    const start = clock.now();
    const call = async ({ index }: GuardianApi, { signal }: { signal: AbortSignal }): Promise<void> => {
      const fate = fates[index - 1]!;
      if (fate instanceof Error) throw fate;
      if (fate > 0) await clock.sleep(fate, signal);
    };
    const { outcomes } = await clock.drive(collect(context, asked, call, { step: 'stage', ...how }));
    return { ms: clock.now() - start, kinds: outcomes.map(({ kind }) => kind).join(' ') };
  };
}

describe('when an operation has several rounds', () => {
  it('waits for a hanging guardian only once, and does not call him unreachable', async () => {
    const round = setUp();
    expect(await round([HANGS, 0, 0, 0])).toEqual({ ms: 1500, kinds: 'skipped ok ok ok' });
    expect(await round([HANGS, 0, 0, 0])).toEqual({ ms: 0, kinds: 'skipped ok ok ok' });
  });

  it('calls a guardian slow who has asked it to wait for its turn', async () => {
    const crowded = new UnreachableError(1, 'GUARDIAN_BUSY', { retryAfterMs: 5000, problemCode: 'OVERLOADED' });
    expect(await setUp()([crowded, 0, 0, 0])).toEqual({ ms: 1500, kinds: 'skipped ok ok ok' });
  });

  it('adds up the waits for a guardian who is always a little late', async () => {
    const round = setUp();
    const times = [];
    for (let count = 0; count < 4; count++) times.push((await round([600, 0, 0, 0])).ms);
    expect(times).toEqual([600, 600, 300, 0]);
  });

  it('asks him last after he has held up a round that needs only some', async () => {
    const round = setUp();
    expect((await round([1200, 0, 0, 0], { need: 3, firstWave: 3 })).ms).toBe(1200);
    expect(await round([1200, 0, 0, 0], { need: 3, firstWave: 3 })).toEqual({ ms: 0, kinds: 'skipped ok ok ok' });
  });

  it('still waits for him when he is needed, and briefly for a guardian who has not been slow', async () => {
    const round = setUp();
    await round([HANGS, 0, 0, 0]);
    expect(await round([9000, 0, 0, 0], { need: 4 })).toEqual({ ms: 9000, kinds: 'ok ok ok ok' });
    expect((await round([0, 200, 0, 0])).kinds).toBe('ok ok ok ok');
  });

  it('does not count the last of the prompt guardians as slow with him', async () => {
    const round = setUp();
    const two = { need: 2, hearsOthers: true };
    await round([HANGS, 0, 0, 20], two);
    expect(await round([HANGS, 0, 0, 20], two)).toEqual({ ms: 20, kinds: 'skipped ok ok ok' });
  });

  it('hears every guardian in every round on a line where all are slow', async () => {
    const round = setUp();
    for (let count = 0; count < 10; count++) expect((await round([9000, 9100, 9200, 9300])).kinds).toBe('ok ok ok ok');
  });
});

it('gives each operation of one context its own allowance', async () => {
  const round = setUp((context) => context);
  await round([HANGS, 0, 0, 0]);
  expect((await round([1000, 0, 0, 0])).kinds).toBe('ok ok ok ok');
});

it('waits until the timeouts if it is told to wait for all', async () => {
  const round = setUp(waitingForAll);
  expect(await round([10_000, 0, 0, 0])).toEqual({ ms: 10_000, kinds: 'ok ok ok ok' });
  expect((await round([HANGS, 0, 0, 0])).kinds).toBe('unreachable ok ok ok');
});

it('calls a guardian unreachable who has failed and is being tried again', async () => {
  const down = new UnreachableError(1, 'GUARDIAN_UNREACHABLE');
  expect(await setUp()([down, 0, 0, 0], { ...HEARING, retries: 9 })).toEqual({
    ms: 1500,
    kinds: 'unreachable ok ok ok',
  });
});

describe('when the other guardians have already decided against a round', () => {
  const joined = federationOf(
    clientContext({ store: memoryStore(), transport }),
    buildFederation({ guardians: 4 }).membership,
    new Map(),
  ).guardians;
  const [refused, moved] = [new RefusedError(1, 'INVITE_USED_UP', 403, 'no'), new MovedError(1, 'EPOCH_OVER')];
  it.each([
    ['q have refused', [refused, refused, refused, 9000], 1500],
    ['too many are in another epoch', [moved, moved, 9000, 9000], 1500],
    ['too few have refused to tell', [refused, refused, 9000, 9000], 9000],
  ])('waits accordingly: %s', async (_case, fates, ms) => {
    expect((await setUp(asOneOperation, joined)(fates, { need: 1 })).ms).toBe(ms);
  });
});
