/** What a node compares with the claimant's word before it signs a match. Times are milliseconds since 1970. */
import { isLockedByName } from '../../statements/wordless-paths.js';
import { earliest, isReached } from '../../times.js';
import { trustedPolicies } from '../conditions/applicable-policies.js';
import type { ItemRecord } from '../owner/records.js';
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

/**
 * Whether a claimant may have seen a backup's id without a match, because it had a sentence while an approved claim was open.
 * He could then print the id on a kit of his own, so it is no ground. A claim that took the backup over was the owner's.
 *
 * @param claims - the approved claims under its name
 */
export function mayIdBeKnown(
  { versions, takeOvers }: Pick<ItemRecord, 'versions' | 'takeOvers'>,
  claims: readonly { readonly claimId: string; readonly approvedAt: number; readonly expiresAt: number }[],
): boolean {
  const others = claims.filter(({ claimId }) => takeOvers.every((each) => each.claimId !== claimId));
  return versions
    .filter((each) => !isLockedByName(each))
    .some(({ backupVersion, committedAt }) => {
      const later = versions.filter((each) => each.backupVersion > backupVersion);
      const replacedAt = earliest(...later.map((each) => each.committedAt));
      return others.some(({ approvedAt, expiresAt }) => committedAt <= expiresAt && !isReached(replacedAt, approvedAt));
    });
}
