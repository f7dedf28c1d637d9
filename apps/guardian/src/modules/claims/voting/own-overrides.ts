import { encodeBase64url } from '@wardkeep/crypto/internal';
import { type KnownOverride, overrideScope, type OverrideScope } from '@wardkeep/protocol/internal';
import type { BackupSnapshot, ClaimSnapshot } from '../status/claim-snapshot.js';

const candidateOf = ({ row, backupId, vetoedBy, enrolledAt }: BackupSnapshot) => ({
  backupId,
  identity: encodeBase64url(row.lookup_tag),
  ownerKey: row.owner_key,
  vetoedBy,
  enrolledAt,
});

/** The key and items that a guardian's override of a backup covers, and its overrides of that key that count now. */
export function planOverride(
  { backups, facts, membership }: ClaimSnapshot,
  backup: BackupSnapshot,
  index: number,
): OverrideScope & { readonly signed: readonly KnownOverride[] } {
  const own = facts.overrides.filter(({ guardian }) => guardian === index);
  const scope = overrideScope(candidateOf(backup), backups.map(candidateOf), own.length);
  return {
    ...scope,
    signed: own.filter(({ by, ownerKey }) => membership.countsNow(by) && ownerKey === scope.ownerKey),
  };
}
