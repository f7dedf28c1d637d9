import {
  type InfiniteData,
  keepPreviousData,
  useInfiniteQuery,
  type UseInfiniteQueryResult,
  type UseQueryResult,
} from '@tanstack/react-query';
import {
  type CaseGroup,
  type CasesQuery,
  type CasesResponse,
  type CaseSummary,
  isInCaseGroup,
} from '@wardkeep/operator';
import { isClosedStatus } from '@wardkeep/protocol/internal';
import { useAdminQuery, useFederation } from '../../api/queries.js';
import { call } from '../../api/request.js';

/** The node's maximum page size. */
const PAGE = 100;

interface Filter {
  /** Applied by the node. */
  readonly status: CasesQuery['status'];
  /** Applied in the browser. */
  readonly fits: (summary: CaseSummary) => boolean;
}

const group = (status: Filter['status'], name: CaseGroup): Filter => ({
  status,
  fits: (summary) => isInCaseGroup(name, summary.progress),
});

/** The names occur in links, so `vote` has kept its name although it covers every task. */
export const FILTERS = {
  vote: group('todo', 'todo'),
  others: group('live', 'others'),
  waiting: group('live', 'waiting'),
  ready: group('live', 'ready'),
  vetoed: group('live', 'vetoed'),
  released: { status: 'released', fits: (summary) => summary.status === 'released' },
  closed: { status: 'closed', fits: (summary) => isClosedStatus(summary.status) },
  all: { status: 'all', fits: () => true },
} as const satisfies Readonly<Record<string, Filter>>;
export type FilterName = keyof typeof FILTERS;

export function countOf(name: FilterName, { counts, groups }: Pick<CasesResponse, 'counts' | 'groups'>): number {
  const { open, approved, released, rejected, vetoed, withdrawn, expired } = counts;
  const closed = rejected + vetoed + withdrawn + expired;
  if (name === 'released' || name === 'closed' || name === 'all')
    return { released, closed, all: open + approved + released + closed }[name];
  return groups[name === 'vote' ? 'todo' : name];
}

/** Polling interval. The end of a waiting period or of a claim raises no event. */
export const CASES_EVERY_MS = 60_000;

const FIRST: { readonly before?: number; readonly beforeId?: string } = {};

export function useCases(name: FilterName): UseInfiniteQueryResult<InfiniteData<CasesResponse>> {
  const { status } = FILTERS[name];
  return useInfiniteQuery({
    queryKey: ['cases', 'pages', status],
    queryFn: ({ pageParam, signal }) => call('cases', { query: { status, limit: PAGE, ...pageParam }, signal }),
    placeholderData: keepPreviousData,
    refetchInterval: CASES_EVERY_MS,
    initialPageParam: FIRST,
    getNextPageParam: ({ cases }: CasesResponse) => {
      const last = cases.at(-1);
      return last === undefined || cases.length < PAGE ? undefined : { before: last.openedAt, beforeId: last.claimId };
    },
  });
}

/** The newest cases that wait for this guardian, with the inbox's counts. */
export function useTodoCases(): UseQueryResult<CasesResponse> {
  const isWanted = useFederation().data?.sealed === true;
  return useAdminQuery('cases', { query: { status: 'todo', limit: 10 }, everyMs: CASES_EVERY_MS, isWanted });
}
