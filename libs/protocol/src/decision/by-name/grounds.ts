/** What a node compares with the claimant's word before it signs a match. Times are milliseconds since 1970. */
import type { Membership } from '../../membership/membership.js';
import { isLockedByName } from '../../statements/wordless-paths.js';
import { earliest, isReached } from '../../times.js';
import { trustedPolicies } from '../conditions/applicable-policies.js';
import type { ItemRecord } from '../owner/records.js';
import type { StandingPolicy } from '../owner/standing-policies.js';
import type { VersionState } from '../owner/versions.js';
import { findAgreedLoss } from './recorded-losses.js';

/** Numbers or addresses that may be stated wrongly to one guardian under one claim. */
export const WRONG_CONTACTS_PER_CLAIM = 5;

/**
 * By owner key: the loss that t guardians recorded under a claim that then took a backup from it. Fewer could strike her real number
 * out with an early date. An item speaks only for keys that signed for it, because a take-over can install anybody's.
 */
export function agreedLosses(items: readonly ItemRecord[], { size }: Membership): ReadonlyMap<string, number> {
  const losses = new Map<string, number>();
  for (const item of items)
    for (const key of new Set(item.policies.map(({ by }) => by))) {
      const lostAt = earliest(losses.get(key), findAgreedLoss(item, key, size));
      if (lostAt !== null) losses.set(key, lostAt);
    }
  return losses;
}

/**
 * The policies whose number and address are the owner's. Former ones count, since a thief would replace hers first. Those from
 * after her loss or under a report do not, or he could enter a number that his accomplice then states. Nor do those of a former key
 * once she has chosen among them: her choice repeats the number that is hers. No earlier claim strikes out the one that she enrolled.
 *
 * @param lostAt - by the present claimant's word
 * @param losses - from `agreedLosses`, for all items under her name
 */
export function policiesWithHerContact(
  { record, versions }: { readonly record: ItemRecord; readonly versions: readonly Pick<VersionState, 'policies'>[] },
  lostAt: number | null,
  losses: ReadonlyMap<string, number>,
): readonly StandingPolicy[] {
  const all = new Map(versions.flatMap(({ policies }) => policies.map((policy) => [policy.id, policy] as const)));
  const signers = new Map(record.policies.map(({ id, by }) => [id, by]));
  const enrolledId = record.commits.find(({ backupVersion }) => backupVersion === 1)?.policyId;
  const isLate = ({ id, receivedAt }: StandingPolicy): boolean =>
    isReached(earliest(lostAt, id === enrolledId ? null : losses.get(signers.get(id) ?? '')), receivedAt);
  const choices = [...all.values()].filter(
    (each) => each.body.isChoice === true && each.isSuspect !== true && !isLate(each),
  );
  const isAnswered = ({ id, receivedAt }: StandingPolicy): boolean =>
    id !== enrolledId &&
    choices.some((choice) => signers.get(choice.id) !== signers.get(id) && choice.receivedAt >= receivedAt);
  return trustedPolicies(
    [...all.values()].map((policy) => (isLate(policy) || isAnswered(policy) ? { ...policy, isSuspect: true } : policy)),
  );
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
