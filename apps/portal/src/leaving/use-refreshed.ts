import { useQueries } from '@tanstack/react-query';
import type { FederationView } from '@wardkeep/client/browser';
import { portalClient } from '../device/client.js';

/**
 * Asks the guardians for the current home and addresses. The client stores them, which updates the overview. If too few respond,
 * the stored ones stand.
 */
export function useRefreshed(federations: readonly Pick<FederationView, 'federationId'>[]): void {
  useQueries({
    queries: federations.map(({ federationId }) => ({
      queryKey: ['refresh', federationId],
      queryFn: ({ signal }: { signal: AbortSignal }) => portalClient().refreshFederation(federationId, { signal }),
      staleTime: 60_000,
    })),
  });
}
