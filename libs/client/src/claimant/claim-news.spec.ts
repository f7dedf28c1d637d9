// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { buildFederation, problem } from '@wardkeep/testing';
import type { ClientContext } from '../core/index.js';
import { deviceOf } from '../federation/epoch-transition.fixture.js';
import { checkClaimNews, waitForClaimNews } from './claim-news.js';
import { claimStatus } from './claim-status.js';
import { openedClaim, storeBackup, type StoredBackup } from './opened-claim.fixture.js';

const MINUTE_MS = 60_000;
const GUARDIANS = [1, 2, 3, 4, 5];

describe('when a device checks a claim for news', () => {
  let kept: StoredBackup;
  let device: ClientContext;
  let claimId: string;
  let now: number;
  let asked: number[];
  /** By guardian, what it says differently, or its error. */
  let changes: Record<number, () => object>;
  let failures: Record<number, ReturnType<typeof problem>>;
  beforeAll(async () => {
    kept = await storeBackup(buildFederation);
  });
  beforeEach(async () => {
    const { nodes, store, ...claim } = await openedClaim(kept);
    [claimId, now, asked, changes, failures] = [claim.claimId, kept.federation.now + 2 * MINUTE_MS, [], {}, {}];
    for (const index of GUARDIANS)
      nodes.corrupt(index, 'queryClaim', async (honest) => {
        asked.push(index);
        return failures[index] ?? { ...((await honest()) as object), ...changes[index]?.() };
      });
    const plain = deviceOf(store, nodes.transport);
    device = { ...plain, clock: { ...plain.clock, now: () => now } };
  });

  const sayAll = (change: () => object): void => {
    for (const index of GUARDIANS) changes[index] = change;
  };
  const look = async (): Promise<void> => {
    await claimStatus(device);
    asked = [];
  };
  const check = (afterMs = 5000) => {
    now += afterMs;
    return checkClaimNews(device, claimId);
  };
  const hasNews = async (afterMs?: number) => (await check(afterMs)).hasNews;

  it('asks one guardian at a time, in turn, after pauses that grow', async () => {
    await look();
    const checks = [await check(), await check(MINUTE_MS), await check(5 * MINUTE_MS)];
    expect(checks).toEqual([5000, 10_000, 25_000].map((pauseMs) => ({ hasNews: false, pauseMs })));
    expect(asked).toEqual([1, 2, 3]);
  });

  it('hears of a veto that one guardian hides from the next', async () => {
    await look();
    sayAll(() => ({ status: 'vetoed' }));
    changes[1] = () => ({});
    expect([await hasNews(), await hasNews()]).toEqual([false, true]);
  });

  it('wants a status after half an hour, and speeds up again only once she looks', async () => {
    await look();
    expect([await hasNews(30 * MINUTE_MS), asked]).toEqual([true, []]);
    await look();
    expect((await check(MINUTE_MS)).pauseMs).toBe(MINUTE_MS);
    await look();
    expect((await check()).pauseMs).toBe(5000);
  });

  it('wants a status the moment a wait ends', async () => {
    const delayEndsAt = now + 7000;
    sayAll(() => ({ delayEndsAt }));
    await look();
    expect(await check()).toEqual({ hasNews: false, pauseMs: 2000 });
    expect(await hasNews(2000)).toBe(true);
  });

  it.each([
    ['moves on with the clock', 0, false],
    ['comes closer', -MINUTE_MS, true],
    ['is put off', MINUTE_MS, true],
  ])('judges a date that %s', async (_, shiftMs, isNews) => {
    sayAll(() => ({ delayEndsAt: now + 1e8 }));
    await look();
    sayAll(() => ({ delayEndsAt: now + 1e8 + shiftMs }));
    expect(await hasNews()).toBe(isNews);
  });

  it('reports a guardian that fails once, and then gives its turn to the next', async () => {
    await look();
    failures[2] = problem(404, 'CLAIM_NOT_FOUND');
    expect([await hasNews(), await hasNews()]).toEqual([false, true]);
    await look();
    for (let turn = 0; turn < 5; turn++) expect(await hasNews()).toBe(false);
    expect(asked).toEqual([3, 4, 5, 1, 2, 3]);
    failures = {};
    const news = [await hasNews(), await hasNews(), await hasNews(), await hasNews()];
    expect(news).toEqual([false, false, false, true]);
  });

  it('does not answer a busy guardian with more requests', async () => {
    await look();
    failures[1] = problem(429, 'RATE_LIMITED');
    expect([await hasNews(), asked]).toEqual([false, [1]]);
  });

  it('wants a status if it has none, refuses an unknown claim, and stops at an abort', async () => {
    expect([await hasNews(), asked]).toEqual([true, []]);
    await expect(checkClaimNews(device, 'other')).rejects.toThrowCode('NOT_CLAIMED');
    const signal = AbortSignal.abort(new Error('hidden'));
    await expect(waitForClaimNews({ ...device, signal }, claimId)).rejects.toThrow('hidden');
  });
});
