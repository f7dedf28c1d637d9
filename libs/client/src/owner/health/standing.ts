/**
 * Tells from the guardians' reports whether a backup is still this device's. The result is never stored, because a renewal
 * undoes a deletion, and a restore can undo a take-over (docs/adr/devices.md).
 */
import type { Body, CheckUpResponse, FederationSize } from '@wardkeep/protocol/internal';
import { InputError, median, RefusedError, type StoredBackup } from '../../core/index.js';

/** The parts of one guardian's response that show whose a backup is. */
export interface StandingReport {
  readonly health: Pick<Body<'health'>, 'backups'>;
  readonly response: Pick<CheckUpResponse, 'deleted' | 'takeOvers'>;
}

interface Deletion {
  /** When it takes effect, in milliseconds since 1970. */
  readonly from: number;
  /** The newest version that it covers. */
  readonly backupVersion: number;
}

export type Standing =
  /** `kept`: t guardians hold this version or a later one. `lost`: fewer than t can. `unknown`: too few responded to tell. */
  | { readonly status: 'kept' | 'lost' | 'unknown' }
  | ({ readonly status: 'deleted' } & Deletion)
  /** `reporter` is the index of one guardian that says so. */
  | { readonly status: 'taken-over'; readonly reporter: number };

/** The version may be a later one than the device knows. */
export function deletionIn({ health, response }: StandingReport, backupId: string): Deletion | undefined {
  return response.deleted?.flatMap(({ manifestId, from }) =>
    health.backups
      .filter((each) => each.backupId === backupId && each.manifestId === manifestId)
      .map(({ backupVersion }) => ({ from, backupVersion })),
  )[0];
}

/** Null unless t guardians report that the backup is deleted. */
export function findDeletion(
  backupId: string,
  reports: readonly StandingReport[],
  size: FederationSize,
): Deletion | null {
  const found = reports.flatMap((report) => deletionIn(report, backupId) ?? []);
  const backupVersion = size.highestWithRecoverQuorum(found.map((each) => each.backupVersion));
  return backupVersion === null ? null : { from: median(found.map(({ from }) => from)), backupVersion };
}

/** @param byGuardian - by guardian index */
export function standingOf(
  { backupId, backupVersion }: Pick<StoredBackup, 'backupId' | 'backupVersion'>,
  byGuardian: ReadonlyMap<number, StandingReport>,
  size: FederationSize,
): Standing {
  const reporter = size.highestWithRecoverQuorum(
    [...byGuardian].flatMap(([index, { response }]) =>
      response.takeOvers.some((each) => each.backupId === backupId) ? index : [],
    ),
  );
  if (reporter !== null) return { status: 'taken-over', reporter };
  const reports = [...byGuardian.values()];
  const deletion = findDeletion(backupId, reports, size);
  if (deletion !== null) return { status: 'deleted', ...deletion };
  const holdersOf = (among: readonly StandingReport[], statuses: readonly string[]): number =>
    among.filter(({ health }) =>
      health.backups.some(
        (each) =>
          each.backupId === backupId &&
          each.backupVersion >= backupVersion &&
          each.held &&
          statuses.includes(each.status),
      ),
    ).length;
  const undeleted = reports.filter((report) => deletionIn(report, backupId) === undefined);
  if (holdersOf(undeleted, ['committed']) >= size.recoverThreshold) return { status: 'kept' };
  const silent = size.guardians - reports.length;
  return { status: holdersOf(reports, ['committed', 'staged']) + silent < size.recoverThreshold ? 'lost' : 'unknown' };
}

/** Whether guardians report a deletion of which this device has no record, so that the owner may not know of it. */
export const isDeletedElsewhere = ({ status }: Standing, { endsAt }: Pick<StoredBackup, 'endsAt'>): boolean =>
  status === 'deleted' && endsAt === undefined;

export const deletedError = (): InputError =>
  new InputError('BACKUP_DELETED', 'guardians report that this backup is deleted: renew it to keep it');

/** @throws RefusedError OWNER_KEY_REPLACED, as guardians would in response to a change */
export function requireNotTakenOver(standing: Standing): void {
  if (standing.status === 'taken-over')
    throw new RefusedError(
      standing.reporter,
      'OWNER_KEY_REPLACED',
      403,
      'this backup now belongs to another owner key',
    );
}

/** @throws RefusedError OWNER_KEY_REPLACED; InputError BACKUP_DELETED unless this device deleted it */
export function requireStillOwn(standing: Standing, stored: Pick<StoredBackup, 'endsAt'>): void {
  requireNotTakenOver(standing);
  if (isDeletedElsewhere(standing, stored)) throw deletedError();
}
