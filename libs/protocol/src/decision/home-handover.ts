/** Since when the app has a home, and how that passes from one epoch to the next (docs/protocol/membership.md). */
import { LIMITS } from '../limits.js';
import { type AppHome, type HomeVote, listHomes } from '../membership/app-home.js';
import type { Membership } from '../membership/membership.js';
import { earliest } from '../times.js';
import { startOf } from './owner/federation-history.js';

/**
 * Whether a node or a device takes in a vote that is new to it. Votes of earlier epochs tell a newcomer which home to sign
 * again, so they are taken for a while after a reshare, and only until the current guardians have signed. Otherwise q
 * former guardians could give a home, years later, to a federation that has none.
 *
 * @param known - the home that it knows
 * @param now - milliseconds since 1970
 */
export function takesHomeVote(vote: HomeVote, known: AppHome | null, membership: Membership, now: number): boolean {
  const { epoch, id } = membership.current;
  if (vote.by.epoch >= epoch) return true;
  const startedAt = startOf(membership.getConfig(id)) ?? 0;
  return known?.epoch !== epoch && now < startedAt + LIMITS.homeHandoverSeconds * 1000;
}

/**
 * Finds when q guardians had first signed one home; null if they never have. The dates in the votes do not count, because
 * the last signer could backdate his, and so end the claims that have waited for the home.
 *
 * @param votes - with the times at which they were accepted, in milliseconds since 1970
 */
export function findFirstHomeAt(
  votes: readonly { readonly vote: HomeVote; readonly knownAt: number }[],
  membership: Membership,
): number | null {
  const knownAt = new Map(votes.map((each) => [each.vote.text, each.knownAt]));
  const homes = listHomes(
    votes.map(({ vote }) => vote),
    membership,
  );
  return earliest(
    ...homes.map(({ epoch, proof }) => {
      const times = proof.flatMap((text) => knownAt.get(text) ?? []).sort((a, b) => a - b);
      return times[(membership.findEpoch(epoch) ?? membership.current).size.approvalThreshold - 1];
    }),
  );
}
