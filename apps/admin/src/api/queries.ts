import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import type {
  AdminApi,
  AdminRequest,
  AdminResponse,
  AdminRoute,
  CardResponse,
  CaseView,
  ConditionsResponse,
  FederationStatus,
  MeResponse,
  OutlookResponse,
} from '@wardkeep/operator';
import type { PathValues, RequestArguments } from '@wardkeep/protocol/internal';
import { callUntyped, isUnreachable } from './request.js';

/** The routes whose responses can be cached. `events.ts` invalidates them by route name. */
type CachedRoute = { [Name in AdminRoute]: AdminApi[Name]['method'] extends 'GET' ? Name : never }[AdminRoute];

/** `everyMs` polls for changes that raise no event. */
interface QueryOptions {
  readonly everyMs?: number;
  readonly isWanted?: boolean;
}

export function useAdminQuery<K extends CachedRoute>(
  route: K,
  ...options: RequestArguments<AdminRequest<K> & QueryOptions>
): UseQueryResult<AdminResponse<K>>;
export function useAdminQuery(
  route: CachedRoute,
  { params = {}, query = {}, everyMs, isWanted = true }: PathValues & QueryOptions = {},
): UseQueryResult {
  return useQuery({
    queryKey: [route, params, query],
    queryFn: ({ signal }) => callUntyped(route, { params, query, signal }),
    enabled: isWanted,
    ...(everyMs === undefined ? {} : { refetchInterval: everyMs }),
  });
}

export const useMe = (): UseQueryResult<MeResponse> => useAdminQuery('me');
/** Whether this operator has the wizard to finish; undefined until that is known. */
export function useIsFirstRun(): boolean | undefined {
  const isAdmin = useMe().data?.role === 'admin';
  const { data, error, isPending } = useAdminQuery('firstRun');
  if (isPending || (data === undefined && isUnreachable(error))) return undefined;
  return isAdmin && (data?.step ?? null) !== null;
}
export const useCard = (): UseQueryResult<CardResponse> => useAdminQuery('card');
export const useFederation = (everyMs?: number): UseQueryResult<FederationStatus> =>
  useAdminQuery('federation', everyMs === undefined ? {} : { everyMs });
export const useConditions = (everyMs = 30_000): UseQueryResult<ConditionsResponse> =>
  useAdminQuery('conditions', { everyMs });
export const useOutlook = (everyMs?: number): UseQueryResult<OutlookResponse> =>
  useAdminQuery('outlook', everyMs === undefined ? {} : { everyMs });
export const useCase = (claimId: string, page = 1): UseQueryResult<CaseView> =>
  useAdminQuery('case', { params: { claimId }, query: page === 1 ? {} : { page } });
