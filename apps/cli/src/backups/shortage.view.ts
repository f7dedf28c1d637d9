import type { BackupHealth } from '@wardkeep/client/internal';
import { NO_SPARE } from './no-spare.js';

type Holding = Pick<BackupHealth, 'backupId' | 'isLost' | 'isRecoveryForgotten' | 'hasNoSpare'> &
  Record<'recoverable' | 'underHeld', boolean>;

/** What to do about a backup that not every guardian holds. */
export function shortageLines(holding: Holding): string[] {
  const { backupId, isLost, isRecoveryForgotten, recoverable, underHeld, hasNoSpare } = holding;
  if (isRecoveryForgotten === true)
    return [
      '  RECOVERY FORGOTTEN: the guardians restored their nodes from files older than your recovery.',
      '  The backup is back with your former key, as it was in those files. This folder cannot see or stop a claim on it.',
      '  Keep your secret safe. Call them today to reject any claim that is not yours, and recover again: wardkeep claim open',
      '  If that finds nothing, their files are older than the backup too. Then save it anew: wardkeep enrol',
    ];
  if (isLost === true)
    return [
      '  LOST: too few guardians still hold their part of this version. An older version may remain.',
      `  Keep your secret safe, and save it again now: wardkeep renew --backup=${backupId}`,
      '  It cannot compare with the lost version, so give it every secret and confirm (in a script: --accept-loss).',
      '  If the guardians then refuse it, they have forgotten this device, and it cannot see or stop a claim.',
      '  Then call them today to reject any claim that is not yours, and recover the backup again.',
    ];
  return [
    ...(recoverable ? [] : ['  The backup cannot be recovered in this state.']),
    ...(hasNoSpare ? [`  ${NO_SPARE}`] : []),
    ...(underHeld
      ? ['  If this lasts, ask your guardians to repair it or to replace that guardian. If all respond: wardkeep renew']
      : []),
  ];
}
