/** Tells from the guardians' reports what they still keep of a backup's deleted and replaced versions. */
import type { Body, CheckUpResponse, FederationSize } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../core/index.js';
import type { BackupHealth } from '../owner/health/result.js';

/** The parts of one guardian's response that show what it keeps. */
export interface KeptReport {
  readonly health: { readonly backups: readonly { readonly backupId: string; readonly held: boolean }[] };
  readonly response: Pick<CheckUpResponse, 'closed' | 'takeOvers'>;
}

/** The version that t guardians offer to claims in place of this device's, because they know of no later one. */
export function olderVersionOf(
  own: Pick<StoredBackup, 'backupId' | 'backupVersion'>,
  reports: readonly { readonly health: Pick<Body<'health'>, 'backups'>; readonly response: KeptReport['response'] }[],
  size: FederationSize,
): Pick<BackupHealth, 'olderVersion'> {
  const offered = reports.flatMap(({ health, response }) => {
    const closedUpTo = response.closed?.find(({ backupId }) => backupId === own.backupId)?.upToVersion ?? 0;
    const versions = health.backups
      .filter(({ backupId, status, held }) => backupId === own.backupId && status === 'committed' && held)
      .map(({ backupVersion }) => backupVersion)
      .filter((version) => version > closedUpTo && version < own.backupVersion);
    return versions.length === 0 ? [] : Math.max(...versions);
  });
  const olderVersion = size.highestWithRecoverQuorum(offered);
  return olderVersion === null ? {} : { olderVersion };
}

/**
 * Believes what t guardians report, since fewer could not open a version. A guardian that is silent may still keep
 * everything, so it counts against `isErased`.
 */
export function closedVersionsOf(
  { backupId, endsAt }: Pick<StoredBackup, 'backupId' | 'endsAt'>,
  reports: readonly KeptReport[],
  size: FederationSize,
): Pick<BackupHealth, 'closed' | 'isErased'> {
  const isOwn = (each: { readonly backupId: string }): boolean => each.backupId === backupId;
  const found = reports.flatMap(({ response }) => response.closed?.find(isOwn) ?? []);
  const count = size.highestWithRecoverQuorum(found.map((each) => each.count));
  if (count !== null) {
    const requestedAt = size.highestWithRecoverQuorum(found.flatMap((each) => each.requestedAt ?? []));
    const signatures = size.highestWithRecoverQuorum(found.map((each) => each.signatures)) ?? 0;
    return { closed: { count, requestedAt, signatures, signaturesNeeded: size.approvalThreshold } };
  }
  const rid = reports.filter(
    ({ health, response: { closed = [], takeOvers } }) =>
      ![...closed, ...takeOvers, ...health.backups.filter(({ held }) => held)].some(isOwn),
  );
  return endsAt !== undefined && size.guardians - rid.length < size.recoverThreshold ? { isErased: true } : {};
}
