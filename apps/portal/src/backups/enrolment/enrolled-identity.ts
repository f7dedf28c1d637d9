/**
 * The name and date of birth that each backup is under. Local storage has them for backups whose device state does not:
 * those that were stored without a name, and those for which the owner typed her name onto a sheet (docs/adr/devices.md).
 */
import type { BackupOverview } from '@wardkeep/client/browser';
import { type IdentityInput, identityInputOf, plainIdentity, typedIdentity } from '@wardkeep/protocol/internal';

const PREFIX = 'wardkeep-identity-';

export function keepEnrolledIdentity(backupId: string, identity: IdentityInput): void {
  localStorage.setItem(`${PREFIX}${backupId}`, JSON.stringify(plainIdentity(identity)));
}

function findEnrolledIdentity(backupId: string): IdentityInput | null {
  const kept = typedIdentity.safeParse(JSON.parse(localStorage.getItem(`${PREFIX}${backupId}`) ?? 'null'));
  return kept.success ? identityInputOf(kept.data) : null;
}

export const ownerNameOf = ({ backupId, identity }: BackupOverview): IdentityInput | null =>
  identity === undefined ? findEnrolledIdentity(backupId) : identityInputOf(identity);

export const withOwnerName = (backup: BackupOverview): BackupOverview => ({
  ...backup,
  identity: ownerNameOf(backup) ?? undefined,
});

interface Pending {
  readonly backupId: string;
  readonly backupVersion: number;
}

const pendingId = ({ backupId, backupVersion }: Pending): string => `${backupId}/${String(backupVersion)}`;

/** The names that this browser keeps outside the device state, as `exportFederation` takes them. */
export function keptIdentities(
  backups: readonly Pending[],
  enrolments: readonly Pending[],
): Record<string, IdentityInput> {
  const ids = [...backups.map(({ backupId }) => backupId), ...enrolments.map(pendingId)];
  const names: Record<string, IdentityInput> = {};
  for (const id of ids) {
    const name = findEnrolledIdentity(id);
    if (name !== null) names[id] = name;
  }
  return names;
}

/** For an enrolment that is stored without its name. Without a pending identity it may have another name, so the old one goes. */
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
