/** What a further item takes from its owner's earlier ones, which may share the device with other people's. */
import type { BackupOverview } from '@wardkeep/client/browser';
import { isSamePerson, itemsOfPerson } from '@wardkeep/client/internal';
import { type IdentityInput, identityInputOf } from '@wardkeep/protocol/internal';
import { ownerNameOf, withOwnerName } from './enrolled-identity.js';
import type { Reach } from './person.js';

/** The name that the owner of the first known backup has now. */
export function presentNameOf(backups: readonly BackupOverview[]): IdentityInput | null {
  const names = backups.flatMap((backup) => backup.newIdentity ?? ownerNameOf(backup) ?? []);
  return names[0] === undefined ? null : identityInputOf(names[0]);
}

/** The present name of each person who has one of these backups. */
export function ownersOf(backups: readonly BackupOverview[], now: number): IdentityInput[] {
  const names = backups.flatMap((backup) => presentNameOf([backup]) ?? []);
  return names.filter((name, at) => !names.slice(0, at).some((earlier) => isSamePerson(earlier, name, now)));
}

/** The number and the address of this person's newest items that have one. An item that may be a stranger's gives none. */
export function reachOfPerson(backups: readonly BackupOverview[], identity: IdentityInput, now: number): Reach {
  const hers = itemsOfPerson(backups.map(withOwnerName), identity, now).filter(
    ({ hasSideKey, doubt }) => hasSideKey !== true && doubt === undefined,
  );
  return {
    contact: hers.flatMap(({ contact }) => contact ?? [])[0] ?? '',
    mail: hers.flatMap(({ mail }) => mail?.address ?? [])[0] ?? '',
  };
}
