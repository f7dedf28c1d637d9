import { beforeAll, describe, expect, it } from '@jest/globals';
import { cryptoReady, decodeBase64url, encodeBase64url, utf8, type ScalarBytes } from '@wardkeep/crypto/internal';
import { toParcelFields } from '../encryption/parcel.js';
import { sealedDigest, sealTo } from '../encryption/hpke-seal.js';
import type { StatementId } from '../statements/fields.js';
import { parcelContext } from './batch.js';
import { verifyDealing } from './check-dealing.js';
import { rootOfDealing, type Dealing, type DealingContent } from './deal.js';
import { federationOf, heldBackup, reshareOf, type HeldBackup } from './reshare.fixture.js';

type ParcelFields = ReturnType<typeof toParcelFields>;

const GROUP_ORDER = 2n ** 252n + 27742317777372353535851937790883648493n;
const FIELD_ORDER = 2n ** 255n - 19n;

/** Transforms a 32-byte little-endian number, to build a non-canonical encoding. */
function reencoded(text: string, change: (value: bigint) => bigint): string {
  const bytes = decodeBase64url(text).toReversed();
  const value = change(BigInt(`0x${Buffer.from(bytes).toString('hex')}`));
  return encodeBase64url(new Uint8Array(Buffer.from(value.toString(16).padStart(64, '0'), 'hex').reverse()));
}

