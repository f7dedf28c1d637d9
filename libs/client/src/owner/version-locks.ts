/** Tells which texts open a stored version. */
import { isLockedByName, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import type { StoredBackup } from '../core/index.js';

type Version = Pick<StoredBackup, 'manifest'>;

export const pathsOfVersion = ({ manifest }: Version) => parseEnvelopeOf(manifest, 'manifest').body.header.paths;

/** Whether heirs need a secret phrase. */
export const hasPhrase = (version: Version): boolean => pathsOfVersion(version).inheritance?.unlock === 'phrase';

export const hasNameLock = (version: Version): boolean => isLockedByName({ paths: pathsOfVersion(version) });

export const hasMemorable = (version: Version): boolean => pathsOfVersion(version).recovery?.unlock === 'memorable';
