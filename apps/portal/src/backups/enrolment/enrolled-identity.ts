/**
 * The name and date of birth that each backup was enrolled under, for letters and further items (ADR 40).
 *
 * They are kept beside the device state, which earlier releases must still read. Callers ask the owner if they are missing.
 */
import { type IdentityInput, identityInputOf, plainIdentity, typedIdentity } from '@wardkeep/protocol/internal';

const PREFIX = 'wardkeep-identity-';

export function keepEnrolledIdentity(backupId: string, identity: IdentityInput): void {
  const text = JSON.stringify(plainIdentity(identity));
  if (localStorage.getItem(`${PREFIX}${backupId}`) !== text) forgetNewName(backupId);
  localStorage.setItem(`${PREFIX}${backupId}`, text);
}

const newNameId = (backupId: string): string => `${backupId}/new`;

/** The name that a backup's next renewal starts with. It is forgotten once the backup's name changes. */
export const findNewName = (backupId: string): IdentityInput | null => findEnrolledIdentity(newNameId(backupId));

export function keepNewName(backupId: string, identity: IdentityInput): void {
  keepEnrolledIdentity(newNameId(backupId), identity);
}

export function forgetNewName(backupId: string): void {
  localStorage.removeItem(`${PREFIX}${newNameId(backupId)}`);
}

/** @returns the identity of the first of these backups that has one; null for older or transferred backups */
export function findEnrolledIdentity(...backupIds: readonly string[]): IdentityInput | null {
  for (const backupId of backupIds) {
    const kept = typedIdentity.safeParse(JSON.parse(localStorage.getItem(`${PREFIX}${backupId}`) ?? 'null'));
    if (kept.success) return identityInputOf(kept.data);
  }
  return null;
}

interface Pending {
  readonly backupId: string;
  readonly backupVersion: number;
}

const pendingId = ({ backupId, backupVersion }: Pending): string => `${backupId}/${String(backupVersion)}`;

/** An interrupted version may still be dropped, so its identity does not replace the backup's yet. */
export function keepPendingIdentity(enrolment: Pending, identity: IdentityInput): void {
  keepEnrolledIdentity(pendingId(enrolment), identity);
}

/** A version that was finished without a pending identity may have another name, so the earlier one is forgotten. */
export function settlePendingIdentity(enrolment: Pending, outcome: 'finished' | 'dropped'): void {
  const identity = findEnrolledIdentity(pendingId(enrolment));
  forgetEnrolledIdentity(outcome === 'finished' && identity === null ? enrolment.backupId : pendingId(enrolment));
  if (outcome === 'finished' && identity !== null) keepEnrolledIdentity(enrolment.backupId, identity);
}

/** Where the time of a backup's last right rehearsal is stored, so that it is forgotten with the identity. */
export const rehearsedAtKey = (backupId: string): string => `${PREFIX}${backupId}-rehearsed`;

/** Forgets one backup's identity, or all of them. */
export function forgetEnrolledIdentity(backupId = ''): void {
  for (const key of Object.keys(localStorage)) if (key.startsWith(`${PREFIX}${backupId}`)) localStorage.removeItem(key);
}
