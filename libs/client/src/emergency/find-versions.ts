/** Finds the versions of a person's backups in a set of share files. */
import { isProtocolError, verifyManifest, ProtocolError, type VerifiedManifest } from '@wardkeep/protocol/internal';
import { type Candidate, isUnfinished } from './open-version.js';
import { lackingIn, setsOf } from './read-pile.js';
import { withFileName, type ReadShare } from './read-share.js';

/** A version whose parts are in too few share files. */
export interface IncompleteVersion {
  readonly backupVersion: number;
  /** Time at which the owner signed it, in milliseconds since 1970. */
  readonly createdAt: number;
  /** Names of the files that contain its parts, in the epoch that lacks the fewest. */
  readonly files: readonly string[];
  /** Number of additional share files needed. */
  readonly lacking: number;
  /** The older version of this backup that was opened instead; null if none was. */
  readonly opened: number | null;
}

/** One person's backups in the share files. */
export interface FoundVersions {
  /** All versions of each backup, complete or not, highest version number first. Each unfinished version follows by itself. */
  readonly backups: readonly (readonly Candidate[])[];
  /** Errors of versions that could not be verified. */
  readonly faults: readonly Error[];
}

/** @param shares - the files of one federation, of any epochs */
export function findVersions(shares: readonly ReadShare[]): FoundVersions {
  const candidates: Candidate[] = [];
  const faults: Error[] = [];
  for (const id of new Set(shares.flatMap(({ versions }) => [...versions.keys()]))) {
    try {
      const candidate = findVersion(shares, id);
      if (candidate !== null) candidates.push(candidate);
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      faults.push(error);
    }
  }
  // An unfinished version replaces nothing, but may have been committed after the files were made.
  const unfinished = byBackup(candidates.filter(isUnfinished)).flat();
  const finished = byBackup(candidates.filter((each) => !isUnfinished(each)));
  return { backups: [...finished, ...unfinished.map((each) => [each])], faults };
}

/** @returns null if the version was replaced or deleted and has no parts left */
function findVersion(shares: readonly ReadShare[], id: string): Candidate | null {
  const held = shares.flatMap((share) => {
    const version = share.versions.get(id);
    return version === undefined || version.parts.size === 0 ? [] : [{ share, version }];
  });
  const [best] = setsOf(held.map(({ share }) => share));
  return best === undefined ? null : { shares, best, manifest: manifestOf(id, held), held };
}

/** The first copy that verifies. */
function manifestOf(id: string, held: Candidate['held']): VerifiedManifest {
  let fault: unknown;
  for (const { share, version } of held) {
    try {
      const manifest = verifyManifest(version.manifest, { federationId: share.place.federationId });
      if (manifest.id !== id) throw new ProtocolError('SHARE_FILE_ALTERED', "a version has another version's manifest");
      return manifest;
    } catch (error) {
      if (!isProtocolError(error)) throw error;
      fault ??= withFileName(share.name, error);
    }
  }
  throw fault;
}

const versionOf = ({ manifest }: Candidate): number => manifest.body.header.backupVersion;

/** Orders by the owner's signed numbers and times, because a commit can reach a guardian late. */
function byBackup(candidates: readonly Candidate[]): readonly (readonly Candidate[])[] {
  const idOf = ({ manifest }: Candidate): string => manifest.body.header.backupId;
  const latest = candidates.toSorted((a, b) => b.manifest.body.issuedAt - a.manifest.body.issuedAt);
  return [...new Set(latest.map(idOf))].map((id) =>
    latest.filter((candidate) => idOf(candidate) === id).toSorted((a, b) => versionOf(b) - versionOf(a)),
  );
}

/** Number of additional share files needed; 0 if the version can be opened. */
export const missingFileCount = ({ best }: Candidate): number => lackingIn(best);

/** Lists the incomplete versions of one backup that are newer than the opened one, or all if `opened` is null. */
export function incompleteAmong(versions: readonly Candidate[], opened: number | null): readonly IncompleteVersion[] {
  return versions
    .filter((version) => missingFileCount(version) > 0 && versionOf(version) > (opened ?? 0))
    .map((version) => ({
      backupVersion: versionOf(version),
      createdAt: version.manifest.body.issuedAt,
      files: version.best.map(({ name }) => name),
      lacking: missingFileCount(version),
      opened,
    }));
}
