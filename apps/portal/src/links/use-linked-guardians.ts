import { type QueryClient, type QueryFilters, skipToken, useQuery, useQueryClient } from '@tanstack/react-query';
import { useMemo, useSyncExternalStore } from 'react';
import { portalClient } from '../device/client.js';
import { useOverview } from '../device/use-overview.js';
import { findLinkedGuardians, hasNews, type LinkedGuardians } from './linked-guardians.js';
import { linkedText, onLinkedText } from './opened-link.js';

/** Queries that ask no guardian at a stored address. */
const UNAFFECTED: readonly unknown[] = ['overview', 'linked-addresses', 'webassembly', 'private-network'];

/** Repeats whatever has failed, or still waits, at addresses that could not be reached. */
export async function askAgain(queries: QueryClient): Promise<void> {
  const others: QueryFilters = { predicate: ({ queryKey }) => !UNAFFECTED.includes(queryKey[0]) };
  await queries.cancelQueries(others);
  void queries.invalidateQueries(others);
}

/** The guardians that the last opened or pasted link names. */
export function useLinkedGuardians(): LinkedGuardians | null {
  const text = useSyncExternalStore(onLinkedText, linkedText)?.text;
  return useMemo(() => findLinkedGuardians(text), [text]);
}

/**
 * Learns new guardians and addresses from the link, for a federation that the device has joined, or imports while the
 * page is open. Returns whether that is under way.
 */
export function useLinkedAddresses(): boolean {
  const queries = useQueryClient();
  const linked = useLinkedGuardians();
  const stored = useOverview().data?.federations.find(({ federationId }) => federationId === linked?.federationId);
  const link = useSyncExternalStore(onLinkedText, linkedText)?.link;
  // A failure is not shown: with an outdated link, the stored addresses still work. If they do not, each page says so.
  const { isLoading } = useQuery({
    queryKey: ['linked-addresses', link],
    queryFn:
      linked === null || stored === undefined || !hasNews(linked, stored)
        ? skipToken
        : async () => {
            const federation = await portalClient().reconnect(stored.federationId, linked.urls);
            await askAgain(queries);
            return federation;
          },
    staleTime: Infinity,
  });
  return isLoading;
}
