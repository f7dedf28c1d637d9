import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { CallOptions } from '@wardkeep/client/browser';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { useCallback } from 'react';
import { portalClient } from '../device/client.js';
import { noticingCrowd } from '../device/crowded-queries.js';
import type { PolledReport } from './partial-report.js';
import { newsQuery, reportQuery } from './polled-report.js';

/** Keeps a report that decides which screen is shown up to date. */
export function usePolledReport<Report extends PolledReport>(
  queryKey: Parameters<typeof reportQuery>[0],
  ask: (options: CallOptions) => Promise<Report>,
  isAsked: boolean,
): UseQueryResult<Report> {
  const askFor = (signal: AbortSignal) => noticingCrowd((options) => ask({ ...options, signal }));
  const report = useQuery({ ...reportQuery(queryKey, askFor), enabled: isAsked });
  const check = (signal: AbortSignal) => portalClient().checkClaimNews(queryKey[1], { signal });
  useQuery({
    ...newsQuery(queryKey, check, report.dataUpdatedAt),
    enabled: isAsked && report.isSuccess && report.data.isFinished !== true,
  });
  return report;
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
    (options) => portalClient().claimStatus(claimId, options),
    isAsked,
  );
  const { refetch } = status;
  return { status, refresh: useCallback(() => void refetch(), [refetch]) };
}
