import { encodeBase64url } from '@wardkeep/crypto/internal';
import { type KnownOverride, overrideScope, type OverrideScope } from '@wardkeep/protocol/internal';
import type { ClaimSnapshot, ItemSnapshot } from '../status/claim-snapshot.js';

/** Overrides that nodes accept from one guardian under one claim. */
export const OVERRIDES_PER_CLAIM = 64;

const candidateOf = ({ row, backupId, vetoedBy, enrolledAt }: ItemSnapshot) => ({
  backupId,
  identity: encodeBase64url(row.lookup_tag),
  ownerKey: row.owner_key,
  vetoedBy,
  enrolledAt,
});

/** The key and items that a guardian's override of a backup covers, and its overrides of that key that count now. */
export function planOverride(
  { backups, wills, facts, membership }: ClaimSnapshot,
  backup: ItemSnapshot,
  index: number,
): OverrideScope & { readonly signed: readonly KnownOverride[] } {
  const own = facts.overrides.filter(({ guardian }) => guardian === index);
  // A take-over runs unattended, so a will that she may have deleted herself is revived only by choice.
  const others = [...backups, ...wills.filter(({ deletedAt }) => deletedAt === null)];
  // Half stays free for chosen items, so that a thief cannot exhaust the allowance by enrolling many.
  const scope = overrideScope(candidateOf(backup), others.map(candidateOf), OVERRIDES_PER_CLAIM / 2 - own.length);
  return {
    ...scope,
    signed: own.filter(({ by, ownerKey }) => membership.countsNow(by) && ownerKey === scope.ownerKey),
  };
}

/** What a guardian's override of an item would cover; null once it has signed one. */
export function findUnsignedOverride(snapshot: ClaimSnapshot, item: ItemSnapshot, index: number): OverrideScope | null {
  const { signed, ...scope } = planOverride(snapshot, item, index);
  return signed.some(({ backupId }) => backupId === item.backupId) ? null : scope;
}
