/** Selects the items for which a guardian signs an override. A statement names one item, but it is a key that is stolen. */
import { keyToOverride } from '../decision/owner/owner-rights.js';

/** One version under the claim. */
interface Candidate {
  readonly backupId: string;
  /** Equal for versions under the same name. Heirs can claim several names. */
  readonly identity: string;
  /** The owner key in force. */
  readonly ownerKey: string;
  readonly vetoedBy: readonly string[];
  /** The keys with a standing override on it, which may be former ones. */
  readonly overriddenKeys?: readonly string[];
  readonly enrolledAt: number;
}

export interface OverrideScope {
  readonly ownerKey: string;
  /** The chosen item, then the others, oldest first. */
  readonly backupIds: string[];
}

/**
 * Extends an override to the owner's other items that the same key holds, has vetoed or is overridden on.
 *
 * @param room - the most items to cover; the chosen one always is
 */
export function overrideScope(
  chosen: Candidate,
  versions: readonly Candidate[],
  room: number,
  ownerKey = keyToOverride(chosen.ownerKey, chosen.vetoedBy),
): OverrideScope {
  const others = versions
    .filter(({ identity }) => identity === chosen.identity)
    .filter((each) => [each.ownerKey, ...each.vetoedBy, ...(each.overriddenKeys ?? [])].includes(ownerKey))
    .toSorted((a, b) => a.enrolledAt - b.enrolledAt);
  const backupIds = [...new Set([chosen, ...others].map(({ backupId }) => backupId))];
  return { ownerKey, backupIds: backupIds.slice(0, Math.max(1, room)) };
}
