import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { useCallback } from 'react';
import { portalClient } from '../device/client.js';

export const POLL_MS = 10_000;

/** Polls a claim's status while `isAsked` is true. */
export function useClaimStatus(
  claimId: string,
  isAsked: boolean,
): { readonly status: UseQueryResult<ClaimStatusReport>; readonly refresh: () => void } {
  const status = useQuery({
    queryKey: ['claim', claimId],
    queryFn: ({ signal }) => portalClient().claimStatus(claimId, { signal }),
    enabled: isAsked,
    refetchInterval: POLL_MS,
  });
  const { refetch } = status;
  return { status, refresh: useCallback(() => void refetch(), [refetch]) };
}
