import { queryOptions } from '@tanstack/react-query';
import { listUnrestored } from '@wardkeep/client/internal';
import { portalClient } from '../device/client.js';
import { withStoredAnswers } from './stored-answers.js';

/** What this device's recoveries have left, without the items that the owner says are not hers. */
export const unrestoredQuery = queryOptions({
  queryKey: ['unrestored'],
  queryFn: async () =>
    listUnrestored((await portalClient().overview()).claims, (claimId) =>
      portalClient().claimStatus(claimId).then(withStoredAnswers),
    ),
  // Long enough for a page and its notice to share one request.
  staleTime: 1000,
});
