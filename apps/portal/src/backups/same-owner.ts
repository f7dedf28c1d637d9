import type { BackupOverview } from '@wardkeep/client/browser';
import { type IdentityInput, normalizeIdentity } from '@wardkeep/protocol/internal';

/** The other kept backups in the same person's name. Spouses share phones, so an unknown name matches nobody. */
export function othersOfSameOwner<Backup extends Pick<BackupOverview, 'endsAt'> & { readonly backupId: string }>(
  backupId: string,
  backups: readonly Backup[],
  findIdentity: (backupId: string) => IdentityInput | null,
  now: number,
): readonly Backup[] {
  const personOf = (id: string): string | null => {
    const identity = findIdentity(id);
    return identity === null ? null : normalizeIdentity(identity, now).canonical;
  };
  const owner = personOf(backupId);
  if (owner === null) return [];
  return backups.filter(
    (each) => each.backupId !== backupId && each.endsAt === null && personOf(each.backupId) === owner,
  );
}
