/** Tells one owner's items from those of others who share the device. */
import type { BackupOverview } from '@wardkeep/client/browser';
import { type IdentityInput, isProtocolError, normalizeIdentity } from '@wardkeep/protocol/internal';
import { findEnrolledIdentity } from './enrolled-identity.js';

/** False if either identity is unknown or only partly typed. */
export function isSamePerson(a: IdentityInput | null, b: IdentityInput | null): boolean {
  if (a === null || b === null) return false;
  try {
    return normalizeIdentity(a, Date.now()).canonical === normalizeIdentity(b, Date.now()).canonical;
  } catch (error) {
    if (isProtocolError(error)) return false;
    throw error;
  }
}

/** The warning address of this person's newest item that has one; empty if none has. */
export function warningAddressOf(backups: readonly BackupOverview[], identity: IdentityInput | null): string {
  const addresses = backups
    .filter(({ backupId }) => isSamePerson(findEnrolledIdentity(backupId), identity))
    .sort((a, b) => b.committedAt - a.committedAt)
    .flatMap(({ mail }) => mail?.address ?? []);
  return addresses[0] ?? '';
}
