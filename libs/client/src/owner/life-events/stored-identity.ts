/** The name that a device remembers with a version (ADR 64). */
import { equalBytes } from '@wardkeep/crypto/internal';
import { plainIdentity, typedIdentity, type IdentityInput, type LookupId } from '@wardkeep/protocol/internal';
import type { DeviceState, StoredBackup } from '../../internal/index.js';

export const hasName = ({ backups }: DeviceState, backupId: string): boolean =>
  backups.some((item) => item.backupId === backupId && (item.identity ?? item.newIdentity) !== undefined);

/** @returns undefined for a lookup id that no claim of this device explains, or a name too long to store */
export function storedIdentityOf(
  { claims }: DeviceState,
  identity: IdentityInput | LookupId,
): StoredBackup['identity'] {
  if (identity instanceof Uint8Array)
    return claims.find(({ lookupId }) => equalBytes(lookupId.reveal(), identity))?.sent?.identity;
  const { surname, givenNames, dateOfBirth, cyrillicLanguage } = plainIdentity(identity);
  return typedIdentity.safeParse({ surname, givenNames, dateOfBirth: dateOfBirth.trim(), cyrillicLanguage }).data;
}
