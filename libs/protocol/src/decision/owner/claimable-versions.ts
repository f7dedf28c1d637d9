/** Selects the versions of a backup that a claim may open. */
import { isVoidedByOverride, type OverriddenKey } from '../votes/veto.js';

/** A committed version of one backup that a node still holds. */
export interface HeldVersion {
  readonly manifestId: string;
  readonly backupVersion: number;
  /** The owner key that signed it, which may no longer be in force. */
  readonly madeBy: string;
  /** Time at which this node accepted its commit, in milliseconds since 1970. */
  readonly committedAt: number;
}

/**
 * Returns a backup's claimable versions, newest first.
 *
 * A replaced version is not claimable, because the owner may have replaced it after its memorable information leaked.
 * It becomes claimable again if guardians override the key that replaced it, which may have been stolen. Versions
 * replaced by an earlier owner key stay replaced (promises 4 and 6).
 *
 * After an override without a date, the void versions stay on offer too, because only the owner can tell
 * which are hers. Heirs get void versions only if no other remains.
 *
 * @param versions - all committed versions that the node holds, in any order
 * @param overrides - by owner key
 * @param now - milliseconds since 1970
 */
export function claimableVersions<V extends HeldVersion>(
  versions: readonly V[],
  overrides: ReadonlyMap<string, OverriddenKey>,
  now: number,
): readonly V[] {
  const overrideOf = ({ madeBy }: V): OverriddenKey | null => overrides.get(madeBy) ?? null;
  const stands = (version: V): boolean => !isVoidedByOverride(overrideOf(version), version.committedAt, now);
  return versionsOnOffer(versions, stands, (version) => overrideOf(version)?.since === null);
}

/** The newest version that stands, after the newer void ones that stay on offer. If none stands, all are on offer. */
export function versionsOnOffer<V extends HeldVersion>(
  versions: readonly V[],
  stands: (version: V) => boolean,
  staysOnOffer: (version: V) => boolean,
): readonly V[] {
  const newestFirst = versions.toSorted((a, b) => b.backupVersion - a.backupVersion);
  const last = newestFirst.findIndex(stands);
  if (last < 0) return newestFirst;
  return newestFirst.slice(0, last + 1).filter((version) => stands(version) || staysOnOffer(version));
}
