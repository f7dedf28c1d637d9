/** The two queries of a page that waits: the report, and a small check for news that says when to fetch it again. */
import { queryOptions } from '@tanstack/react-query';
import { type ClaimNews, FIRST_PAUSE_MS } from '@wardkeep/client/internal';
import { backOff, hasFailed, type Pauses } from '../device/back-off.js';
import { askBetweenTasks } from '../device/running-tasks.js';
import { isPartialReport, PartialReportError, type PolledReport } from './partial-report.js';

const RETRY: Pauses = [10_000, 5 * 60_000];

type ReportKey = readonly [kind: 'claim' | 'join', claimId: string];

/** Lost responses never change the report, and neither does a fetch during a task. It is fetched again when she returns to the page. */
export const reportQuery = <Report extends PolledReport>(
  queryKey: ReportKey,
  ask: (signal: AbortSignal) => Promise<Report>,
) =>
  queryOptions({
    queryKey,
    queryFn: async ({ client, signal }) => {
      const shown = client.getQueryData<Report>(queryKey);
      if (shown === undefined) return ask(signal);
      const latest = await askBetweenTasks(() => ask(signal));
      if (isPartialReport(shown, latest)) throw new PartialReportError(latest);
      return latest;
    },
    refetchInterval: (query) => backOff(query, hasFailed(query) ? RETRY : null),
  });

/**
 * Starts anew with each report, and rests while the page is hidden.
 *
 * @param reportedAt - when the report that is shown arrived
 */
export const newsQuery = (
  queryKey: ReportKey,
  check: (signal: AbortSignal) => Promise<ClaimNews>,
  reportedAt: number,
) =>
  queryOptions({
    queryKey: ['news', ...queryKey, reportedAt],
    queryFn: async ({ client, signal }): Promise<number> => {
      const refetch = () => void client.refetchQueries({ queryKey, exact: true }, { cancelRefetch: false });
      try {
        const { hasNews, pauseMs } = await check(signal);
        if (hasNews) refetch();
        return pauseMs;
      } catch (error) {
        // The report then shows what is wrong.
        if (!signal.aborted) refetch();
        throw error;
      }
    },
    initialData: FIRST_PAUSE_MS,
    staleTime: Infinity,
    gcTime: 0,
    refetchInterval: ({ state }) => state.data,
  });
