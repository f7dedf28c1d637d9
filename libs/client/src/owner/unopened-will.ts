/** Recognises a will that a recovery took over, and whose owner has not renewed it since. */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../core/index.js';

/** Until the renewal, guardians refuse looser conditions and new beneficiaries with `WILL_NOT_RENEWED`. */
export function isUnopenedWill({ manifest, ownerKey }: Pick<StoredBackup, 'manifest' | 'ownerKey'>): boolean {
  const { header } = parseEnvelopeOf(manifest, 'manifest').body;
  return header.paths.recovery === undefined && header.ownerKey !== ownerKey;
}
