/** Reshares test backups into the next epoch, with each new guardian's shares and the certified epoch parts. */
import {
  combineParts,
  deriveShards,
  encodeBase64url,
  inclusionProof,
  leafHash,
  merkleRoot,
  SecretBytes,
  sha256,
  shareScalar,
  type Rng,
} from '@wardkeep/crypto/internal';
import {
  combineEncryptedKey,
  combineReleaseParts,
  encodeCertifiedPart,
  epochPartBytes,
  openParcel,
  pathEntries,
  perPathOf,
  releasePartsAt,
  verifyManifest,
  type EpochPartFields,
  type HeldParts,
  type Parcel,
  type Path,
  type SealedBackup,
  type VerifiedManifest,
} from '@wardkeep/protocol/internal';
import type { TestFederation } from './federation.js';
import { agreeConfig, commitTo, type AgreedConfig, type EpochChoices } from './next-epoch.js';
import { seededRng } from './rng.js';

/** A backup as the guardians of one epoch hold it. */
export interface HeldBackup {
  readonly manifest: VerifiedManifest;
  /** Text that `verifyEpochPart` reads. */
  readonly epochPart: string;
  /** Each guardian's shares, by index. */
  readonly parcels: ReadonlyMap<number, Parcel>;
}

/** The next epoch's federation, with the backups in their original order. */
export interface Reshared {
  readonly federation: TestFederation;
  readonly backups: readonly HeldBackup[];
}

/** Opens the parcels of a backup that was sealed for a federation. */
export async function openParcels({ config, guardians }: TestFederation, backup: SealedBackup): Promise<HeldBackup> {
  const { federationId, epoch } = config;
  const manifest = verifyManifest(backup.manifest.text, { federationId });
  const sender = manifest.body.header.ownerKey;
  const opened = guardians.map(async ({ index, sealing, kem }) => {
    const recipient = encodeBase64url(sealing.publicKey);
    const context = { federationId, epoch, sender, recipient, subject: manifest.id };
    return [
      index,
      await openParcel(
        context,
        manifest.body.header.suite === 'wardkeep-2' ? [kem] : sealing,
        backup.parcels.get(index) ?? '',
      ),
    ] as const;
  });
  return { manifest, epochPart: backup.epochPart.text, parcels: new Map(await Promise.all(opened)) };
}

/**
 * Moves a federation and its backups into the next epoch. k, s and E are unchanged and are shared among the new
 * guardians. The epoch parts are included under the commit certificate's root.
 *
 * @param backups - results of `openParcels` or of an earlier reshare
 */
export async function reshare(
  federation: TestFederation,
  backups: readonly HeldBackup[],
  choices: EpochChoices = {},
): Promise<Reshared> {
  const agreed = agreeConfig(federation, choices);
  const rng = seededRng(`${agreed.seed}/parts`);
  const dealt: Dealt[] = [];
  for (const backup of backups) dealt.push(await dealAnew(federation, agreed, backup, rng));
  const leaves = dealt.map(({ part }) => leafHash(epochPartBytes(part)));
  const after = commitTo(federation, agreed, merkleRoot(leaves));
  const certified = dealt.map(({ manifest, parcels, part }, leaf): HeldBackup => {
    const way = inclusionProof(leaves, leaf).map((hash) => encodeBase64url(hash));
    return { manifest, parcels, epochPart: encodeCertifiedPart({ part, leaf, leaves: leaves.length, way }) };
  });
  return { federation: after, backups: certified };
}

interface Dealt extends Omit<HeldBackup, 'epochPart'> {
  readonly part: EpochPartFields;
}

async function dealAnew(
  { membership }: TestFederation,
  { config, seed }: AgreedConfig,
  { manifest, parcels }: HeldBackup,
  rng: Rng,
): Promise<Dealt> {
  const indexes = config.guardians.map(({ index }) => index);
  const threshold = config.size.recoverThreshold;
  const used = [...parcels].slice(0, membership.size.recoverThreshold);
  const [identity] = parcels.values();
  if (identity === undefined) throw new RangeError('a backup needs guardians that hold it');
  const paths = await Promise.all(
    pathEntries(manifest.body.header.paths).map(async ([path]) => {
      const held = used.map(([index, parcel]) => ({ index, ...partsOf(parcel, path) }));
      const digest = manifest.body.encryptedKeyDigests[path] ?? '';
      const encryptedKey = await combineEncryptedKey(
        held.map(({ shard }) => shard.reveal()),
        digest,
      );
      const info = `wardkeep/1/shards/${seed}/${manifest.id}/${path}`;
      const shards = deriveShards(encryptedKey, indexes, threshold, info);
      const key = combineParts(held.map(({ index, oprfPart }) => ({ index, part: oprfPart })));
      const { releasePart, blindingPart } = combineReleaseParts(held);
      const oprf = shareScalar(key, threshold, indexes, rng);
      const release = shareScalar(releasePart, threshold, indexes, rng, blindingPart && { secret: blindingPart, rng });
      return [path, { shards, oprf, release }] as const;
    }),
  );
  const part: EpochPartFields = {
    manifestId: manifest.id,
    configId: config.id,
    paths: perPathOf(
      paths.map(([path, { shards, oprf, release }]) => {
        const shardDigests = [...shards].map(([index, shard]) => ({ index, digest: encodeBase64url(sha256(shard)) }));
        const oprfCommitments = oprf.commitments.map((point) => encodeBase64url(point));
        const releaseCommitments = release.commitments.map((point) => encodeBase64url(point));
        return [path, { oprfCommitments, releaseCommitments, shardDigests }] as const;
      }),
    ),
  };
  const dealtTo = (index: number): Parcel => ({
    lookupId: identity.lookupId,
    nonce: identity.nonce,
    paths: new Map(
      paths.map(([path, { shards, oprf, release }]) => {
        const [shard, oprfPart] = [shards.get(index), oprf.parts.get(index)];
        if (shard === undefined || oprfPart === undefined)
          throw new RangeError(`no parts for guardian ${String(index)}`);
        return [path, { shard: SecretBytes.from(shard), oprfPart, ...releasePartsAt(release, index) }] as const;
      }),
    ),
  });
  return { manifest, part, parcels: new Map(indexes.map((index) => [index, dealtTo(index)] as const)) };
}

function partsOf({ paths }: Parcel, path: Path): HeldParts {
  const parts = paths.get(path);
  if (parts === undefined) throw new RangeError(`parcel has no path ${path}`);
  return parts;
}
