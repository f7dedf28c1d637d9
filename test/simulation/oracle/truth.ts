// The permitted statuses and mails (promise 10), and the required warnings.
import { type Claim, DAY, type Item, type Kind, lastOf, MARGIN, type Situation } from './history.js';
import { actsOf, counts } from './keys.js';
import { isRejected, quorumAt, upheld } from './quorums.js';
import { isContinued, fetchableUntil, shortestLife } from './release.js';

const OLD_ADDRESS = 30 * DAY;

/** Guardians take the renewal of a matched will for a veto. */
const hasRenewedWill = ({ willMatches }: Claim): boolean =>
  willMatches.some(({ item, at }) => lastOf(item.versions) > at);

/** The statuses that are true of a claim, with regard to some of the owner's items (docs/operations/cases.md). */
export function trueStatuses(situation: Situation, claim: Claim, items: readonly Item[]): string[] {
  const isVetoed = (item: Item): boolean =>
    claim.vetoes.some((veto) => counts({ ...situation, claim, item, bound: 'earliest' }, veto));
  const isReleased = claim.releases.some(({ item }) => items.includes(item));
  // Room: a veto shows that a backup exists, which promise 10 discloses only from q approvals on.
  const isDisclosed = quorumAt(situation, upheld(claim, claim.approvals), 'latest') < Infinity;
  // Her veto does not stop the claim for a backup that a stranger has planted.
  const isStopped = isDisclosed && items.length > 0 && items.every(isVetoed) && situation.owner.plantings.length === 0;
  const isLive = !claim.isWithdrawn && !isReleased && !isStopped;
  const isTrue = {
    open: isLive && (items.length === 0 || !isDisclosed || claim.kind === 'inheritance'),
    approved: isLive && quorumAt(situation, upheld(claim, claim.approvals), 'earliest') < Infinity,
    released: claim.releases.length + claim.takenWills.length > 0,
    vetoed: claim.vetoes.length > 0 || hasRenewedWill(claim),
    rejected: isRejected(situation, claim, 'latest'),
    withdrawn: claim.isWithdrawn || isContinued(situation, claim),
    expired: claim.mayBeClosed,
  };
  return Object.entries(isTrue).flatMap(([status, holds]) => (holds ? [status] : []));
}

export type News = 'opened' | 'approved' | 'unopened' | 'released' | 'ended';

/** Whether a mail that was written at `now` is true. It names no claim, so any claim of its kind can make it so. */
export function isTrueNews(situation: Situation, item: Item, kind: Kind, news: News): boolean {
  const { owner, now } = situation;
  const isApproved = (claim: Claim): boolean => quorumAt(situation, claim.approvals, 'earliest') <= now;
  const isReleasedBy = (claim: Claim, time: number): boolean =>
    [...claim.releases, ...claim.takenWills].some((each) => each.item === item && each.at <= time);
  const mayHaveExpiredFor = (claim: Claim): boolean =>
    now >
    Math.max(
      shortestLife(situation, claim),
      ...item.versions.map((each) => fetchableUntil(situation, claim, item, each)),
    );
  const isTrueOf: Record<News, (claim: Claim) => boolean> = {
    opened: () => true,
    approved: isApproved,
    unopened: (claim) =>
      isApproved(claim) && !isReleasedBy(claim, now - MARGIN) && (claim.closedAt ?? now) > now - MARGIN,
    released: (claim) => isReleasedBy(claim, now),
    ended: (claim) =>
      claim.mayBeClosed ||
      mayHaveExpiredFor(claim) ||
      claim.vetoes.some((veto) => counts({ ...situation, claim, item, bound: 'latest' }, veto)) ||
      hasRenewedWill(claim) ||
      claim.releases.length > 0,
  };
  return owner.claims.some((claim) => claim.kind === kind && claim.openedAt <= now && isTrueOf[news](claim));
}

export type Step = 'approved' | 'waiting' | 'ready' | 'vetoed' | 'rejected' | 'withdrawn' | 'expired';

/** Whether a claim has reached a step of which its claimant is mailed. */
export function hasReached(situation: Situation, claim: Claim, step: Step): boolean {
  const isQuorum = (decisions: Claim['approvals']): boolean =>
    quorumAt(situation, decisions, 'earliest') <= situation.now;
  const hasPlanted = situation.owner.plantings.length > 0;
  if (step === 'approved') return isQuorum(claim.approvals);
  if (step === 'waiting') return isQuorum(claim.kind === 'recovery' ? claim.approvals : claim.matches);
  if (step === 'ready') return claim.mayHaveBeenReady || (hasPlanted && claim.kind === 'recovery');
  return trueStatuses(situation, claim, []).includes(step) || (hasPlanted && step === 'vetoed');
}

/** An item's address, and those that it had in the last 30 days. */
export function addressesToWarn({ now }: Situation, { policies }: Item): string[] {
  return policies
    .filter((_, at) => (policies[at + 1]?.at ?? now) + OLD_ADDRESS > now + MARGIN)
    .flatMap(({ mail }) => mail ?? []);
}

/** Whether a death notice is answered (promise 5). Room: as for any sign of life. */
export function hasAnswered({ owner }: Situation, noticeAt: number): 'never' | 'may' | 'must' {
  if (lastOf(actsOf(owner)) > noticeAt) return 'must';
  return [...owner.contacts, ...owner.plantings].some((at) => at > noticeAt) ? 'may' : 'never';
}
