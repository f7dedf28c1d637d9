/** What a further item takes from its owner's earlier ones, which may share the device with a spouse's. */
import type { BackupOverview } from '@wardkeep/client/browser';
import { itemsOfPerson } from '@wardkeep/client/internal';
import { type IdentityInput, identityInputOf } from '@wardkeep/protocol/internal';
import { ownerNameOf, withOwnerName } from './enrolled-identity.js';

/** The name that the owner of the first known backup has now. */
export function presentNameOf(backups: readonly BackupOverview[]): IdentityInput | null {
  const names = backups.flatMap((backup) => backup.newIdentity ?? ownerNameOf(backup) ?? []);
  return names[0] === undefined ? null : identityInputOf(names[0]);
}

/** The warning address of this person's newest item that has one, except an item with a side key; empty if none has. */
export const warningAddressOf = (backups: readonly BackupOverview[], identity: IdentityInput | null): string =>
  itemsOfPerson(backups.map(withOwnerName), identity, Date.now())
    .filter(({ hasSideKey }) => hasSideKey !== true)
    .flatMap(({ mail }) => mail?.address ?? [])[0] ?? '';
