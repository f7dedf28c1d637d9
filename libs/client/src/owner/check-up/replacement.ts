/** Finds a renewal that another device has made with this device's owner key. */
import {
  type Body,
  type CheckUpResponse,
  type FederationSize,
  isProtocolError,
  type ManifestHeader,
  parseEnvelopeOf,
} from '@wardkeep/protocol/internal';

interface Report {
  readonly health: Pick<Body<'health'>, 'backups'>;
  readonly response: Pick<CheckUpResponse, 'statements'>;
}

type OwnVersion = Pick<ManifestHeader, 'backupId' | 'backupVersion' | 'ownerKey'>;

/** The number of the newer version; null unless t guardians have committed one. A former key's later versions are void. */
export function findReplacement(own: OwnVersion, reports: readonly Report[], size: FederationSize): number | null {
  const newest = reports.flatMap(({ health, response }) => {
    const later = health.backups.filter(
      (each) => each.backupId === own.backupId && each.status === 'committed' && each.backupVersion > own.backupVersion,
    );
    if (later.length === 0) return [];
    const ids = response.statements.map((text) => findManifestId(text, own.ownerKey));
    const numbers = later.filter(({ manifestId }) => ids.includes(manifestId)).map((each) => each.backupVersion);
    return numbers.length === 0 ? [] : [Math.max(...numbers)];
  });
  return newest.toSorted((a, b) => b - a)[size.recoverThreshold - 1] ?? null;
}

/** @returns null unless the text is a manifest of that key; responses contain other statements too */
function findManifestId(text: string, ownerKey: string): string | null {
  try {
    const { id, body } = parseEnvelopeOf(text, 'manifest');
    return body.header.ownerKey === ownerKey ? id : null;
  } catch (error) {
    if (isProtocolError(error)) return null;
    throw error;
  }
}
