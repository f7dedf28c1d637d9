/** What a node compares with the claimant's word before it signs a match. Times are milliseconds since 1970. */
import { trustedPolicies } from '../conditions/applicable-policies.js';
import type { StandingPolicy } from '../owner/standing-policies.js';
import type { VersionState } from '../owner/versions.js';

/** Numbers or addresses that may be stated wrongly to one guardian under one claim. */
export const WRONG_CONTACTS_PER_CLAIM = 5;

/**
 * The policies whose number and address are the owner's. Former ones count, since a thief would replace hers first. Those from
 * after her loss or under a report do not, or he could enter a number that his accomplice then states.
 */
export function policiesWithHerContact(versions: readonly Pick<VersionState, 'policies'>[], lostAt: number | null) {
  const all = new Map(versions.flatMap(({ policies }) => policies.map((policy) => [policy.id, policy] as const)));
  const marked = (policy: StandingPolicy): StandingPolicy =>
    lostAt !== null && policy.receivedAt >= lostAt ? { ...policy, isSuspect: true } : policy;
  return trustedPolicies([...all.values()].map(marked));
}
