/** Keeps a backup that was recovered with a doubt from being signed again, or from passing anything on (docs/adr/devices.md). */
import { InputError, type StoredBackup } from '../core/index.js';

type Backup = Pick<StoredBackup, 'doubt'>;

/** A planter or a thief may have chosen its seeds, its conditions, its heirs and its contact. */
export const isDoubted = ({ doubt }: Backup): boolean => doubt !== undefined;

/** Whether she has closed a doubted backup, or has said that it is not hers. */
export const isDoubtAnswered = (backup: Pick<StoredBackup, 'doubt' | 'endsAt' | 'isDisowned'>): boolean =>
  isDoubted(backup) && (backup.endsAt !== undefined || backup.isDisowned === true);

/** The items that may lend or receive a change: neither deleted nor doubted. */
export const isInUse = (backup: Pick<StoredBackup, 'doubt' | 'endsAt'>): boolean =>
  backup.endsAt === undefined && !isDoubted(backup);

/** @throws InputError SEED_DOUBTED */
export function requireUndoubted(backup: Backup | undefined): void {
  if (backup !== undefined && isDoubted(backup))
    throw new InputError(
      'SEED_DOUBTED',
      'someone else may know the seeds of this backup: move its funds to a new seed, and enrol that as a new backup',
    );
}
