import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { useCallback } from 'react';
import { portalClient } from '../device/client.js';
import { askBetweenTasks } from '../device/running-tasks.js';
import { isPartialReport, PartialReportError, type PolledReport } from './partial-report.js';

const POLL_MS = 10_000;

/** Polls a report that decides which screen is shown. Lost responses never change it, and neither does a poll during a task. */
export function usePolledReport<Report extends PolledReport>(
  queryKey: readonly string[],
  ask: (signal: AbortSignal) => Promise<Report>,
  isAsked: boolean,
): UseQueryResult<Report> {
  return useQuery({
    queryKey,
    queryFn: async ({ client, signal }) => {
      const shown = client.getQueryData<Report>(queryKey);
      if (shown === undefined) return ask(signal);
      const latest = await askBetweenTasks(() => ask(signal));
      if (isPartialReport(shown, latest)) throw new PartialReportError(latest);
      return latest;
    },
    enabled: isAsked,
    refetchInterval: POLL_MS,
  });
}

/** When a report arrived, in the guardians' time, as its own times are. */
export const reportedAt = ({
  data,
  dataUpdatedAt,
}: UseQueryResult<Pick<ClaimStatusReport, 'clockCorrectedMs'>>): number =>
  dataUpdatedAt - (data?.clockCorrectedMs ?? 0);

/** Polls a claim's status while `isAsked` is true. */
export function useClaimStatus(
  claimId: string,
  isAsked: boolean,
): { readonly status: UseQueryResult<ClaimStatusReport>; readonly refresh: () => void } {
  const status = usePolledReport(
    ['claim', claimId],
    (signal) => portalClient().claimStatus(claimId, { signal }),
    isAsked,
  );
  const { refetch } = status;
  return { status, refresh: useCallback(() => void refetch(), [refetch]) };
}
