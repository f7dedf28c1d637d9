import {
  type QueryClient,
  queryOptions,
  useQueries,
  useQuery,
  useQueryClient,
  type UseQueryResult,
} from '@tanstack/react-query';
import type { CheckUpResult } from '@wardkeep/client/internal';
import type { FederationView } from '@wardkeep/client/browser';
import { useLocation } from 'react-router';
import { portalClient } from '../device/client.js';
import { noticingCrowd } from '../device/crowded-queries.js';
import { renewPushAfterCheckUp } from '../offline-copy/push-query.js';
import { checkUpPause, FRESH_MS } from './check-up-pause.js';
import { checkUpInStages } from './late-answers.js';
import type { Checked } from './notices/findings.js';

interface CheckUp {
  readonly checkUp: UseQueryResult<CheckUpResult>;
}

async function askGuardians(
  queries: QueryClient,
  federationId: FederationView['federationId'],
): Promise<CheckUpResult> {
  const found = await noticingCrowd((options) => portalClient().checkUp(federationId, options));
  // The guardian's page leaves an old copy's subscription as it is, and has no worker for a new one.
  if (import.meta.env.MODE !== 'guardian-page') renewPushAfterCheckUp(queries, found.moved !== null);
  return found;
}

/** Each page asks anew and never shows another's result: the owner may have vetoed or renewed in the meantime. */
const checkUpQuery = (queries: QueryClient, federationId: FederationView['federationId'], page: string) =>
  queryOptions({
    queryKey: ['check-up', federationId, page],
    // Not aborted when the page is left, or push would not be renewed after a change of guardians.
    queryFn: ({ queryKey }) =>
      checkUpInStages(queries, queryKey, {
        quickly: () => askGuardians(queries, federationId),
        fully: (signal) => portalClient().checkUpFully(federationId, { signal }),
      }),
    gcTime: 0,
    staleTime: FRESH_MS,
    refetchInterval: checkUpPause,
    refetchOnReconnect: 'always',
  });

/** This page's check-up with each federation. Makes no request of its own unless `asks`. */
export function useChecked(federations: readonly FederationView[], { asks = false } = {}): Checked[] {
  const queries = useQueryClient();
  const { pathname } = useLocation();
  const results = useQueries({
    queries: federations.map(({ federationId }) => ({
      ...checkUpQuery(queries, federationId, pathname),
      enabled: asks,
    })),
  });
  return federations.map((federation, at) => ({
    federation,
    found: results[at]?.data,
    error: results[at]?.error ?? null,
  }));
}

/** The results of those check-ups that have one. */
export const useCheckUps = (...request: Parameters<typeof useChecked>): CheckUpResult[] =>
  useChecked(...request).flatMap(({ found }) => found ?? []);

/** Each backup's health, from those check-ups. */
export const useHealths = (...request: Parameters<typeof useCheckUps>): CheckUpResult['backups'] =>
  useCheckUps(...request).flatMap(({ backups }) => backups);

/** Asks one federation's guardians about this device's backups, and again after pauses that grow from a minute. It is not a sign of life. */
export function useCheckUp(federationId: FederationView['federationId']): CheckUp {
  const queries = useQueryClient();
  return { checkUp: useQuery(checkUpQuery(queries, federationId, useLocation().pathname)) };
}
