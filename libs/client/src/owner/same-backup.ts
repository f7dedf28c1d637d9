import type { StoredBackup } from '../core/index.js';

export function isSameBackup(
  a: Pick<StoredBackup, 'federationId' | 'backupId'>,
  b: Pick<StoredBackup, 'federationId' | 'backupId'>,
): boolean {
  return a.federationId === b.federationId && a.backupId === b.backupId;
}
