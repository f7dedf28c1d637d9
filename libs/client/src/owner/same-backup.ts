/** Tells whether two records are about one backup. */
import type { StoredBackup } from '../core/index.js';

export function isSameBackup(
  a: Pick<StoredBackup, 'federationId' | 'backupId'>,
  b: Pick<StoredBackup, 'federationId' | 'backupId'>,
): boolean {
  return a.federationId === b.federationId && a.backupId === b.backupId;
}
