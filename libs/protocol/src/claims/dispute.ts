/** Describes disputed items to a claimant. Times are milliseconds since 1970. */
import type { ClaimedVersion } from '../decision/claimed-versions.js';
import { earliest } from '../times.js';

type Item = Pick<ClaimedVersion, 'state' | 'isDisputed' | 'overriddenAt'>;

/**
 * The dispute that ends first, if any of these items has one. An override that has taken effect and left its item disputed gives
 * no date, because the claimant needs another (promise 10).
 */
export function disputeOf(items: readonly Item[], now: number): { readonly dispute?: { endsAt: number | null } } {
  const disputed = items.filter(({ isDisputed, state }) => isDisputed && state.status === 'vetoed');
  if (disputed.length === 0) return {};
  const ends = disputed.map(({ overriddenAt }) => (overriddenAt !== null && overriddenAt > now ? overriddenAt : null));
  return { dispute: { endsAt: earliest(...ends) } };
}
