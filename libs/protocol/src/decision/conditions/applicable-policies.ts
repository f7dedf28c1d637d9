/** Selects the policies of a backup that apply to a claim. */
import type { Body } from '../../statements/registry.js';
import { addSeconds, compareTimes, isReached } from '../../times.js';

/** A policy and the time at which this node received it, in milliseconds since 1970. */
export interface KnownPolicy {
  readonly body: Body<'policy'>;
  readonly receivedAt: number;
  /** False if a thief may have signed it, or its renewal was dropped. It adds its conditions, but ends nothing that came before it. */
  readonly replacesEarlier?: boolean | undefined;
  /** True if it was signed after the date of an override, or after her death. It then also names no new heir, and is not carried over. */
  readonly isSuspect?: boolean | undefined;
}

/** The policies that are not suspect. If a date precedes them all, the first is the least likely to be a thief's. */
export function trustedPolicies<P extends KnownPolicy>(policies: readonly P[]): readonly P[] {
  const trusted = policies.filter(({ isSuspect }) => isSuspect !== true);
  return trusted.length > 0 ? trusted : policies.toSorted((a, b) => a.receivedAt - b.receivedAt).slice(0, 1);
}

/** The time from which a policy counts as the owner's word and can replace earlier ones; null if it never does. */
export const replacesFrom = ({ receivedAt, replacesEarlier }: Omit<KnownPolicy, 'body'>): number | null =>
  replacesEarlier === false ? null : receivedAt;

/** Defines when a policy is looser than another, and how long such a policy is delayed. */
interface Loosening<P> {
  readonly seconds: number;
  readonly isLooser: (later: P, earlier: P) => boolean;
}

/**
 * Returns the policies in force at any time since a claim opened, oldest first.
 *
 * A policy that is at least as strict replaces its predecessor at once. A looser one does so only after a delay, and
 * never during the claim, so a thief of the owner key cannot loosen the conditions of an open claim (promise 1).
 *
 * @param policies - every policy of the backup by owner keys that have rights over it
 * @param claimOpenedAt - milliseconds by this node's clock; the current time if no claim is open
 */
export function applicablePolicies<P extends KnownPolicy>(
  policies: readonly P[],
  { seconds, isLooser }: Loosening<P>,
  claimOpenedAt: number,
): readonly P[] {
  // Two devices can sign the same number. The later signature wins, or a guardian could hold the earlier one back and deliver it last.
  const signedAt = (policy: P) => (policy.replacesEarlier === false ? null : policy.body.issuedAt);
  const known = policies.toSorted(
    (a, b) => a.body.number - b.body.number || compareTimes(signedAt(a), signedAt(b)) || a.receivedAt - b.receivedAt,
  );
  // A policy whose delay has passed replaces all earlier ones. Of the rest, only those received before the claim opened
  // can replace another. A node accepts few policies in that window, so the nested scan is cheap.
  const settled = known.findLastIndex((policy) => isReached(addSeconds(replacesFrom(policy), seconds), claimOpenedAt));
  const rest = known.slice(Math.max(settled, 0));
  const had = rest.flatMap((policy, at) => (isReached(replacesFrom(policy), claimOpenedAt) ? [{ policy, at }] : []));
  return rest.filter((policy, at) => !had.some((later) => later.at > at && !isLooser(later.policy, policy)));
}
