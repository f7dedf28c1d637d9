/** The name that a device remembers with a version (docs/adr/devices.md). */
import { equalBytes } from '@wardkeep/crypto/internal';
import { plainIdentity, typedIdentity, type IdentityInput, type LookupId } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup } from '../../core/index.js';
import { isSamePerson, type ItemNames } from './same-person.js';

/** The names of an item that a claim takes over. A will arrives weeks later, when its owner may have changed hers. */
export function recoveredNames(
  { backups, claims }: DeviceState,
  claim: DeviceState['claims'][number] | undefined,
  now: number,
): ItemNames {
  const identity = claim?.sent?.identity;
  if (claim === undefined || identity === undefined) return {};
  // It may take her several claims to recover everything.
  const earlier = claims
    .filter((each) => isSamePerson(each.sent?.identity, identity, now))
    .flatMap(({ takeOvers, wills }) => [...takeOvers.map(({ backupId }) => backupId), ...(wills?.stored ?? [])]);
  const newIdentity = backups
    .filter((item) => earlier.includes(item.backupId) || isSamePerson(item.identity, identity, now))
    .map((item) => item.newIdentity ?? item.identity)
    .find((name) => name !== undefined && !isSamePerson(name, identity, now));
  return { identity, newIdentity };
}

export const hasName = ({ backups }: DeviceState, backupId: string): boolean =>
  backups.some((item) => item.backupId === backupId && (item.identity ?? item.newIdentity) !== undefined);

/** @returns undefined for a lookup id that no claim of this device explains, or a name too long to store */
export function storedIdentityOf(
  { claims }: DeviceState,
  identity: IdentityInput | LookupId,
): StoredBackup['identity'] {
  if (identity instanceof Uint8Array)
    return claims.find(({ keys }) => keys !== null && equalBytes(keys.lookupId.reveal(), identity))?.sent?.identity;
  const { surname, givenNames, dateOfBirth, cyrillicLanguage } = plainIdentity(identity);
  return typedIdentity.safeParse({ surname, givenNames, dateOfBirth: dateOfBirth.trim(), cyrillicLanguage }).data;
}
