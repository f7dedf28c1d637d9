/** A new guardian combines t dealings into its new shares, ending the redistribution (docs/protocol/reshare.md). */
import {
  combineCommitments,
  combineParts,
  deriveShards,
  encodeBase64url,
  SecretBytes,
  sha256,
  type Bytes,
  requireEntry,
} from '@wardkeep/crypto/internal';
import type { EpochPartFields, PathCommitments } from '../backups/verify-epoch-part.js';
import { combineEncryptedKey } from '../encryption/open-backup.js';
import { type HeldParts, type Parcel, combineReleaseParts } from '../encryption/parcel.js';
import { isProtocolError } from '../errors.js';
import { perPathOf, type Path } from '../statements/fields.js';
import type { Batch, KnownBackup } from './batch.js';
import type { OpenedDealing, VerifiedDealing } from './check-dealing.js';

/** A selected dealing with this guardian's sub-shares from it. */
export interface SelectedDealing {
  readonly dealing: VerifiedDealing;
  readonly opened: OpenedDealing;
}

/** One new guardian's data for a backup in the next epoch. */
export interface PreparedBackup {
  /** The new epoch part, which is the same on all new guardians. */
  readonly part: EpochPartFields;
  readonly parcel: Parcel;
}

/**
 * Computes a new guardian's shares of a backup by Lagrange interpolation of its sub-shares. k, s and E are unchanged;
 * shares, commitments and shards are new.
 *
 * @param selected - exactly t dealings, the same for every new guardian
 * @returns null if the old shards do not combine to E. The enrolment itself is then faulty, and every new guardian
 *   quarantines it
 * @throws RangeError if a selected dealing has no valid sub-shares of this backup
 */
export async function prepareBackup(
  batch: Batch,
  known: KnownBackup,
  selected: readonly SelectedDealing[],
  index: number,
): Promise<PreparedBackup | null> {
  const { successor } = batch;
  const { id: manifestId } = known.manifest;
  const parcels = selected.map(({ dealing, opened }) => {
    const parcel = opened.parts.get(manifestId);
    if (parcel === undefined) throw new RangeError(`guardian ${dealing.dealer} dealt no valid sub-shares`);
    return { dealing, parcel };
  });
  const paths = new Map<Path, PreparedPath>();
  for (const path of known.epochPart.paths.keys()) {
    const dealt = parcels.map(({ dealing, parcel }) => ({
      index: dealing.dealer,
      commitments: dealing.backups.get(manifestId)?.get(path) as PathCommitments,
      held: parcel.paths.get(path) as HeldParts,
    }));
    const prepared = await preparePath(batch, known, path, dealt, index);
    if (prepared === null) return null;
    paths.set(path, prepared);
  }
  const [first] = parcels;
  if (first === undefined) throw new RangeError('no dealings were selected');
  const held = [...paths].map(([path, { parts }]) => [path, parts] as const);
  const part = {
    manifestId,
    configId: successor.id,
    paths: perPathOf([...paths].map(([path, { commitments }]) => [path, commitments] as const)),
  };
  return { part, parcel: { ...first.parcel, paths: new Map(held) } };
}

interface PreparedPath {
  readonly parts: HeldParts;
  readonly commitments: NonNullable<EpochPartFields['paths'][Path]>;
}

/** One dealer's commitments and sub-shares for one path. */
interface DealtPath {
  readonly index: number;
  readonly commitments: PathCommitments;
  readonly held: HeldParts;
}

async function preparePath(
  { reshareId, successor }: Batch,
  { manifest, epochPart }: KnownBackup,
  path: Path,
  dealt: readonly DealtPath[],
  index: number,
): Promise<PreparedPath | null> {
  const indexes = successor.guardians.map((guardian) => guardian.index);
  const shards = dealt.map(({ held }) => held.shard.reveal());
  let encryptedKey: Bytes;
  try {
    encryptedKey = await combineEncryptedKey(shards, manifest.body.encryptedKeyDigests[path] ?? '');
  } catch (error) {
    if (isProtocolError(error, 'SHARDS_MISMATCH')) return null;
    throw error;
  }
  // Derives the new shards from E, so that all new guardians compute the same ones.
  const info = `wardkeep/1/shards/${reshareId}/${manifest.id}/${path}`;
  const newShards = deriveShards(encryptedKey, indexes, successor.size.recoverThreshold, info);
  encryptedKey.fill(0);
  const shard = SecretBytes.from(newShards.get(index) as Bytes);
  const shardDigests = [...newShards].map(([holder, bytes]) => ({
    index: holder,
    digest: encodeBase64url(sha256(bytes)),
  }));
  for (const bytes of newShards.values()) bytes.fill(0);
  const combine = (kind: 'oprf' | 'release'): string[] => {
    // The constant term is still K or S₀, because each dealer's first commitment was checked against the old
    // polynomial.
    const constant = requireEntry(epochPart.paths.get(path)?.[kind][0]);
    const others = dealt.map((each) => ({ index: each.index, commitments: each.commitments[kind].slice(1) }));
    return [constant, ...combineCommitments(others)].map(encodeBase64url);
  };
  return {
    parts: {
      shard,
      oprfPart: combineParts(dealt.map((each) => ({ index: each.index, part: each.held.oprfPart }))),
      ...combineReleaseParts(dealt.map((each) => ({ ...each.held, index: each.index }))),
    },
    commitments: { oprfCommitments: combine('oprf'), releaseCommitments: combine('release'), shardDigests },
  };
}
