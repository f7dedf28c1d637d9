import { useAdminQuery, useFederation, useMe } from '../../api/queries.js';
import { CASES_EVERY_MS } from './use-cases.js';

/** The owners whom this guardian should warn by phone. Polled, because a guardian's turn comes without an event. */
export function useOwnerCalls() {
  const role = useMe().data?.role;
  const isWanted = useFederation().data?.sealed === true && role !== undefined && role !== 'viewer';
  return useAdminQuery('ownerCalls', { everyMs: CASES_EVERY_MS, isWanted });
}
