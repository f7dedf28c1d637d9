/** The date from which a claimant can collect a backup, as operators see it. It decides no release. */
import type { FederationSize } from '@wardkeep/protocol/internal';

interface Wait {
  readonly backupId: string;
  /** Null if it has not started. */
  readonly opensAt: number | null;
}

export interface ReleaseDate {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** Whether fewer than q guardians have reported a date. The latest of those reported then stands in. */
  readonly isEstimate: boolean;
}

/**
 * Each node has its own wait, and the claimant needs q of them. If three of four are needed and only one could warn the
 * owner, that one waits 30 days and the others 60, so the date is day 60.
 *
 * @param peers - each peer's waits under the claim
 * @returns null if this node's wait has not started
 */
export function findReleaseDate(
  own: Wait,
  peers: readonly (readonly Wait[])[],
  size: FederationSize,
): ReleaseDate | null {
  if (own.opensAt === null) return null;
  const reported = peers.flatMap((waits) => waits.find(({ backupId }) => backupId === own.backupId)?.opensAt ?? []);
  const ends = [own.opensAt, ...reported];
  const at = size.quorumReachedAt(ends);
  return { at: at ?? Math.max(...ends), isEstimate: at === null };
}
