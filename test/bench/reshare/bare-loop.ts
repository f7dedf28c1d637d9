/** The arithmetic of a batch that nobody can do without, on bytes that are in memory: no text, no names, no checks of form. */
import {
  combineCommitments,
  combineParts,
  combineShards,
  commitmentsAt,
  concatBytes,
  deriveShards,
  equalBytes,
  hpkeOpen,
  hpkeSeal,
  parsePoint,
  sealAead,
  sha256,
  shareScalar,
  systemRng,
  utf8,
  verifyPart,
  type PointBytes,
  type ScalarBytes,
} from '@wardkeep/crypto/internal';
import type { HeldParts, PathCommitments } from '@wardkeep/protocol/internal';
import type { HeldBatch } from './held-batch.js';

const NOTHING = new Uint8Array();
const KEY = systemRng.bytes(32);
const KINDS = ['oprf', 'release'] as const;

/** One backup as one guardian has dealt it, to `self`. */
interface BareBackup {
  readonly shard: Uint8Array;
  /** One entry each for k, s and the blinding. */
  readonly parts: readonly ScalarBytes[];
  readonly commitments: readonly (readonly PointBytes[])[];
}

export interface BareDealing {
  readonly dealer: number;
  readonly backups: readonly BareBackup[];
  /** To `self`. */
  readonly sealed: Uint8Array;
}

const pathOf = <T>(paths: ReadonlyMap<string, T>): T => paths.get('recovery') as T;

async function deal({ batch, recipients, self, heldBy }: HeldBatch, dealer: number): Promise<BareDealing> {
  const indexes = recipients.map(({ index }) => index);
  const held = heldBy(dealer);
  const boxes = new Map(indexes.map((index) => [index, [] as Uint8Array[]] as const));
  const backups = batch.backups.map(({ manifest }): BareBackup => {
    const { shard, oprfPart, releasePart, blindingPart } = pathOf<HeldParts>(held.get(manifest.id)!.paths);
    const threshold = batch.successor.size.recoverThreshold;
    const oprf = shareScalar(oprfPart, threshold, indexes, systemRng);
    const release = shareScalar(releasePart, threshold, indexes, systemRng, { secret: blindingPart!, rng: systemRng });
    const partsAt = (index: number) =>
      [oprf.parts, release.parts, release.blindingParts!].map((all) => all.get(index)!);
    for (const [index, box] of boxes) box.push(shard.reveal(), ...partsAt(index));
    return { shard: shard.reveal(), parts: partsAt(self.index), commitments: [oprf.commitments, release.commitments] };
  });
  const sealed = new Map<number, Uint8Array>();
  for (const { index, sealing } of recipients)
    sealed.set(index, await hpkeSeal(sealing.publicKey, NOTHING, NOTHING, concatBytes(...boxes.get(index)!)));
  self.signing.sign(sha256(...sealed.values(), ...backups.flatMap(({ commitments }) => commitments.flat())));
  return { dealer, backups, sealed: sealed.get(self.index)! };
}

/** What the others have dealt, made beforehand. */
export async function dealAllBare(made: HeldBatch): Promise<readonly BareDealing[]> {
  const dealings: BareDealing[] = [];
  for (const { index } of made.dealers) dealings.push(await deal(made, index));
  return dealings;
}

/** Does what `workAsGuardian` does, bare. */
export async function runBareLoop(made: HeldBatch, dealings: readonly BareDealing[]): Promise<void> {
  const { batch, membership, self } = made;
  const { index, signing, sealing } = self;
  await deal(made, index);
  const old = batch.backups.map(({ epochPart }) =>
    KINDS.map((kind) => commitmentsAt(pathOf<PathCommitments>(epochPart.paths)[kind])),
  );
  for (const { dealer, backups, sealed } of dealings) {
    await hpkeOpen(sealing, NOTHING, NOTHING, sealed);
    for (const [at, { parts, shard, commitments }] of backups.entries()) {
      sha256(shard);
      const isSound = KINDS.every((kind, which) => {
        const points = commitments[which]!.map(parsePoint);
        const blinding = kind === 'release' ? parts[2] : undefined;
        return equalBytes(points[0]!, old[at]![which]!(dealer)) && verifyPart(parts[which]!, index, points, blinding);
      });
      if (!isSound) throw new Error('the bare loop deals wrong');
    }
    signing.sign(utf8(String(dealer)));
  }
  await prepare(made, dealings.slice(0, membership.size.recoverThreshold));
}

async function prepare({ batch, recipients, self }: HeldBatch, dealings: readonly BareDealing[]): Promise<void> {
  const indexes = recipients.map(({ index }) => index);
  for (const at of batch.backups.keys()) {
    const dealt = dealings.map(({ dealer, backups }) => ({ index: dealer, ...backups[at]! }));
    const secret = await combineShards(dealt.map(({ shard }) => shard));
    const shards = deriveShards(secret, indexes, batch.successor.size.recoverThreshold, '');
    for (const shard of shards.values()) sha256(shard);
    for (const which of KINDS.keys())
      combineCommitments(dealt.map(({ index, commitments }) => ({ index, commitments: commitments[which]!.slice(1) })));
    const parts = dealt[0]!.parts.map((_, which) =>
      combineParts(dealt.map(({ index, parts: all }) => ({ index, part: all[which]! }))),
    );
    sealAead(KEY, concatBytes(...parts, shards.get(self.index)!), NOTHING, systemRng);
  }
}
