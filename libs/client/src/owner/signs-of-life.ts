/** Dates an owner's last sign of life for one backup, leaving out what a program signed unattended. */
import { parseEnvelope } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup } from '../core/index.js';

/** In milliseconds since 1970; 0 if she has signed nothing for it herself. */
export function lastAttendedAt({ committedAt, attendedAt, policy, recentStatements = [] }: StoredBackup): number {
  const signed = [policy, ...recentStatements].map((text) => parseEnvelope(text).body);
  const attended = signed.filter((body) => !('isUnattended' in body));
  return Math.max(attendedAt ?? committedAt, ...attended.map(({ issuedAt }) => issuedAt));
}

/** The same, or the take-over if that is later. A take-over dates from its key. */
export function lastSignedAt(backup: StoredBackup, { owners }: DeviceState): number {
  const heldSince = owners.find(({ key }) => key === backup.ownerKey)?.createdAt ?? 0;
  return Math.max(heldSince, lastAttendedAt(backup));
}
