/** Lets a check-up notice a new home, address or term, or a declaration of winding down. */
import {
  type CheckUpResponse,
  collectHomeVotes,
  collectWindingDown,
  digestOfFederation,
  findHome,
  type FederationId,
} from '@wardkeep/protocol/internal';
import { type ClientContext, type JoinedFederation, FederationSplitError, openFederation } from '../core/index.js';
import { refreshFederation } from '../core/refresh-federation.js';

type Summary = Pick<CheckUpResponse, 'home' | 'federationDigest'>;

/** Fetches the federation if a guardian's summary differs from the stored one. His word alone changes nothing. */
export async function learnFederation(
  context: ClientContext,
  federationId: FederationId,
  responses: ReadonlyMap<number, Summary>,
): Promise<void> {
  const federation = await openFederation(context, federationId);
  // Fewer cannot confirm anything, and the attempt would hold up the news of a claim.
  if (responses.size < federation.config.size.approvalThreshold || isAsStored([...responses.values()], federation))
    return;
  // One guardian is enough to show her a claim, so neither too few nor a full store may fail the check-up. The next one asks again.
  await refreshFederation(context, federationId).catch((error: unknown) => {
    if (error instanceof FederationSplitError || context.signal?.aborted === true) throw error;
  });
}

function isAsStored(summaries: readonly Summary[], federation: JoinedFederation): boolean {
  const { membership, urls, contacts, windingDown, homeVotes } = federation;
  const addresses = [...contacts].map(([index, contact]) => ({ index, contact, urls: urls.get(index) ?? [] }));
  const digest = digestOfFederation(membership, addresses, collectWindingDown(windingDown, membership).keys());
  const stored = findHome(collectHomeVotes(homeVotes, membership), membership);
  return summaries.every(
    ({ home, federationDigest }) =>
      federationDigest === digest &&
      (home === undefined || (home.url === stored?.url && home.holder === stored.holder)),
  );
}
