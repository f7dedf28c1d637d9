import { describe, expect, it } from '@jest/globals';
import { decodeBase64url, encodeBase64url, sha256, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import { normalizeMemorable } from '../encryption/memorable/normalize-memorable.js';
import {
  backupOf,
  federationOf,
  flipped,
  OWNER,
  requestOf,
  signAgain,
  seatOf,
  seededRng,
} from './enrolment.fixture.js';
import { reshared } from '../membership/members.fixture.js';
import { openParcel, sealParcel } from '../encryption/parcel.js';
import { DEFAULT_INHERITANCE } from './build-policy.js';
import { sealBackup } from './seal-backup.js';
import { parseEnvelope } from '../statements/envelope.js';
import { verifyEnrolment, type EnrolmentRequest } from './verify-enrolment.js';

const IDENTITY = 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA';

const FOUNDED = federationOf(5);
const settings = await Promise.all(
  [FOUNDED, reshared(FOUNDED)].map(async (federation) => ({
    epoch: federation.epoch,
    federation,
    sealed: await sealBackup(backupOf(federation), seededRng('a')),
    other: await sealBackup(backupOf(federation, { backupVersion: 2 }), seededRng('b')),
  })),
);

describe.each(settings)('when a guardian checks an enrolment in epoch $epoch', ({ federation, sealed, other }) => {
  const { config, indexes, seats } = federation;
  /** The guardian of most of these tests. */
  const seat = indexes[1]!;

  const attempt = async (changes: Partial<EnrolmentRequest>, index = seat) =>
    verifyEnrolment(requestOf(sealed, index, changes), seatOf(federation, index));
  const header = () => sealed.manifest.body.header;
  const path = () => header().paths.recovery!;
  const part = () => sealed.epochPart.body.paths.recovery!;
  const withPath = (changes: object) =>
    signAgain(sealed.manifest, OWNER, { header: { ...header(), paths: { recovery: { ...path(), ...changes } } } });
  const withPart = (changes: object) =>
    signAgain(sealed.epochPart, OWNER, { paths: { recovery: { ...part(), ...changes } } });

  it('accepts a valid enrolment on every guardian', async () => {
    for (const index of indexes) {
      const verified = await verifyEnrolment(requestOf(sealed, index), seatOf(federation, index));
      expect(verified.manifest.id).toBe(sealed.manifest.id);
      expect([...verified.parcel.paths.keys()]).toEqual(['recovery']);
    }
  });
  it('accepts a backup with two paths', async () => {
    const paths = {
      recovery: { unlock: 'memorable', memorable: normalizeMemorable('one thing') },
      inheritance: { unlock: 'phrase', memorable: normalizeMemorable('another thing') },
    } as const;
    const both = await sealBackup(backupOf(federation, { paths }), seededRng('both'));
    const verified = await verifyEnrolment(requestOf(both, 3), seatOf(federation, 3));
    expect([...verified.parcel.paths.keys()]).toEqual(['recovery', 'inheritance']);
  });
  it("throws PARCEL_UNREADABLE for another guardian's or version's parcel, and for a flipped bit", async () => {
    const code = { code: 'PARCEL_UNREADABLE' };
    await expect(attempt({ parcel: sealed.parcels.get(indexes[2]!)! })).rejects.toMatchObject(code);
    await expect(attempt({ parcel: other.parcels.get(seat)! })).rejects.toMatchObject(code);
    await expect(
      attempt({ parcel: flipped(sealed.parcels.get(seat)!, sealed.parcels.get(seat)!) }),
    ).rejects.toMatchObject(code);
  });
  it('throws PAYLOAD_DIGEST_MISMATCH for one flipped bit of the payload', async () => {
    const payload = new Uint8Array(sealed.payload);
    payload[40]! ^= 1;
    await expect(attempt({ payload })).rejects.toMatchObject({ code: 'PAYLOAD_DIGEST_MISMATCH' });
    await expect(attempt({ payload: payload.subarray(1) })).rejects.toMatchObject({ code: 'PAYLOAD_DIGEST_MISMATCH' });
  });
  it("throws PAYLOAD_TOO_LARGE above the federation's payload limit", async () => {
    const payload = new Uint8Array(config.policies.payloadBytes + 1);
    await expect(attempt({ payload })).rejects.toMatchObject({ code: 'PAYLOAD_TOO_LARGE' });
  });
  it('throws SIGNATURE_INVALID for one changed character in any statement', async () => {
    const code = { code: 'SIGNATURE_INVALID' };
    await expect(attempt({ manifest: flipped(sealed.manifest.text, path().salt) })).rejects.toMatchObject(code);
    await expect(
      attempt({ epochPart: flipped(sealed.epochPart.text, part().shardDigests[0]!.digest) }),
    ).rejects.toMatchObject(code);
    await expect(attempt({ policy: sealed.policy.text.replace('"number":1', '"number":2') })).rejects.toMatchObject(
      code,
    );
  });
  it('throws WRONG_FEDERATION for an enrolment of another federation', async () => {
    const elsewhere = federationOf(5, 'Harbour');
    const foreign = await sealBackup(backupOf(elsewhere), seededRng('c'));
    await expect(verifyEnrolment(requestOf(foreign, 1), seatOf(federation, 1))).rejects.toMatchObject({
      code: 'WRONG_FEDERATION',
    });
  });
  it('throws WRONG_EPOCH for a wrong epoch in the manifest, epoch part or policy', async () => {
    const code = { code: 'WRONG_EPOCH' };
    await expect(attempt({ manifest: signAgain(sealed.manifest, OWNER, { epoch: 9 }) })).rejects.toMatchObject(code);
    await expect(attempt({ epochPart: signAgain(sealed.epochPart, OWNER, { epoch: 9 }) })).rejects.toMatchObject(code);
    await expect(attempt({ policy: signAgain(sealed.policy, OWNER, { epoch: 9 }) })).rejects.toMatchObject(code);
  });
  it('throws WRONG_SIGNER when another owner key replaces a known backup', async () => {
    const thief = signingKeyPairFromSeed(sha256(utf8('thief')));
    const theirs = await sealBackup(backupOf(federation, { ownerKey: thief, backupVersion: 2 }), seededRng('d'));
    const expected = encodeBase64url(OWNER.publicKey);
    await expect(verifyEnrolment(requestOf(theirs, seat), seatOf(federation, seat), expected)).rejects.toMatchObject({
      code: 'WRONG_SIGNER',
    });
  });
  it('throws WRONG_SIGNER when the header names another key than the signer', async () => {
    const manifest = signAgain(sealed.manifest, OWNER, { header: { ...header(), ownerKey: IDENTITY } });
    await expect(attempt({ manifest })).rejects.toMatchObject({ code: 'WRONG_SIGNER' });
    const known = encodeBase64url(OWNER.publicKey);
    const request = requestOf(sealed, seat, { manifest });
    await expect(verifyEnrolment(request, seatOf(federation, seat), known)).rejects.toMatchObject({
      code: 'WRONG_SIGNER',
      message: expect.stringContaining('not signed by the owner key'),
    });
  });
  it('throws BACKUP_ID_INVALID when the id is not the hash of the first owner key and nonce', async () => {
    const { backupId, origin } = header();
    const thief = signingKeyPairFromSeed(sha256(utf8('thief')));
    const ownerKey = encodeBase64url(thief.publicKey);
    const wrong: [key: typeof OWNER, changes: object][] = [
      [OWNER, { backupId: 'AAAAAAAAAAAAAAAAAAAAAA' }],
      [OWNER, { origin: { ...origin, nonce: 'AAAAAAAAAAAAAAAAAAAAAA' } }],
      [thief, { ownerKey, origin: { ...origin, ownerKey }, backupId }],
    ];
    for (const [key, changes] of wrong) {
      const signer = { role: 'owner', key: encodeBase64url(key.publicKey) };
      const manifest = signAgain(sealed.manifest, key, { signer, header: { ...header(), ...changes } });
      await expect(attempt({ manifest })).rejects.toMatchObject({ code: 'BACKUP_ID_INVALID' });
    }
  });
  it('throws WRONG_SUBJECT for the epoch part or policy of another backup', async () => {
    await expect(attempt({ epochPart: other.epochPart.text })).rejects.toMatchObject({ code: 'WRONG_SUBJECT' });
    const policy = signAgain(sealed.policy, OWNER, { backupId: 'AAAAAAAAAAAAAAAAAAAAAA' });
    await expect(attempt({ policy })).rejects.toMatchObject({ code: 'WRONG_SUBJECT' });
  });
  it('throws WRONG_CONFIG for an epoch part made for another config', async () => {
    await expect(
      attempt({ epochPart: signAgain(sealed.epochPart, OWNER, { configId: IDENTITY }) }),
    ).rejects.toMatchObject({ code: 'WRONG_CONFIG' });
  });

  describe('and the owner signs invalid content', () => {
    it.each([
      ['KDF_TOO_WEAK', { kdf: { name: 'argon2id', memoryKib: 65_535, passes: 3, parallelism: 4 } }],
      ['KDF_TOO_WEAK', { kdf: { name: 'argon2id', memoryKib: 65_536, passes: 2, parallelism: 4 } }],
      ['KDF_TOO_WEAK', { kdf: { name: 'argon2id', memoryKib: 65_536, passes: 3, parallelism: 3 } }],
      ['KDF_TOO_COSTLY', { kdf: { name: 'argon2id', memoryKib: 2_097_152, passes: 3, parallelism: 4 } }],
      ['POINT_IDENTITY', { oprfKey: IDENTITY }],
      ['POINT_IDENTITY', { releaseKey: IDENTITY }],
      ['POINT_INVALID', { oprfKey: encodeBase64url(new Uint8Array(32).fill(0xff)) }],
      ['MANIFEST_INVALID', { unlock: 'quorum' }],
      ['MANIFEST_INVALID', { guessLimit: 11 }],
      ['MANIFEST_INVALID', { claimKey: encodeBase64url(OWNER.publicKey) }],
    ])('throws %s for a bad path header', async (code, changes) => {
      await expect(attempt({ manifest: withPath(changes) })).rejects.toMatchObject({ code });
    });
    it('throws MANIFEST_INVALID when K and S₀ are the same point, or paths differ', async () => {
      await expect(attempt({ manifest: withPath({ oprfKey: path().releaseKey }) })).rejects.toMatchObject({
        code: 'MANIFEST_INVALID',
      });
      const manifest = signAgain(sealed.manifest, OWNER, { macs: { inheritance: IDENTITY } });
      await expect(attempt({ manifest })).rejects.toMatchObject({ code: 'MANIFEST_INVALID' });
    });
    it('throws COMMITMENT_MISMATCH for fewer or too many commitments, or another constant term', async () => {
      const { oprfCommitments, releaseCommitments } = part();
      const wrong = [
        { oprfCommitments: oprfCommitments.slice(0, 2) },
        { oprfCommitments: [...oprfCommitments, oprfCommitments[1]!] },
        { releaseCommitments: releaseCommitments.slice(0, 2) },
        { releaseCommitments: [...releaseCommitments, releaseCommitments[1]!] },
        { oprfCommitments: [...oprfCommitments].reverse() },
        { releaseCommitments: oprfCommitments },
      ];
      for (const changes of wrong) {
        await expect(attempt({ epochPart: withPart(changes) })).rejects.toMatchObject({ code: 'COMMITMENT_MISMATCH' });
      }
    });
    it('throws COMMITMENT_MISMATCH when a share is not on the committed polynomial', async () => {
      const { oprfCommitments, releaseCommitments } = part();
      const swapped = [oprfCommitments[0]!, ...oprfCommitments.slice(1).toReversed()];
      await expect(attempt({ epochPart: withPart({ oprfCommitments: swapped }) })).rejects.toMatchObject({
        code: 'COMMITMENT_MISMATCH',
      });
      const crossed = [releaseCommitments[0]!, ...oprfCommitments.slice(1)];
      await expect(attempt({ epochPart: withPart({ releaseCommitments: crossed }) })).rejects.toMatchObject({
        code: 'COMMITMENT_MISMATCH',
      });
    });
    it('throws POINT_IDENTITY and POINT_INVALID for bad points among the commitments', async () => {
      const { oprfCommitments } = part();
      const identity = [oprfCommitments[0]!, IDENTITY, ...oprfCommitments.slice(2)];
      await expect(attempt({ epochPart: withPart({ oprfCommitments: identity }) })).rejects.toMatchObject({
        code: 'POINT_IDENTITY',
      });
      const odd = [oprfCommitments[0]!, encodeBase64url(new Uint8Array(32).fill(1)), ...oprfCommitments.slice(2)];
      await expect(attempt({ epochPart: withPart({ oprfCommitments: odd }) })).rejects.toMatchObject({
        code: 'POINT_INVALID',
      });
    });
    it('throws MANIFEST_INVALID for a missing shard digest, or one for an unknown guardian', async () => {
      const { shardDigests } = part();
      const wrong = [
        shardDigests.slice(1),
        [...shardDigests, { index: 9, digest: IDENTITY }],
        [...shardDigests.slice(0, -1), { index: 9, digest: IDENTITY }],
      ];
      for (const digests of wrong) {
        await expect(attempt({ epochPart: withPart({ shardDigests: digests }) })).rejects.toMatchObject({
          code: 'MANIFEST_INVALID',
        });
      }
    });
    it("throws SHARD_DIGEST_MISMATCH when this guardian's shard digest is wrong", async () => {
      const shardDigests = part().shardDigests.map((each) =>
        each.index === seat ? { index: seat, digest: IDENTITY } : each,
      );
      await expect(attempt({ epochPart: withPart({ shardDigests }) })).rejects.toMatchObject({
        code: 'SHARD_DIGEST_MISMATCH',
      });
    });
    it('throws IDENTITY_MISMATCH for a parcel with a wrong nonce, and PARTS_INVALID for bad shares', async () => {
      const context = {
        federationId: config.federationId,
        epoch: config.epoch,
        sender: encodeBase64url(OWNER.publicKey),
        recipient: config.guardians[1]!.kemKey!,
        subject: sealed.manifest.id,
      };
      const parcel = await openParcel(context, seats.get(seat)!.kemKey, sealed.parcels.get(seat)!);
      const otherNonce = await sealParcel(context, { ...parcel, nonce: decodeBase64url(IDENTITY) });
      await expect(attempt({ parcel: otherNonce })).rejects.toMatchObject({ code: 'IDENTITY_MISMATCH' });
      const held = parcel.paths.get('recovery')!;
      const otherPath = await sealParcel(context, { ...parcel, paths: new Map([['inheritance', held]]) });
      await expect(attempt({ parcel: otherPath })).rejects.toMatchObject({ code: 'PARTS_INVALID' });
      const bothPaths = await sealParcel(context, {
        ...parcel,
        paths: new Map([
          ['recovery', held],
          ['inheritance', held],
        ]),
      });
      await expect(attempt({ parcel: bothPaths })).rejects.toMatchObject({ code: 'PARTS_INVALID' });
      const zero = await sealParcel(context, {
        ...parcel,
        paths: new Map([['recovery', { ...held, oprfPart: new Uint8Array(32) as never }]]),
      });
      await expect(attempt({ parcel: zero })).rejects.toMatchObject({ code: 'PARTS_INVALID' });
    });
    it('throws POLICY_INVALID for paths that the backup lacks', async () => {
      const wrong = [
        { paths: { inheritance: DEFAULT_INHERITANCE } },
        { paths: { recovery: {}, inheritance: DEFAULT_INHERITANCE } },
      ];
      for (const changes of wrong) {
        await expect(attempt({ policy: signAgain(sealed.policy, OWNER, changes) })).rejects.toMatchObject({
          code: 'POLICY_INVALID',
        });
      }
    });
  });
});

describe("when an owner enrols with the previous epoch's config", () => {
  it('throws WRONG_EPOCH for a stale manifest, and EPOCH_OVER if only the epoch part is stale', async () => {
    const [old, newer] = settings as [(typeof settings)[0], (typeof settings)[0]];
    const seat = seatOf(newer.federation, 1);
    await expect(verifyEnrolment(requestOf(old.sealed, 1), seat)).rejects.toMatchObject({ code: 'WRONG_EPOCH' });
    const { manifest, epochPart } = old.sealed;
    const moved = signAgain(manifest, OWNER, { epoch: 2 });
    const part = signAgain(epochPart, OWNER, { manifestId: parseEnvelope(moved).id });
    const mixed = requestOf(old.sealed, 1, { manifest: moved, epochPart: part });
    await expect(verifyEnrolment(mixed, seat)).rejects.toMatchObject({ code: 'EPOCH_OVER' });
  });
});
