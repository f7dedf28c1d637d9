import { keepPreviousData, useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { OwnerCallsResponse } from '@wardkeep/operator';
import { useMe } from '../../api/queries.js';
import { call } from '../../api/request.js';
import { CASES_EVERY_MS, useTodoCases } from './use-cases.js';

/**
 * The owners whom this guardian should warn by phone. A guardian's turn comes without an event, so the poll of the cases names the
 * calls. They are fetched when those ids change, and polled only after a failure.
 */
export function useOwnerCalls(): UseQueryResult<OwnerCallsResponse> {
  const role = useMe().data?.role;
  const todo = useTodoCases();
  const ids = todo.isError ? undefined : todo.data?.callIds;
  return useQuery({
    queryKey: ['ownerCalls', ids],
    queryFn: ({ signal }) => (ids?.length === 0 ? { calls: [] } : call('ownerCalls', { signal })),
    enabled: !todo.isPending && role !== undefined && role !== 'viewer',
    refetchInterval: ({ state }) => (ids === undefined || state.status === 'error' ? CASES_EVERY_MS : false),
    placeholderData: keepPreviousData,
  });
}
