/** Whom the plans of an item notify after a theft (docs/protocol/theft.md). Times are milliseconds since 1970. */
import { matchesAgainst } from '../decision/by-name/recorded-losses.js';
import { isVoid, type ItemRecord, type PolicyAct, type SeenItem } from '../decision/owner/records.js';
import type { StandingPolicy } from '../decision/owner/standing-policies.js';
import { choicesAfter, copiesOf, overridesCovering } from '../decision/theft/choice.js';
import { LIMITS } from '../limits.js';
import { addSeconds, isReached } from '../times.js';

export interface NotifyingPolicy extends StandingPolicy {
  /** Set if the plan's heirs and informed people get nothing, and only the owner's address does. */
  readonly isForOwnerOnly?: boolean;
}

/**
 * Leaves out the plans that are void for this claim, or that the owner has answered with her choice.
 *
 * A report alone silences nobody, because an impostor may have made it. Once its delay is over, a covered plan stops telling
 * its heirs and informed people about any claim. Its address for the owner may still be her only one, so that is warned until
 * the plan is void for the claim in question (promise 2).
 *
 * @param policies - those of one version
 */
export function notifyingPolicies(item: SeenItem, policies: readonly StandingPolicy[], now: number): NotifyingPolicy[] {
  if (item.reports.length + item.permissions.length === 0) return [...policies];
  const copies = copiesOf(item);
  const isAnswered = (act: PolicyAct): boolean => choicesAfter(item, act).length > 0;
  const isOverruled = (act: PolicyAct): boolean =>
    isAnswered(act) || overridesCovering(item, act).some(({ effectiveAt }) => isReached(effectiveAt, now));
  const left = policies.flatMap((policy): NotifyingPolicy[] => {
    const original = copies.get(policy.id);
    // She may have put her own address into a copy, but it must not displace the people whom the thief removed.
    if (original !== undefined) return [{ ...policy, replacesEarlier: false, isForOwnerOnly: isOverruled(original) }];
    const act = item.policies.find(({ id }) => id === policy.id);
    if (act === undefined) return [policy];
    if (isVoid(item, act.by, act.notBefore, now) || isAnswered(act)) return [];
    return [{ ...policy, isForOwnerOnly: isOverruled(act) }];
  });
  // If a date precedes them all, the first plan is the least likely to be a thief's.
  return left.length > 0 ? left : policies.toSorted((a, b) => a.receivedAt - b.receivedAt).slice(0, 1);
}

/**
 * The policies that were in force when, by a guardian's match, the owner lost her phone. She is warned there too, because a thief may
 * have replaced her number long ago (promise 2). That ends once a new key has signed a policy. Unless its claim took the item over, a
 * match also lapses as a replaced address does.
 *
 * @param policies - those of one version
 * @param since - when the claim opened, or the event happened
 */
export function policiesAtLoss(item: ItemRecord, policies: readonly StandingPolicy[], since: number): StandingPolicy[] {
  if (item.matches === undefined || item.matches.length === 0) return [];
  const signerOf = (policy: StandingPolicy | undefined) => item.policies.find(({ id }) => id === policy?.id)?.by;
  const all = policies.toSorted((a, b) => a.receivedAt - b.receivedAt);
  const key = signerOf(all.at(-1));
  const own = all.filter((policy) => signerOf(policy) === key);
  const [first] = own;
  if (key === undefined || first === undefined) return [];
  const recent = item.matches.filter(
    ({ issuedAt }) =>
      issuedAt >= first.receivedAt && !isReached(addSeconds(issuedAt, LIMITS.looserInheritanceSeconds), since),
  );
  const found = [...matchesAgainst(item, key), ...recent].flatMap(({ lostAt }) =>
    lostAt === null ? [] : [own.findLast(({ receivedAt }) => receivedAt < lostAt) ?? first],
  );
  return [...new Set(found)];
}
