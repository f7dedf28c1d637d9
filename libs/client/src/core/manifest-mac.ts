/** Authenticates a manifest with the memorable information (docs/protocol/backups.md). */
import {
  isProtocolError,
  verifyManifestMac,
  type PathKeys,
  type Path,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import { InputError } from './errors.js';

/**
 * Verifies the manifest's MAC. A thief with the owner key can sign another manifest but cannot compute this MAC.
 *
 * @param keys - path keys from a correct guess
 * @throws InputError BACKUP_DAMAGED
 */
export function requireManifestMac({ body }: Pick<VerifiedManifest, 'body'>, path: Path, keys: PathKeys): void {
  try {
    verifyManifestMac(keys.manifestKey, path, body);
  } catch (cause) {
    if (!isProtocolError(cause)) throw cause;
    throw new InputError('BACKUP_DAMAGED', 'the manifest is not the one that the owner made', { cause });
  }
}
