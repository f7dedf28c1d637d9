/**
 * The dealer's side of verifiable secret redistribution: an old guardian shares each of its own shares among the new
 * guardians with Feldman or Pedersen VSS (docs/protocol/reshare.md).
 */
import {
  canonicalize,
  derivedRng,
  encodeBase64url,
  leafHash,
  merkleRoot,
  shareScalar,
  utf8,
  type Bytes,
  type SecretBytes,
  requireEntry,
} from '@wardkeep/crypto/internal';
import { sealedDigest, sealTo } from '../encryption/hpke-seal.js';
import { toParcelFields, type HeldParts, type Parcel, releasePartsAt } from '../encryption/parcel.js';
import {
  digestField,
  perPath,
  perPathOf,
  pointField,
  statementIdField,
  type Path,
  type StatementId,
} from '../statements/fields.js';
import { MAX_BATCH_BACKUPS } from '../statements/reshare.js';
import { mapYielding, parcelContext, type Batch, type KnownBackup } from './batch.js';
import * as z from 'zod';

const points = z.array(pointField).min(1).max(255);
const dealtCommitments = z.strictObject({
  manifestId: statementIdField,
  paths: perPath(z.strictObject({ oprfCommitments: points, releaseCommitments: points })),
});

/** A dealing's public content, sent out of band. */
export const dealingContent = z.strictObject({
  /** Each backup's commitments, in batch order. */
  backups: z.array(dealtCommitments).min(1).max(MAX_BATCH_BACKUPS),
  /** SHA-256 of the parcel of each recipient, by index. */
  parcels: z
    .array(z.strictObject({ index: z.int().min(1).max(255), digest: digestField }))
    .min(1)
    .max(255),
});
export type DealingContent = z.infer<typeof dealingContent>;

/** One guardian's dealing of a batch. */
export interface Dealing {
  readonly content: DealingContent;
  /** Merkle root over the content, which the dealer signs. */
  readonly root: Bytes;
  /** Sealed to the reshare key of each recipient, by index. */
  readonly parcels: ReadonlyMap<number, string>;
}

/** An old guardian's inputs to dealing. */
export interface Dealer {
  readonly index: number;
  /** 32 random bytes, stored for this reshare so that dealing again gives identical output. */
  readonly seed: SecretBytes;
  /** Its shares of each backup, by manifest id. */
  readonly held: ReadonlyMap<StatementId, Parcel>;
}

/**
 * Deals a batch. Each share becomes the constant term of a new polynomial of degree t′ − 1, where t′ is the new
 * threshold. The output is deterministic for a given batch and seed.
 *
 * @throws RangeError if the dealer lacks a share; it must report that instead of dealing
 */
export async function dealBatch(batch: Batch, dealer: Dealer): Promise<Dealing> {
  const { successor, backups } = batch;
  const indexes = successor.guardians.map(({ index }) => index);
  const boxes = new Map(indexes.map((index) => [index, [] as Parcel[]] as const));
  const commitments = await mapYielding(backups, batch.pause, (known) => {
    const { paths, parcelOf } = dealBackup(batch, dealer, known);
    for (const [index, box] of boxes) box.push(parcelOf(index));
    return { manifestId: known.manifest.id, paths };
  });
  const parcels = new Map<number, string>();
  for (const [index, box] of boxes) {
    const plaintext = utf8(JSON.stringify(box.map(toParcelFields)));
    parcels.set(index, await sealTo(parcelContext(batch, dealer.index, index), plaintext, dealer.seed.reveal()));
    plaintext.fill(0);
    await batch.pause();
  }
  const digests = [...parcels].map(([index, sealed]) => ({ index, digest: sealedDigest(sealed) }));
  const content = { backups: commitments, parcels: digests };
  return { content, root: rootOfDealing(content), parcels };
}

/**
 * Answers a complaint with the sub-shares dealt to one recipient, which can then use them. Only guardians may see it.
 *
 * @param dealer - must have the seed that it dealt with
 * @returns the text that `readAnswer` verifies
 */
export function answerComplaint(
  batch: Batch,
  dealer: Dealer,
  recipient: number,
  manifestIds: readonly StatementId[],
): string {
  const named = batch.backups.filter(({ manifest }) => manifestIds.includes(manifest.id));
  return canonicalize(named.map((known) => toParcelFields(dealBackup(batch, dealer, known).parcelOf(recipient))));
}

function dealBackup(batch: Batch, dealer: Dealer, { manifest, epochPart }: KnownBackup) {
  const indexes = batch.successor.guardians.map(({ index }) => index);
  const held = dealer.held.get(manifest.id);
  const dealt = [...epochPart.paths.keys()].map((path) => {
    const parts = held?.paths.get(path);
    if (parts === undefined) throw new RangeError(`dealer lacks ${path} of ${manifest.id}`);
    return [path, dealPath(batch, dealer, manifest.id, path, parts, indexes)] as const;
  });
  return {
    paths: perPathOf(dealt.map(([path, { points }]) => [path, points] as const)),
    parcelOf: (index: number): Parcel => ({
      // Defined, because every path was found in it above.
      ...(held as Parcel),
      paths: new Map(dealt.map(([path, { partsOf }]) => [path, partsOf(index)] as const)),
    }),
  };
}

/** The Merkle root that a dealer signs. A tree lets a complaint be proved without the rest of the batch. */
export function rootOfDealing({ backups, parcels }: DealingContent): Bytes {
  return merkleRoot([...backups, ...parcels].map((entry) => leafHash(utf8(canonicalize(entry)))));
}

function dealPath(
  { reshareId, number, successor }: Batch,
  { index: dealer, seed }: Dealer,
  manifestId: StatementId,
  path: Path,
  parts: HeldParts,
  indexes: readonly number[],
) {
  const threshold = successor.size.recoverThreshold;
  const rngOf = (kind: 'oprf' | 'release' | 'blinding') => {
    // Derives a polynomial's coefficients from the dealer's seed, so that dealing again gives the same sub-shares.
    const label = `wardkeep/1/deal/${reshareId}/${String(number)}/${String(dealer)}/${manifestId}/${path}/${kind}`;
    return derivedRng(seed.reveal(), label);
  };
  const blinding = parts.blindingPart && { secret: parts.blindingPart, rng: rngOf('blinding') };
  const oprf = shareScalar(parts.oprfPart, threshold, indexes, rngOf('oprf'));
  const release = shareScalar(parts.releasePart, threshold, indexes, rngOf('release'), blinding);
  return {
    points: {
      oprfCommitments: oprf.commitments.map(encodeBase64url),
      releaseCommitments: release.commitments.map(encodeBase64url),
    },
    partsOf: (index: number): HeldParts => ({
      // Shards are not reshared: each recipient combines t of them into E and derives the same new shards.
      shard: parts.shard,
      oprfPart: requireEntry(oprf.parts.get(index)),
      ...releasePartsAt(release, index),
    }),
  };
}
