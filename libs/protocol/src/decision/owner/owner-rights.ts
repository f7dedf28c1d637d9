/** An owner key's rights over a backup. A released claim can replace the key, and q guardians can override it. */
import type { FederationSize, GuardianIndex } from '../../membership/federation-size.js';
import type { ManifestHeader } from '../../statements/backups.js';
import { ALLOWED, rejection, type Verdict } from '../../verdict.js';

type OwnerRejectionCode = 'OWNER_KEY_REPLACED' | 'OWNER_KEY_OVERRIDDEN';

interface OwnerFacts {
  /** The key that signed, base64url. */
  readonly ownerKey: string;
  /** The owner key of the newest known version, base64url. */
  readonly ownerKeyInForce: string;
  /** Time at which an override of the signing key takes effect, in milliseconds since 1970; null without one. */
  readonly overriddenAt: number | null;
}

/** Decides whether a key may still act for a backup (promises 7 and 8). `now` is in milliseconds since 1970. */
export function ownerDecision(facts: OwnerFacts, now: number): Verdict<OwnerRejectionCode> {
  if (facts.ownerKey !== facts.ownerKeyInForce)
    return rejection('OWNER_KEY_REPLACED', 'this backup now belongs to another owner key');
  if (facts.overriddenAt !== null && now >= facts.overriddenAt)
    return rejection('OWNER_KEY_OVERRIDDEN', 'guardians have overridden the owner key of this backup');
  return ALLOWED;
}

type FirstVersionRejectionCode = 'OWNER_NOT_SHOWN';

/**
 * Decides whether a node may accept a version of a backup that it does not know. It has no record of ownership changes,
 * so it requires the first owner key or receipts from q guardians, at least one of which knew the backup's owner.
 *
 * @param holders - guardians whose receipts for this version were presented; duplicates are ignored
 */
export function firstVersionDecision(
  { ownerKey, origin }: Pick<ManifestHeader, 'ownerKey' | 'origin'>,
  holders: Iterable<GuardianIndex>,
  size: FederationSize,
): Verdict<FirstVersionRejectionCode> {
  if (ownerKey === origin.ownerKey || size.hasApprovalQuorum(holders)) return ALLOWED;
  const needed = String(size.approvalThreshold);
  return rejection(
    'OWNER_NOT_SHOWN',
    `an unknown backup must be signed by its first owner key or have receipts from ${needed} guardians`,
  );
}

/** The key in force, unless only other keys have vetoed: a former one, or that of another of the owner's backups. */
export const keyToOverride = (ownerKey: string, vetoedBy: readonly string[]): string =>
  vetoedBy.includes(ownerKey) ? ownerKey : (vetoedBy[0] ?? ownerKey);
