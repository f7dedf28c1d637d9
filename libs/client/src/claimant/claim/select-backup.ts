/** Selects the backup to recover when guardians list several. */
import {
  claimedPath,
  isLockedByName,
  isWordless,
  parseEnvelopeOf,
  type FederationSize,
  type PathHeader,
} from '@wardkeep/protocol/internal';
import { median, type ClaimableVersion, type StoredClaim } from '../../core/index.js';
import type { HeirsBackupStatus } from './heirs-status.js';
import type { AgreedBackup } from './query-claim.js';

const headerOf = ({ manifest }: AgreedBackup) => manifest.body.header;

/** All versions of the same backup, newest first. */
function versionsOf(backup: AgreedBackup, backups: readonly AgreedBackup[]): readonly AgreedBackup[] {
  const { backupId } = headerOf(backup);
  return backups
    .filter((each) => headerOf(each).backupId === backupId)
    .toSorted((a, b) => headerOf(b).backupVersion - headerOf(a).backupVersion);
}

/** Describes a version so that the claimant can tell it from the other backups that guardians list. */
export function describeVersion(backup: AgreedBackup, backups: readonly AgreedBackup[]): ClaimableVersion {
  const { backupVersion, ownerKey } = headerOf(backup);
  const makers = versionsOf(backup, backups).map((each) => headerOf(each).ownerKey);
  const device = [...new Set(makers.reverse())].indexOf(ownerKey) + 1;
  const { manifest, committedAt } = backup;
  return { manifestId: manifest.id, backupVersion, committedAt, device, ...(isVoid(backup) && { isVoid: true }) };
}

/** Whether most of its holders say that it was made after the date of an override. */
export const isVoid = ({ views }: AgreedBackup): boolean =>
  2 * [...views.values()].filter((view) => view.isVoid).length > views.size;

/** Whether most of its holders say that they lost a newer version. */
export const isOlder = ({ views }: Pick<AgreedBackup, 'views'>): boolean =>
  2 * [...views.values()].filter((view) => view.isOlder).length > views.size;

/** When the owner key deleted a version, if t guardians say so. The deletion is void unless t of them say that it stands. */
export function deletionOf(
  { views }: AgreedBackup,
  size: FederationSize,
): { readonly deletedAt?: number; readonly isDeletionVoid?: true } {
  const times = [...views.values()].flatMap(({ deletedAt, voidDeletedAt }) => deletedAt ?? voidDeletedAt ?? []);
  if (times.length < size.recoverThreshold) return {};
  const standing = [...views.values()].filter(({ deletedAt }) => deletedAt !== undefined);
  return { deletedAt: median(times), ...(standing.length < size.recoverThreshold && { isDeletionVoid: true }) };
}

/** Omits the unopened backups for which heirs are too late. Guardians list them as waiting while another keeps the claim alive. */
export function withoutExpired(
  backups: readonly AgreedBackup[],
  heirs: readonly HeirsBackupStatus[] | null,
): AgreedBackup[] {
  const expired = new Set<string>(
    heirs?.filter(({ missing }) => missing === 'CLAIM_EXPIRED').map(({ backupId }) => backupId),
  );
  return backups.filter(
    ({ manifest, views }) =>
      !expired.has(manifest.body.header.backupId) || [...views.values()].some(({ status }) => status !== 'waiting'),
  );
}

/** The unlock method of the path that a claim opens; null if the version lacks that path. */
export function unlockOf({ claim }: Pick<StoredClaim, 'claim'>, backup: AgreedBackup): PathHeader['unlock'] | null {
  const { paths } = headerOf(backup);
  const path = claimedPath(parseEnvelopeOf(claim, 'claim').body.kind, paths);
  return path === null ? null : (paths[path]?.unlock ?? null);
}

/**
 * If any backup is locked by a name, keeps those that need words if the caller has given some, and otherwise those that need none. A backup that someone has
 * planted under her name then cannot take the place of the one for which she typed her sentence.
 */
export function preferFitting(
  claim: Pick<StoredClaim, 'claim'>,
  backups: readonly AgreedBackup[],
  hasWords: boolean,
): readonly AgreedBackup[] {
  if (!backups.some((each) => isLockedByName(headerOf(each)))) return backups;
  const fits = (backup: AgreedBackup): boolean => {
    const unlock = unlockOf(claim, backup);
    return unlock !== null && isWordless(unlock) !== hasWords && backup.status !== 'vetoed';
  };
  const ids = new Set(backups.filter(fits).map((each) => headerOf(each).backupId));
  return ids.size === 0 ? backups : backups.filter((each) => ids.has(headerOf(each).backupId));
}

/**
 * Selects the backup to recover.
 *
 * @param backups - all backups that guardians list, newest first
 * @param wanted - a manifest id or backup id; defaults to the newest backup that is not vetoed
 * @returns one backup; none if nothing matches; several versions of one backup if the claimant must choose
 */
export function selectBackup(backups: readonly AgreedBackup[], wanted: string | undefined): readonly AgreedBackup[] {
  const named = backups.find(({ manifest }) => manifest.id === wanted);
  if (named !== undefined) return [named];
  const found = backups.filter((each) => wanted === undefined || headerOf(each).backupId === wanted);
  // An attacker must not hide the genuine backup by planting a newer one and vetoing the claim on it.
  const chosen = found.find(({ status }) => status !== 'vetoed') ?? found[0];
  // An override's date can be too early, so only the claimant knows which version is hers.
  return chosen === undefined ? [] : versionsOf(chosen, backups);
}
