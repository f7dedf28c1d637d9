/** What a backup without a sentence asks of the kit, whose id for it shows guardians that the backup is hers. */
import type { BackupOverview } from '@wardkeep/client/browser';
import { hasNumber } from '../backups/warning-state.js';

/** A kit must not vouch for a backup that someone else may have made. */
export const belongsOnKit = ({ lock, doubt, endsAt }: BackupOverview): boolean =>
  lock === 'name' && doubt === undefined && endsAt === null;

/** `required`: nothing else ties the backup to her. `outdated`: any kit that she has may lack its id. */
export function kitNeedOf(backup: BackupOverview): 'required' | 'outdated' | null {
  if (!belongsOnKit(backup) || backup.isOnKit === true) return null;
  return backup.mail !== null || hasNumber(backup) || backup.hasSlip === true ? 'outdated' : 'required';
}
