import { type BackupHealth, type GuardianOutcome, isSlow } from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import { NO_SPARE } from './no-spare.js';

type Holding = Pick<BackupHealth, 'backupId' | 'isLost' | 'olderVersion' | 'isRecoveryForgotten' | 'hasNoSpare'> &
  Record<'recoverable' | 'underHeld', boolean>;

/** Why guardians do not hold what this device has saved with them; null if they do. */
export function findShortageError(backups: readonly BackupHealth[]): CliError | null {
  if (backups.some(({ isLost, hasForgottenChange }) => isLost ?? hasForgottenChange))
    return new CliError('BACKUP_NOT_HELD', 'the guardians have lost a backup, or its last change');
  const kept = backups.filter(
    (each) => (each.takenOver ?? each.deletedFrom ?? each.replacedBy ?? each.isErased) === undefined,
  );
  return kept.every(({ isRecoverable }) => isRecoverable)
    ? null
    : new CliError('STATUS_UNKNOWN', 'too few guardians have proven that they hold a backup');
}

/** What to do about a backup that not every guardian holds. */
export function shortageLines(holding: Holding): string[] {
  const { backupId, isLost, olderVersion, isRecoveryForgotten, recoverable, underHeld, hasNoSpare } = holding;
  if (isRecoveryForgotten === true)
    return [
      '  RECOVERY FORGOTTEN: the guardians restored their nodes from files older than your recovery.',
      '  The backup is back with your former key, as it was in those files. This folder cannot see or stop a claim on it.',
      '  Keep your secret safe. Call them today to reject any claim that is not yours, and recover again: wardkeep claim open',
      '  If that finds nothing, their files are older than the backup too. Then save it anew: wardkeep enrol',
    ];
  if (isLost === true)
    return [
      olderVersion === undefined
        ? '  LOST: too few guardians still hold their part of this version.'
        : `  OLDER VERSION: the guardians lost this version. Version ${String(olderVersion)} opens instead, with the secrets, words and heirs of its time.`,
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

/** What it means that the check-up has ended without some guardians. */
export function slowLines(guardians: readonly GuardianOutcome[]): string[] {
  const slow = [...new Set(guardians.filter(isSlow).map(({ index }) => index))];
  if (slow.length === 0) return [];
  return [
    `No answer yet from guardian ${slow.join(', ')}. A claim that the others do not know has not begun its waiting period.`,
    '  To wait for every answer: wardkeep check-up --wait',
  ];
}
