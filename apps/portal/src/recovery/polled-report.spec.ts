import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { environmentManager, focusManager, QueryClient, QueryObserver } from '@tanstack/react-query';
import { checkUpPause } from '../backups/check-up-pause.js';
import type { PolledReport } from './partial-report.js';
import { newsQuery, reportQuery } from './polled-report.js';

const HOUR_MS = 3_600_000;
const KEY = ['claim', 'id'] as const;
const REPORT: PolledReport = { status: 'open', approvalsNeeded: 3, decisions: [], guardians: [], heirs: null };
/** The most that a check-up of two items, or a claim's status, moves when nothing has changed. */
const FULL_BYTES = 25_000;

describe('when a page is left open', () => {
  const wasServer = environmentManager.isServer();
  let queries: QueryClient;
  let asked: { reports: number; checks: number };
  let stops: (() => void)[];
  beforeEach(() => {
    jest.useFakeTimers();
    environmentManager.setIsServer(() => false);
    queries = new QueryClient({ defaultOptions: { queries: { retry: false } } });
    queries.mount();
    [asked, stops] = [{ reports: 0, checks: 0 }, []];
  });
  afterEach(() => {
    for (const stop of stops) stop();
    queries.unmount();
    queries.clear();
    focusManager.setFocused(undefined);
    environmentManager.setIsServer(() => wasServer);
    jest.useRealTimers();
  });

  const show = (observer: { subscribe(listener: () => void): () => void }): void =>
    void stops.push(observer.subscribe(() => undefined));

  function openClaimPage({
    hasNews = () => false,
    isReachable = true,
  }: { hasNews?: () => boolean; isReachable?: boolean } = {}) {
    const ask = async () => {
      asked.reports += 1;
      if (!isReachable) throw new Error('too few guardians');
      return REPORT;
    };
    const check = async () => {
      asked.checks += 1;
      return { hasNews: hasNews(), pauseMs: 60_000 };
    };
    show(new QueryObserver(queries, reportQuery(KEY, ask)));
    if (isReachable) show(new QueryObserver(queries, newsQuery(KEY, check, 0)));
  }

  it('fetches a claim’s status again only when there is news', async () => {
    openClaimPage({ hasNews: () => asked.checks === 3 });
    await jest.advanceTimersByTimeAsync(HOUR_MS);
    expect(asked).toEqual({ reports: 2, checks: 60 });
  });

  it('asks nothing while it is hidden, and fetches the status as soon as she returns', async () => {
    openClaimPage();
    await jest.advanceTimersByTimeAsync(1);
    focusManager.setFocused(false);
    await jest.advanceTimersByTimeAsync(HOUR_MS);
    expect(asked).toEqual({ reports: 1, checks: 0 });
    focusManager.setFocused(true);
    await jest.advanceTimersByTimeAsync(1);
    expect(asked.reports).toBe(2);
  });

  it('repeats a status that fails, soon at first and then ever more rarely', async () => {
    openClaimPage({ isReachable: false });
    await jest.advanceTimersByTimeAsync(10_001);
    expect(asked.reports).toBe(2);
    await jest.advanceTimersByTimeAsync(HOUR_MS);
    expect(asked.reports * FULL_BYTES).toBeLessThanOrEqual(500_000);
  });

  it.each([
    ['status', 10_000, (ask: () => Promise<PolledReport>) => reportQuery(KEY, ask)],
    [
      'check-up',
      15_000,
      (ask: () => Promise<unknown>) => ({
        queryKey: KEY,
        queryFn: () => ask().then(() => ({ isHeard: true })),
        refetchInterval: checkUpPause,
      }),
    ],
  ])('repeats a %s soon that fails for the first time after an hour', async (_, firstMs, queryOf) => {
    let isReachable = true;
    const ask = async () => {
      asked.reports += 1;
      if (!isReachable) throw new Error('too few guardians');
      return REPORT;
    };
    show(new QueryObserver(queries, queryOf(ask) as never));
    await jest.advanceTimersByTimeAsync(HOUR_MS);
    isReachable = false;
    await queries.refetchQueries();
    asked.reports = 0;
    await jest.advanceTimersByTimeAsync(firstMs + 1);
    expect(asked.reports).toBe(1);
  });

  it.each([
    [true, 60_000],
    [false, 15_000],
  ])('checks up within 0.5 MB an hour (guardians heard: %s), the second time after %i ms', async (isHeard, firstMs) => {
    const queryFn = async () => {
      asked.reports += 1;
      return { isHeard };
    };
    show(new QueryObserver(queries, { queryKey: ['check-up'], queryFn, refetchInterval: checkUpPause }));
    await jest.advanceTimersByTimeAsync(firstMs + 1);
    expect(asked.reports).toBe(2);
    await jest.advanceTimersByTimeAsync(HOUR_MS - firstMs);
    expect(asked.reports * FULL_BYTES).toBeLessThanOrEqual(500_000);
  });
});
