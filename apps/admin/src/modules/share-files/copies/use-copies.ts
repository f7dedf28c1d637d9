import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type { CopiesResponse } from '@wardkeep/operator';
import { call } from '../../../api/request.js';

/** The state of this node's copies. Polled, because a copy raises no event. */
export function useCopies(): UseQueryResult<CopiesResponse> {
  return useQuery({
    queryKey: ['copies'],
    queryFn: ({ signal }) => call('copies', { signal }),
    refetchInterval: ({ state }) => (state.data?.isCopying === true ? 1000 : 30_000),
  });
}
