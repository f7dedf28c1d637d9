// When q guardians had approved or matched. A time of Infinity means that they have not.
import {
  type Config,
  type FederationHistory,
  type Bound,
  type Claim,
  type Decision,
  type Situation,
  configsSince,
  lastOf,
  MARGIN,
} from './history.js';

/** Leaves out the decisions of guardians that have rejected the claim. */
export const upheld = <T extends Decision>({ rejections }: Claim, decisions: readonly T[]): T[] =>
  decisions.filter(({ guardian }) => rejections.every((each) => each.guardian !== guardian));

function timeOfNth(decisions: readonly Decision[], count: number): number {
  const sorted = decisions.toSorted((a, b) => a.at - b.at);
  const firsts = sorted.filter((each) => sorted.find(({ guardian }) => guardian === each.guardian) === each);
  return firsts[count - 1]?.at ?? Infinity;
}

/**
 * The last config, up to some epoch, that lowered q, or else the first config (promise 1).
 * Room: a smaller n − q can lower what an owner's conditions need, so guardians may ask for new signatures then too.
 */
export function lastLowering({ configs }: FederationHistory, bound: Bound, until = Infinity): Config {
  const isLower = ({ epoch, q, guardians }: Config, position: number): boolean => {
    const before = configs[position - 1];
    if (before === undefined || epoch > until) return false;
    return q < before.q || (bound === 'latest' && guardians.length - q < before.guardians.length - before.q);
  };
  return configs.findLast(isLower) ?? configs[0]!;
}

/**
 * A quorum outlasts its guardians (promise 7), and a lower q completes nothing without a new signature (promise 1).
 * Room: "q guardians" does not say whether those who were never in office together add up, or whether the higher q can still be met.
 */
export function quorumAt({ federation }: Situation, decisions: readonly Decision[], bound: Bound): number {
  const times = federation.configs.map(({ epoch, guardians, q, at }, position) => {
    const signed = decisions.filter((each) => each.epoch >= lastLowering(federation, bound, epoch).epoch);
    if (bound === 'earliest') {
      const reachedAt = timeOfNth(signed, q);
      const next = federation.configs[position + 1];
      const isInTime = next === undefined || reachedAt <= next.at || lastLowering(federation, 'latest').epoch > epoch;
      return isInTime ? Math.max(at - MARGIN, reachedAt) : Infinity;
    }
    const own = signed.filter((each) => each.epoch <= epoch && guardians.includes(each.guardian));
    return Math.max(at, timeOfNth(own, q));
  });
  return Math.min(...times);
}

/** The decisions that their guardians need not sign again: all of a quorum, and otherwise those since q last fell. */
export function inForce<T extends Decision>(situation: Situation, claim: Claim, all: readonly T[]): T[] {
  const standing = upheld(claim, all);
  if (quorumAt(situation, standing, 'latest') < Infinity) return standing;
  return standing.filter(({ epoch }) => epoch >= lastLowering(situation.federation, 'latest').epoch);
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

/**
 * A reshare for theft voids all approvals and matches, which may be the thief's (docs/adr/owner.md). Restarting all waits
 * voids those from before the fire, which a forgotten veto may have answered (promise 11).
 */
export function voidApprovals({ owner, now }: Situation, before = Infinity): void {
  const later = <T extends Decision>(all: readonly T[]): T[] => all.filter(({ at }) => at >= before);
  for (const claim of owner.claims.filter(({ openedAt }) => openedAt < before))
    Object.assign(claim, {
      approvals: later(claim.approvals),
      matches: later(claim.matches),
      backupMatches: later(claim.backupMatches),
      voidedAt: now,
    });
}
