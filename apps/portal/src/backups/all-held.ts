import type { BackupHealth } from '@wardkeep/client/internal';

/** Whether a check-up has shown that every guardian holds every backup. False while there is no result. */
export function areAllHeld(backups: readonly Pick<BackupHealth, 'isUnderHeld'>[] | undefined): boolean {
  return backups?.every(({ isUnderHeld }) => !isUnderHeld) === true;
}
