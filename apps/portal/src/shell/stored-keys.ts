import type { DeviceOverview } from '@wardkeep/client/browser';
import { isClosedStatus } from '@wardkeep/protocol/internal';
import { isOfHeirs } from '../recovery/of-heirs.js';

/** A key that exists only in this browser: an owner's, which stops claims, or a claimant's, which finishes one. */
export interface StoredKey {
  readonly role: 'owner' | 'claimant';
  /** Changes with each backup version, because a key file with an earlier version is outdated. */
  readonly id: string;
}

/** The keys that the user would miss if the browser erased its storage, owners' first. */
export function storedKeys({ backups, claims, joins }: DeviceOverview): readonly StoredKey[] {
  const needed = claims
    .filter(({ status }) => !isClosedStatus(status))
    // An inheritance claim may open more items after the first.
    .filter((claim) => isOfHeirs(claim) || claim.guesses.every(({ status }) => status !== 'right'));
  return [
    ...backups
      .filter(({ endsAt }) => endsAt === null)
      .map(({ backupId, backupVersion }): StoredKey => ({ role: 'owner', id: `${backupId}/${String(backupVersion)}` })),
    ...needed.map(({ claimId }): StoredKey => ({ role: 'claimant', id: claimId })),
    ...joins.map(({ claimId }): StoredKey => ({ role: 'claimant', id: `${claimId}/join` })),
  ];
}

/**
 * Whose key is missing from the last key file, or null if that file has them all.
 *
 * @param saved - ids of the keys in that file
 */
export function unsavedRole(overview: DeviceOverview, saved: readonly string[]): StoredKey['role'] | null {
  return storedKeys(overview).find(({ id }) => !saved.includes(id))?.role ?? null;
}
