/** What share files show against a version being the owner's current one (docs/protocol/opening.md). */
import type { VerifiedManifest } from '@wardkeep/protocol/internal';
import type { ReadShare } from './read-share.js';

/** A reason to doubt that an opened version is current. It rests on the word of the files that it names. */
export interface VersionCaution {
  /**
   * - `replaced`: a later version was committed, possibly under another name.
   * - `deleted`: the owner's key asked for the backup's deletion.
   * - `discarded`: the guardians dropped the version, or left it behind in a reshare.
   * - `disputed`: the guardians overrode the key that saved it.
   * - `absent`: files that are newer than all that hold it do not know it.
   * - `later-epoch`: the guardians reshared after the files that opened it were made.
   */
  readonly reason: 'replaced' | 'deleted' | 'discarded' | 'disputed' | 'absent' | 'later-epoch';
  readonly files: readonly string[];
}

interface OpenedFrom {
  readonly manifest: VerifiedManifest;
  /** The epoch whose parts were combined. */
  readonly epoch: number;
  /** When the newest file with its parts was made. */
  readonly heldAt: number;
}

/** @param shares - every file of the version's federation, whether or not it combines with others */
export function findCautions(shares: readonly ReadShare[], { manifest, epoch, heldAt }: OpenedFrom): VersionCaution[] {
  const { backupId, backupVersion, ownerKey } = manifest.body.header;
  const rowIn = ({ versions }: ReadShare) => versions.get(manifest.id);
  const latestIn = ({ renewals }: ReadShare): number => Math.max(backupVersion, renewals.get(backupId) ?? 1);
  const tests: Record<VersionCaution['reason'], (share: ReadShare) => boolean> = {
    replaced: (share) => latestIn(share) > backupVersion,
    // A replaced version also has a date for its erasure, so only the latest shows a deletion.
    deleted: (share) =>
      [...share.versions.values()]
        .filter((row) => row.backupId === backupId && row.backupVersion >= latestIn(share))
        .some(({ status, isExpiring }) => status === 'deleted' || (isExpiring && status !== 'superseded')),
    discarded: (share) =>
      latestIn(share) === backupVersion && ['superseded', 'quarantined'].includes(rowIn(share)?.status ?? ''),
    disputed: (share) =>
      share.overrides
        .filter((override) => override.backupId === backupId && override.ownerKey === ownerKey)
        .some(({ since }) => since === null || since < (rowIn(share)?.committedAt ?? manifest.body.issuedAt)),
    absent: (share) => rowIn(share) === undefined && share.createdAt > heldAt,
    'later-epoch': ({ place }) => place.epoch > epoch,
  };
  return (Object.keys(tests) as VersionCaution['reason'][])
    .map((reason) => ({ reason, files: shares.filter(tests[reason]).map(({ name }) => name) }))
    .filter(({ files }) => files.length > 0);
}
