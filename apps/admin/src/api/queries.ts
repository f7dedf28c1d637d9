import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import {
  type AdminRoute,
  auditResponse,
  backupHealthResponse,
  cardResponse,
  type CardResponse,
  casesResponse,
  caseView,
  type CaseView,
  checklistsResponse,
  checkpointResponse,
  conditionsResponse,
  type ConditionsResponse,
  configHistoryResponse,
  deathNoticesResponse,
  equivocationsResponse,
  federationStatus,
  type FederationStatus,
  firstRunResponse,
  invitationResponse,
  invitesResponse,
  keySourceView,
  loginsResponse,
  mailResponse,
  membersResponse,
  meResponse,
  type MeResponse,
  ntfyResponse,
  officersResponse,
  operatorsResponse,
  passkeysResponse,
  proposalsResponse,
  resharesResponse,
  sealStatus,
  setupResponse,
  shareFilesResponse,
  termsResponse,
  webhookResponse,
} from '@wardkeep/protocol/internal';
import type * as z from 'zod';
import { call, type ConsoleCallOptions } from './request.js';

/** Response schemas of the cached routes. `events.ts` invalidates them by route name. */
const RESPONSES = {
  setup: setupResponse,
  me: meResponse,
  card: cardResponse,
  firstRun: firstRunResponse,
  federation: federationStatus,
  configHistory: configHistoryResponse,
  proposals: proposalsResponse,
  terms: termsResponse,
  reshares: resharesResponse,
  invitation: invitationResponse,
  cases: casesResponse,
  case: caseView,
  deathNotices: deathNoticesResponse,
  conditions: conditionsResponse,
  members: membersResponse,
  backupHealth: backupHealthResponse,
  invites: invitesResponse,
  checklists: checklistsResponse,
  checkpoint: checkpointResponse,
  equivocations: equivocationsResponse,
  officers: officersResponse,
  operators: operatorsResponse,
  logins: loginsResponse,
  passkeys: passkeysResponse,
  operatorPasskeys: passkeysResponse,
  audit: auditResponse,
  mail: mailResponse,
  ntfy: ntfyResponse,
  webhook: webhookResponse,
  shareFiles: shareFilesResponse,
  keySource: keySourceView,
  sealStatus,
} as const satisfies Partial<Record<AdminRoute, z.ZodType>>;
type CachedRoute = keyof typeof RESPONSES;

/** `everyMs` polls for changes that raise no event. */
interface QueryOptions extends Pick<ConsoleCallOptions, 'params' | 'query'> {
  readonly everyMs?: number;
  readonly isWanted?: boolean;
}

export function useAdminQuery<K extends CachedRoute>(
  route: K,
  { params, query, everyMs, isWanted = true }: QueryOptions = {},
): UseQueryResult<z.output<(typeof RESPONSES)[K]>> {
  return useQuery({
    queryKey: [route, params ?? {}, query ?? {}],
    queryFn: ({ signal }) =>
      call(route, RESPONSES[route], { ...(params && { params }), ...(query && { query }), signal }) as Promise<
        z.output<(typeof RESPONSES)[K]>
      >,
    enabled: isWanted,
    ...(everyMs === undefined ? {} : { refetchInterval: everyMs }),
  });
}

export const useMe = (): UseQueryResult<MeResponse> => useAdminQuery('me');
/** Whether this operator has the wizard to finish; undefined until that is known. */
export function useIsFirstRun(): boolean | undefined {
  const isAdmin = useMe().data?.role === 'admin';
  const { data, isPending } = useAdminQuery('firstRun');
  return isPending ? undefined : isAdmin && (data?.step ?? null) !== null;
}
export const useCard = (): UseQueryResult<CardResponse> => useAdminQuery('card');
export const useFederation = (everyMs?: number): UseQueryResult<FederationStatus> =>
  useAdminQuery('federation', everyMs === undefined ? {} : { everyMs });
export const useConditions = (everyMs = 30_000): UseQueryResult<ConditionsResponse> =>
  useAdminQuery('conditions', { everyMs, query: { version: 2 } });
export const useCase = (claimId: string): UseQueryResult<CaseView> => useAdminQuery('case', { params: { claimId } });
