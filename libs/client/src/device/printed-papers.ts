/** Remembers which home and which backups the owner's papers name, so that `listTasks` can ask for new ones. */
import type { BackupId, FederationId } from '@wardkeep/protocol/internal';
import { changeState, type ClientContext, type StoredBackup, type StoredEnrolment } from '../core/index.js';
import { isDoubted } from '../owner/doubted.js';
import { hasNameLock } from '../owner/version-locks.js';

/** Whether a kit carries this backup's id. */
export const belongsOnKit = (backup: Pick<StoredBackup, 'manifest' | 'doubt'>): boolean =>
  hasNameLock(backup) && !isDoubted(backup);

/**
 * Records that the owner has saved a kit with these backups' ids, by which guardians can match them to her. It ends the task that
 * `savesKit` began. Ids of other backups are ignored.
 *
 * @example
 * ```ts
 * const { backupId } = await enrol(context, { identity, lock: 'name', savesKit: true, secrets });
 * if (await askOwner('Have you saved your kit away from this phone?')) await recordKit(context, [backupId]);
 * ```
 */
export async function recordKit(context: Pick<ClientContext, 'store'>, backupIds: readonly BackupId[]): Promise<void> {
  const saved = <Version extends StoredBackup | StoredEnrolment>(each: Version): Version =>
    backupIds.includes(each.backupId) && belongsOnKit(each) ? { ...each, ground: 'kit' } : each;
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map(saved),
    enrolments: state.enrolments.map(saved),
  }));
}

/** @param home - the address on the papers that she has just printed or downloaded */
export async function recordPrinting(
  context: Pick<ClientContext, 'store'>,
  federationId: FederationId,
  paper: 'kit' | 'letters',
  home: string,
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    federations: state.federations.map((each) =>
      each.federationId === federationId ? { ...each, printedHomes: { ...each.printedHomes, [paper]: home } } : each,
    ),
  }));
}
