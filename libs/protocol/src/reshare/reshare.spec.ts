// @tier ci
import { beforeAll, describe, expect, it } from '@jest/globals';
import {
  combineParts,
  cryptoReady,
  encodeBase64url,
  leafHash,
  multiplyBase,
  sha256,
  commitScalar,
} from '@wardkeep/crypto/internal';
import { combineReleaseParts, type HeldParts } from '../encryption/parcel.js';
import type { PathHeader } from '../statements/backups.js';
import { combineEncryptedKey } from '../encryption/open-backup.js';
import { requireParts } from '../backups/verify-enrolment.js';
import { encodeCertifiedPart, epochPartBytes, verifyEpochPart } from '../backups/verify-epoch-part.js';
import { reshared } from '../membership/members.fixture.js';
import type { Path } from '../statements/fields.js';
import { openDealing, verifyDealing } from './check-dealing.js';
import type { PreparedBackup } from './prepare.js';
import { federationOf, heldBackup, reshareOf, type HeldBackup, type ReshareChoices } from './reshare.fixture.js';

const PATHS: readonly Path[] = ['recovery', 'inheritance'];
const CASES: readonly (readonly [string, number, readonly number[], ReshareChoices])[] = [
  ['3-of-5 to 3-of-5, the same guardians', 5, [1, 3, 5], { threshold: 3 }],
  ['3-of-5 to 4-of-7', 5, [2, 3, 4], { threshold: 4, leaving: [1], joining: ['Fay', 'Gus', 'Hal'] }],
  [
    '3-of-5 to 2-of-3, one of whom stays',
    5,
    [3, 4, 5],
    { threshold: 2, leaving: [1, 2, 3, 4], joining: ['Fay', 'Gus'] },
  ],
  [
    '2-of-3 to 2-of-3, all of them new',
    3,
    [1, 3],
    { threshold: 2, leaving: [1, 2, 3], joining: ['Fay', 'Gus', 'Hal'] },
  ],
  ['8-of-15 to 8-of-15, the same guardians', 15, [1, 2, 4, 7, 8, 11, 14, 15], { threshold: 8 }],
];

type Shares = readonly ({ readonly index: number } & HeldParts)[];

/** Whether the shares combine to the k, and to the s, of a path. */
function yieldKeys(shares: Shares, { oprfKey, releaseKey }: PathHeader): boolean[] {
  const k = combineParts(shares.map(({ index, oprfPart }) => ({ index, part: oprfPart })));
  const { releasePart, blindingPart } = combineReleaseParts(shares);
  return [
    encodeBase64url(multiplyBase(k)) === oprfKey,
    encodeBase64url(commitScalar(releasePart, blindingPart)) === releaseKey,
  ];
}

beforeAll(cryptoReady);