describe('when a dealing is invalid', () => {
  const before = federationOf(3);
  let held: HeldBackup;
  let other: HeldBackup;
  let made: ReturnType<typeof reshareOf>;
  let [a, b]: StatementId[] = [];

  beforeAll(async () => {
    await cryptoReady();
    [held, other] = [await heldBackup(before, 'a'), await heldBackup(before, 'b')];
    [a, b] = [held.known.manifest.id, other.known.manifest.id];
    made = reshareOf(before, [held, other], { threshold: 2 });
  });

  /** What the second guardian holds of the first backup, with another part. */
  function holding(oprfPart: ScalarBytes) {
    const all = made.heldBy(2);
    const own = all.get(a!)!;
    const recovery = { ...own.paths.get('recovery')!, oprfPart };
    return new Map(all).set(a!, { ...own, paths: new Map(own.paths).set('recovery', recovery) });
  }

  it('throws DEALING_INVALID, naming the dealer, for every publicly verifiable fault', async () => {
    const { content, root } = await made.deal(2);
    const [first] = content.backups;
    const path = first!.paths.recovery!;
    const changed = (change: object) => {
      const paths = { ...first!.paths, recovery: { ...path, ...change } };
      return { ...content, backups: content.backups.with(0, { ...first!, paths }) };
    };
    const points = path.oprfCommitments;
    const [constant = '', slope = ''] = points;
    const numbered = (index: number) => ({
      ...content,
      parcels: [{ ...content.parcels[0]!, index }, ...content.parcels.slice(1)],
    });
    const othersPart = held.parcels.get(3)!.paths.get('recovery')!.oprfPart;
    const wrong: Readonly<Record<string, DealingContent>> = {
      'one point fewer': changed({ oprfCommitments: [constant] }),
      'one point more': changed({ oprfCommitments: [...points, slope] }),
      'trailing identity': changed({ oprfCommitments: [constant, encodeBase64url(new Uint8Array(32))] }),
      'no point at all': changed({ oprfCommitments: [constant, encodeBase64url(new Uint8Array(32).fill(255))] }),
      'a point that is not canonical': changed({
        oprfCommitments: [constant, reencoded(slope, (value) => FIELD_ORDER - value)],
      }),
      'the constant term of another path': changed({ oprfCommitments: path.releaseCommitments }),
      'another constant term': changed({ oprfCommitments: [slope, slope] }),
      'a polynomial through the part of another guardian': (await made.deal(2, holding(othersPart))).content,
      'a path fewer': { ...content, backups: content.backups.with(0, { ...first!, paths: { recovery: path } }) },
      'backups in another order': { ...content, backups: content.backups.toReversed() },
      'a backup under the name of another': {
        ...content,
        backups: content.backups.with(0, { ...first!, manifestId: content.backups[1]!.manifestId }),
      },
      'a backup fewer': { ...content, backups: content.backups.slice(1) },
      'a parcel fewer': { ...content, parcels: content.parcels.slice(1) },
      'a parcel twice': { ...content, parcels: content.parcels.with(1, content.parcels[0]!) },
      'a parcel for guardian 0': numbered(0),
      'a parcel for guardian 256': numbered(256),
    };
    const outcomes = Object.entries(wrong).map(async ([what, each]) => {
      try {
        await verifyDealing(made.batch, 2, rootOfDealing(each), each);
        return [what, 'accepted'];
      } catch (error) {
        const { code, message } = error as { code: string; message: string };
        return [what, `${code} ${String(message.startsWith('dealing of guardian 2 '))}`];
      }
    });
    expect(await Promise.all(outcomes)).toEqual(Object.keys(wrong).map((what) => [what, 'DEALING_INVALID true']));
    // Valid content, but under another root or another dealer's index.
    for (const [dealer, signed] of [
      [2, (await made.deal(3)).root],
      [3, root],
    ] as const) {
      await expect(verifyDealing(made.batch, dealer, signed, content)).rejects.toMatchObject({
        code: 'DEALING_INVALID',
      });
    }
  });

  /** What the first guardian deals, with another parcel for the second. */
  async function dealingWith(sealed: string): Promise<Dealing> {
    const { content, parcels } = await made.deal(1);
    const digest = sealedDigest(sealed);
    const digests = content.parcels.map((each) => (each.index === 2 ? { ...each, digest } : each));
    const changed = { ...content, parcels: digests };
    return { content: changed, root: rootOfDealing(changed), parcels: new Map(parcels).set(2, sealed) };
  }

  /** @returns backups that the second guardian complains of when it finds this in its parcel */
  async function rejectedBackups(parcel: readonly unknown[]): Promise<readonly StatementId[]> {
    const plaintext = utf8(JSON.stringify(parcel));
    const sealed = await sealTo(parcelContext(made.batch, 1, 2), plaintext, new Uint8Array(32).fill(7));
    return (await made.open(1, 2, await dealingWith(sealed))).opened.bad;
  }

  it('lists the backups whose sub-shares do not match the commitments', async () => {
    const fieldsOf = async (recipient: number, reshare = made): Promise<readonly [ParcelFields, ParcelFields]> => {
      const { parts } = (await reshare.open(1, recipient, await reshare.deal(1))).opened;
      return [toParcelFields(parts.get(a!)!), toParcelFields(parts.get(b!)!)];
    };
    const [first, second] = await fieldsOf(2);
    const [ofThird] = await fieldsOf(3);
    const [elsewhere] = await fieldsOf(2, reshareOf(before, [held, other], { threshold: 2, name: 'another' }));
    const [recovery, inheritance] = [first.paths.recovery!, first.paths.inheritance!];
    const giving = (change: Partial<typeof recovery>) => [
      { ...first, paths: { inheritance, recovery: { ...recovery, ...change } } },
      second,
    ];
    const shard = toParcelFields(held.parcels.get(3)!).paths.recovery!.shard;
    const wrong: Readonly<Record<string, readonly unknown[]>> = {
      'k for another guardian': giving({ k: ofThird.paths.recovery!.k }),
      's for another guardian': giving({ s: ofThird.paths.recovery!.s }),
      'k and s in each other’s place': giving({ k: recovery.s, s: recovery.k }),
      'k of the other path': giving({ k: inheritance.k }),
      'k of another backup': giving({ k: second.paths.recovery!.k }),
      'k of another dealing': giving({ k: elsewhere.paths.recovery!.k }),
      'a scalar that is not canonical': giving({ k: reencoded(recovery.k, (value) => value + GROUP_ORDER) }),
      'the shard of another guardian': giving({ shard }),
      'another nonce': [{ ...first, nonce: second.nonce }, second],
      'a path fewer': [{ ...first, paths: { recovery } }, second],
    };
    expect(await rejectedBackups([first, second])).toEqual([]);
    for (const [what, parcel] of Object.entries(wrong))
      expect([what, await rejectedBackups(parcel)]).toEqual([what, [a]]);
    expect(await rejectedBackups([second, first])).toEqual([a, b]);
    expect(await rejectedBackups([first])).toEqual([b]);
  });

  it('marks all backups bad for an unreadable parcel, and throws for one that was not signed', async () => {
    const dealing = await made.deal(1);
    const changed = await dealingWith(dealing.parcels.get(3)!);
    expect((await made.open(1, 2, changed)).opened.bad).toEqual([a, b]);
    // These bytes differ from the signed digest, so another node may have the right ones.
    await expect(made.open(1, 2, { ...dealing, parcels: changed.parcels })).rejects.toMatchObject({
      code: 'DEALING_INVALID',
    });
  });
});
