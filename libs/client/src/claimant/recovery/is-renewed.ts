/** Tells whether a recovered backup has been renewed. */
import { parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../../core/index.js';

/** Whether the backup's current version was made by its current owner key. */
export const isRenewed = ({ manifest, ownerKey }: StoredBackup): boolean =>
  parseEnvelopeOf(manifest, 'manifest').body.header.ownerKey === ownerKey;
