/** Lets a check-up notice that the app's home has moved. */
import { type CheckUpResponse, collectHomeVotes, findHome, type FederationId } from '@wardkeep/protocol/internal';
import { type ClientContext, openFederation, TooFewGuardiansError } from '../core/index.js';
import { refreshFederation } from '../core/refresh-federation.js';

/** Fetches the guardians' votes if one of them names another home than the stored one. His word alone changes nothing. */
export async function learnHome(
  context: ClientContext,
  federationId: FederationId,
  responses: readonly Pick<CheckUpResponse, 'home'>[],
): Promise<void> {
  const named = responses.flatMap(({ home }) => home ?? []);
  if (named.length === 0) return;
  const { membership, homeVotes } = await openFederation(context, federationId);
  const stored = findHome(collectHomeVotes(homeVotes, membership), membership);
  if (named.every(({ url, holder }) => url === stored?.url && holder === stored.holder)) return;
  // One guardian is enough to show her a claim, so too few must not fail the check-up. The next one asks again.
  await refreshFederation(context, federationId).catch((error: unknown) => {
    if (!(error instanceof TooFewGuardiansError)) throw error;
  });
}
