/** Finds a renewal that another device has made with this device's owner key. */
import {
  type Body,
  type CheckUpResponse,
  type FederationSize,
  isProtocolError,
  type ManifestHeader,
  parseEnvelopeOf,
} from '@wardkeep/protocol/internal';

/** The parts of a guardian's response that show what it holds. */
export interface HealthReport {
  readonly health: Pick<Body<'health'>, 'backups'>;
  readonly response: Pick<CheckUpResponse, 'statements' | 'deleted'>;
}

type OwnVersion = Pick<ManifestHeader, 'backupId' | 'backupVersion' | 'ownerKey'>;

/** The number of the newer version; null unless t guardians have committed one. A former key's later versions are void. */
export function findReplacement(
  own: OwnVersion,
  reports: readonly HealthReport[],
  size: FederationSize,
): number | null {
  const newest = reports.flatMap(({ health, response }) => {
    const later = health.backups.filter(
      ({ backupId, backupVersion, manifestId, status }) =>
        backupId === own.backupId &&
        status === 'committed' &&
        backupVersion > own.backupVersion &&
        response.statements.some((text) => findManifestId(text, own.ownerKey) === manifestId),
    );
    return later.length === 0 ? [] : [Math.max(...later.map(({ backupVersion }) => backupVersion))];
  });
  return size.highestWithRecoverQuorum(newest);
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
