/** What a backup without a sentence asks of the kit, whose id for it shows guardians that the backup is hers. */
import type { BackupOverview } from '@wardkeep/client/browser';

/** A kit must not vouch for a backup that someone else may have made. A deleted one keeps its place, since she can contest that. */
export const belongsOnKit = ({ lock, doubt }: BackupOverview): boolean => lock === 'name' && doubt === undefined;

/** `required`: nothing else ties the backup to her. `outdated`: any kit that she has may lack its id. */
export function kitNeedOf(backup: BackupOverview): 'required' | 'outdated' | null {
  if (!belongsOnKit(backup) || backup.endsAt !== null || backup.isOnKit === true) return null;
  return backup.needsKit === true ? 'required' : 'outdated';
}
