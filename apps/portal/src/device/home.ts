/** The server of this page, which is a guardian unless the portal is hosted elsewhere. */
import { type QueryFilters, queryOptions, useQuery, useQueryClient } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { portalClient } from './client.js';
import { useOverview } from './use-overview.js';

/** A guardian's address may have a path. */
export const homeUrl = (): string => new URL('.', window.location.href).href.slice(0, -1);

/** The federation of the guardian that serves this page, as that guardian reports it. */
export const homeQuery = queryOptions({
  queryKey: ['home'],
  queryFn: ({ signal }) => portalClient().findFederation(homeUrl(), { signal }),
});

/** Queries that ask no guardian at a stored address. */
const UNAFFECTED: readonly unknown[] = ['overview', 'home', 'new-addresses', 'webassembly'];

const knowsThisPage = ({ guardians, formerGuardians = [] }: FederationView): boolean =>
  [...guardians, ...formerGuardians].some(({ urls }) =>
    urls.some((url) => new URL(url).origin === window.location.origin),
  );

/**
 * After a fire, imported keys may know only dead addresses. The guardian who serves this page has the new ones, which are
 * verified against the stored federation. Whatever has failed at the old addresses is then asked again.
 */
export function useNewAddresses(): { readonly isBusy: boolean; readonly error: unknown } {
  const queries = useQueryClient();
  const overview = useOverview();
  const elsewhere = (overview.data?.federations ?? []).filter((federation) => !knowsThisPage(federation));
  // On a self-hosted copy this fails, and there is nothing to learn.
  const home = useQuery({ ...homeQuery, enabled: elsewhere.length > 0, retry: false });
  const invite = home.data?.invite ?? '';
  const isOfHome = elsewhere.some(({ federationId }) => federationId === home.data?.federation.federationId);
  const joined = useQuery({
    queryKey: ['new-addresses', invite],
    queryFn: async ({ signal }) => {
      const federation = await portalClient().join(invite, { signal });
      // Nothing has moved if this page is merely another name of a guardian's address.
      if (knowsThisPage(federation)) {
        const others: QueryFilters = { predicate: ({ queryKey }) => !UNAFFECTED.includes(queryKey[0]) };
        await queries.cancelQueries(others);
        void queries.invalidateQueries(others);
      }
      return federation;
    },
    enabled: isOfHome,
    staleTime: 0,
  });
  return { isBusy: overview.isFetching || home.isLoading || joined.isFetching, error: joined.error };
}
