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

type OverrideRejectionCode = 'BACKUP_NOT_FOUND' | 'NOTHING_TO_OVERRIDE';

/** The actions of an owner key on a claimed backup. */
export interface OwnerActions {
  /** The owner key in question, base64url; usually the one in force. */
  readonly ownerKey: string;
  /** Owner keys whose vetoes of the claim hold for this backup. */
  readonly vetoedBy: readonly string[];
  /** Policies, check-ins, deletions and vetoes that the key has signed, for any backup. */
  readonly acts: readonly { readonly id: string; readonly type: string }[];
  /** Ids of the policies enrolled with versions, which do not count as separate actions. */
  readonly enrolledPolicies: ReadonlySet<string>;
  /** Whether a newer version has replaced the one that the claimant can open. */
  readonly isReplaced: boolean;
}

/**
 * Decides whether guardians may override a backup's owner key. The key must have obstructed the claim: by a veto, a
 * check-in, a policy, a deletion or a newer version (promise 7).
 *
 * @param backup - null if the claimed identity has no such backup here
 * @returns if allowed, the owner key to override
 */
export function overrideDecision(
  backup: OwnerActions | null,
): Verdict<OverrideRejectionCode, { readonly ownerKey: string }> {
  if (backup === null) return rejection('BACKUP_NOT_FOUND', 'the claimed identity has no such backup here');
  const { ownerKey, vetoedBy, acts, enrolledPolicies, isReplaced } = backup;
  const hasActed = acts.some(({ id, type }) => type !== 'policy' || !enrolledPolicies.has(id));
  if (vetoedBy.includes(ownerKey) || hasActed || isReplaced) return { allowed: true, ownerKey };
  return rejection('NOTHING_TO_OVERRIDE', 'the owner key of the backup has done nothing that an override would undo');
}

/** The key in force, unless only other keys have vetoed: a former one, or that of another of the owner's backups. */
export const keyToOverride = (ownerKey: string, vetoedBy: readonly string[]): string =>
  vetoedBy.includes(ownerKey) ? ownerKey : (vetoedBy[0] ?? ownerKey);