describe.each(CASES)('a reshare from %s', (_, n, dealers, choices) => {
  const before = federationOf(n);
  let held: readonly HeldBackup[];
  let made: ReturnType<typeof reshareOf>;
  let after: ReadonlyMap<number, readonly PreparedBackup[]>;
  const partsOf = (at: number, path: Path, indexes: readonly number[]): Shares =>
    indexes.map((index) => ({ index, ...after.get(index)![at]!.parcel.paths.get(path)! }));

  beforeAll(async () => {
    held = [await heldBackup(before, 'a'), await heldBackup(before, 'b')];
    made = reshareOf(before, held, choices);
    after = await made.prepare(dealers);
  });

  it('lets any t′ new guardians reconstruct the same k, s and E, but not t′ − 1', async () => {
    const { threshold } = choices;
    const indexes = [...after.keys()];
    const chosen = [indexes.slice(0, threshold), indexes.slice(-threshold), indexes.toReversed().slice(0, threshold)];
    for (const [at, { known }] of held.entries()) {
      const { header, encryptedKeyDigests } = known.manifest.body;
      for (const path of PATHS) {
        for (const some of chosen) {
          expect(yieldKeys(partsOf(at, path, some), header.paths[path]!)).toEqual([true, true]);
          expect(yieldKeys(partsOf(at, path, some.slice(1)), header.paths[path]!)).toEqual([false, false]);
          const shards = some.map((index) => after.get(index)![at]!.parcel.paths.get(path)!.shard.reveal());
          const encryptedKey = await combineEncryptedKey(shards, encryptedKeyDigests[path]!);
          expect(encodeBase64url(sha256(encryptedKey))).toBe(encryptedKeyDigests[path]);
          const fewer = combineEncryptedKey(shards.slice(1), encryptedKeyDigests[path]!);
          await expect(fewer).rejects.toMatchObject({ code: 'SHARDS_MISMATCH' });
        }
      }
    }
  });

  it('reconstructs nothing from t − 1 old and t′ − 1 new shares together', async () => {
    const { recoverThreshold } = before.config.size;
    const fresh = [...after.keys()].slice(0, choices.threshold - 1);
    const old = before.indexes.filter((index) => !fresh.includes(index)).slice(0, recoverThreshold - 1);
    const [{ known, parcels }] = held as readonly [HeldBackup];
    const { header, encryptedKeyDigests } = known.manifest.body;
    for (const path of PATHS) {
      const oldParts = old.map((index) => [index, parcels.get(index)!.paths.get(path)!] as const);
      const mixed = [...partsOf(0, path, fresh), ...oldParts.map(([index, parts]) => ({ index, ...parts }))];
      expect(yieldKeys(mixed, header.paths[path]!)).toEqual([false, false]);
      const shards = [
        ...fresh.map((index) => after.get(index)![0]!.parcel.paths.get(path)!.shard.reveal()),
        ...oldParts.map(([, { shard }]) => shard.reveal()),
      ];
      await expect(combineEncryptedKey(shards, encryptedKeyDigests[path]!)).rejects.toMatchObject({
        code: 'SHARDS_MISMATCH',
      });
    }
  });

  it('gives all new guardians one epoch part, which is certified and matches their shares', () => {
    const { seats } = made;
    const parts = [...after.values()].map((each) => each.map(({ part }) => part));
    for (const each of parts) expect(each).toEqual(parts[0]);
    const [part] = parts[0]!;
    // A single leaf is the root itself, and its inclusion proof is empty.
    const root = encodeBase64url(leafHash(epochPartBytes(part!)));
    const size = { recoverThreshold: choices.threshold, approvalThreshold: choices.threshold };
    const { membership } = reshared(before, 2, seats, root, size);
    const proved = encodeCertifiedPart({ part: part!, leaf: 0, leaves: 1, way: [] });
    const sound = verifyEpochPart(proved, held[0]!.known.manifest, membership);
    for (const [index, [prepared]] of after) {
      for (const path of PATHS) requireParts(path, prepared!.parcel.paths.get(path)!, sound.paths.get(path)!, index);
    }
  });
});

describe('when a batch is verified and opened', () => {
  it('yields after each backup', async () => {
    const before = federationOf(3);
    const made = reshareOf(before, [await heldBackup(before, 'a'), await heldBackup(before, 'b')], { threshold: 2 });
    let pauses = 0;
    const batch = { ...made.batch, pause: () => Promise.resolve(pauses++) };
    const { content, root, parcels } = await made.deal(1);
    const dealing = await verifyDealing(batch, 1, root, content);
    expect(pauses).toBe(2);
    await openDealing(batch, dealing, 2, made.keys.get(2)!, parcels.get(2)!);
    expect(pauses).toBe(4);
  });
});

describe('when a dealer repeats its dealing', () => {
  it('deals identical bytes for the same reshare, and different ones for another', async () => {
    const before = federationOf(3);
    const held = [await heldBackup(before, 'a')];
    const of = (name: string) => reshareOf(before, held, { threshold: 2, name }).deal(1);
    const [first, again, another] = [await of('x'), await of('x'), await of('y')];
    expect(again).toEqual(first);
    expect([...again.parcels]).toEqual([...first.parcels]);
    const slopes = [first, another].map(({ content }) => content.backups[0]!.paths.recovery!.oprfCommitments);
    expect(slopes[0]![0]).toBe(slopes[1]![0]);
    expect(slopes[0]![1]).not.toBe(slopes[1]![1]);
  });
});

describe("when a backup's shards do not reconstruct the encrypted key E", () => {
  it('every new guardian quarantines the backup', async () => {
    const before = federationOf(3);
    const backup = await heldBackup(before, 'a');
    const { manifest } = backup.known;
    const body = {
      ...manifest.body,
      encryptedKeyDigests: { ...manifest.body.encryptedKeyDigests, recovery: 'A'.repeat(43) },
    };
    const known = { ...backup.known, manifest: { ...manifest, body } as typeof manifest };
    const made = reshareOf(before, [{ ...backup, known }], { threshold: 2 });
    for (const dealers of [
      [1, 2],
      [2, 3],
    ]) {
      expect([...(await made.prepare(dealers)).values()].flat()).toEqual([null, null, null]);
    }
  });
});
