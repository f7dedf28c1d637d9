/** How guardians agree on the dates in a claimant's mail, and on who sends it (docs/protocol/claims.md). */
import { decodeBase64url } from '@wardkeep/crypto/internal';
import type { FederationSize } from '../membership/federation-size.js';
import type { ClaimantItem } from './claimant-facts.js';

/** One node's view of a backup's wait. */
export type ItemProgress = Pick<ClaimantItem, 'backupId' | 'opensAt' | 'opensAtBeforeBounce' | 'isOpened'>;

/**
 * Replaces this node's view of each backup by the federation's. Nodes end a wait at different times, since each doubles it
 * unless it reached the owner, and the claimant needs q of them.
 *
 * @param peers - the reports of the peers that responded. Any other guardian is assumed to agree with this node,
 *   but to have recorded no bounce.
 */
export function withPeerProgress(
  items: readonly ClaimantItem[],
  peers: readonly (readonly ItemProgress[])[],
  size: FederationSize,
): readonly ClaimantItem[] {
  return items.map(({ opensAtBeforeBounce, ...item }) => {
    const reports = peers.flatMap((peer) => peer.find(({ backupId }) => backupId === item.backupId) ?? []);
    const isOpened = item.isOpened || reports.some((report) => report.isOpened);
    if (item.opensAt === null) return { ...item, isOpened };
    const assumed = opensAtBeforeBounce ?? item.opensAt;
    const views = [{ ...item, opensAtBeforeBounce }, ...reports];
    const quorumTime = (timeOf: (view?: ItemProgress) => number | null | undefined): number => {
      const times = Array.from({ length: size.guardians }, (_, at) => timeOf(views[at]) ?? assumed);
      return size.quorumReachedAt(times) ?? assumed;
    };
    const opensAt = quorumTime((view) => view?.opensAt);
    const before = quorumTime((view) => view?.opensAtBeforeBounce ?? view?.opensAt);
    const isLengthened = views.some((view) => isMovedLike(view, opensAt - before));
    return { ...item, isOpened, opensAt, ...(isLengthened ? { opensAtBeforeBounce: before } : {}) };
  });
}

/**
 * Whether the federation's date moved by more than half of what a bounce added on one node. Too few bounces also move it
 * slightly, to the next node's clock, which is not worth a mail.
 */
function isMovedLike({ opensAt, opensAtBeforeBounce: before }: ItemProgress, movedMs: number): boolean {
  return opensAt !== null && before !== undefined && opensAt > before && 2 * movedMs > opensAt - before;
}

/** Orders the guardians that can mail a claimant. The claim id picks the first, which spreads the work. */
export function claimantMailTurns(claimId: string, indexes: readonly number[]): readonly number[] {
  const [shift = 0] = decodeBase64url(claimId);
  // Ranks do not depend on who else responds, so nodes that see different peers still agree on the order.
  const rankOf = (index: number): number => (index * 97 + shift) % 256;
  return indexes.toSorted((a, b) => rankOf(a) - rankOf(b) || a - b);
}
