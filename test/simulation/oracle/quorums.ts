// When q guardians had approved or matched. A time of Infinity means that they have not.
import { type Bound, type Claim, type Decision, type Situation, configsSince, lastOf, MARGIN } from './history.js';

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
  const times = federation.configs.map(({ epoch, guardians, q, at }, position) => {
    if (bound === 'earliest') {
      const reachedAt = timeOfNth(decisions, q);
      return reachedAt <= (federation.configs[position + 1]?.at ?? Infinity)
        ? Math.max(at - MARGIN, reachedAt)
        : Infinity;
    }
    const own = decisions.filter((each) => each.epoch <= epoch && guardians.includes(each.guardian));
    return Math.max(at, timeOfNth(own, q));
  });
  return Math.min(...times);
}

/** When those of a claim's approvals or matches that still stand were a quorum. */
export function standingQuorumAt(situation: Situation, claim: Claim, all: readonly Decision[], bound: Bound): number {
  const standing = quorumAt(situation, upheld(claim, all), bound);
  // Room: if another approval has replaced a revoked one, promise 2 lets the wait run from either quorum.
  return bound === 'earliest' && standing < Infinity ? quorumAt(situation, all, bound) : standing;
}

/** When q guardians had confirmed a name that their approvals omit. Until then, the claim is approved for none of her items (promise 2). */
export function namedAt(situation: Situation, claim: Claim, bound: Bound): number {
  const proofs = claim.nameProofs?.filter(({ at }) => at >= (claim.voidedAt ?? 0));
  return proofs === undefined ? 0 : standingQuorumAt(situation, claim, proofs, bound);
}

/** When one of those who matched an item had seen more than a copy. No wait starts before (promise 2). */
export function deathCheckedAt(claim: Claim, matches: readonly Decision[], bound: Bound): number {
  if (claim.originals === undefined) return 0;
  const checks = claim.originals
    .filter(({ at }) => at >= (claim.voidedAt ?? 0))
    .flatMap((check) =>
      matches
        .filter(({ guardian }) => guardian === check.guardian)
        .map((match) => (match.at > check.at ? match : check)),
    );
  const standing = upheld(claim, checks);
  // Room: as in `standingQuorumAt`.
  return timeOfNth(bound === 'earliest' && standing.length > 0 ? checks : standing, 1);
}

/** The recoveries at which guardians have met the owner since a time. One guardian's word is not enough. */
export function meetingsSince(situation: Situation, time: number, bound: Bound): Claim[] {
  return situation.owner.claims.filter((claim) => {
    const { kind, approvals, willMatches } = claim;
    const all = [...approvals, ...willMatches];
    if (kind !== 'recovery') return false;
    // Room: promise 5 asks for q meetings, and does not say whether all must be later, or whether they can be taken back.
    if (bound === 'latest')
      return (
        (claim.voidedAt ?? 0) > time || (quorumAt(situation, approvals, 'earliest') < Infinity && lastOf(all) > time)
      );
    const later = upheld(claim, all).filter(({ at }) => at > time);
    return quorumAt(situation, later, 'latest') < Infinity;
  });
}

/** Promise 5: no claim of her death outlasts a later meeting with her. */
export const isDisproved = (situation: Situation, claim: Claim, bound: Bound): boolean =>
  claim.kind === 'inheritance' &&
  meetingsSince(situation, claim.openedAt, bound).some(
    // Room: only some guardians may have recorded that they met another person.
    (each) => bound === 'latest' || !claim.otherPeople.includes(each),
  );

/** Whether too few guardians are left to approve. Room: rejections of different epochs may add up or not. */
export function isRejected(situation: Situation, claim: Claim, bound: Bound): boolean {
  const { rejections, openedAt } = claim;
  if (isDisproved(situation, claim, bound)) return true;
  return configsSince(situation.federation, openedAt).some(
    ({ epoch, guardians, q }) =>
      rejections.filter((each) => bound === 'latest' || each.epoch === epoch).length > guardians.length - q,
  );
}

/** A reshare for theft voids all approvals, which may be the thief's (docs/adr/owner.md). */
export function noteTheft({ owner, now }: Situation): void {
  for (const claim of owner.claims) Object.assign(claim, { approvals: [], voidedAt: now });
}
