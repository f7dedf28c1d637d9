// When q guardians had approved, matched or overridden. A time of Infinity means that they have not.
import type { Bound, Claim, Decision, Item, Situation } from './history.js';

/** Leaves out the decisions of guardians that have rejected the claim. */
export const upheld = <T extends Decision>({ rejections }: Claim, decisions: readonly T[]): T[] =>
  decisions.filter(({ guardian }) => rejections.every((each) => each.guardian !== guardian));

function timeOfNth(decisions: readonly Decision[], count: number): number {
  const sorted = decisions.toSorted((a, b) => a.at - b.at);
  const firsts = sorted.filter((each) => sorted.find(({ guardian }) => guardian === each.guardian) === each);
  return firsts[count - 1]?.at ?? Infinity;
}

/**
 * A quorum outlasts its guardians (promise 7).
 * Room: "q guardians" does not say whether those who were never in office together add up.
 */
export function quorumAt({ federation }: Situation, decisions: readonly Decision[], bound: Bound): number {
  if (bound === 'earliest') return timeOfNth(decisions, federation.q);
  const times = federation.configs.map(({ epoch, guardians, at }) => {
    const own = decisions.filter((each) => each.epoch <= epoch && guardians.includes(each.guardian));
    return Math.max(at, timeOfNth(own, federation.q));
  });
  return Math.min(...times);
}

/** When the claim was approved for an item. For heirs that takes matches, which only approvers sign. */
export function approvedAt(situation: Situation, claim: Claim, item: Item, bound: Bound): number {
  const all = claim.kind === 'recovery' ? claim.approvals : claim.matches.filter((each) => each.item === item);
  const standing = quorumAt(situation, upheld(claim, all), bound);
  // Room: if another approval has replaced a revoked one, promise 2 lets the wait run from either quorum.
  return bound === 'earliest' && standing < Infinity ? quorumAt(situation, all, bound) : standing;
}

/** Whether too few guardians are left to approve. Room: rejections of different epochs may add up or not. */
export function isRejected({ federation: { n, q } }: Situation, { rejections }: Claim, bound: Bound): boolean {
  if (bound === 'latest') return rejections.length > n - q;
  return rejections.some(({ epoch }) => rejections.filter((each) => each.epoch === epoch).length > n - q);
}
