// @tier ci
import { describe, expect, it } from '@jest/globals';
import { encodeBase64url, sha256, signingKeyPairFromSeed, utf8 } from '@wardkeep/crypto/internal';
import {
  backupOf,
  federationOf,
  flipped,
  ISSUED_AT,
  OWNER,
  receiptOf,
  signAgain,
  seededRng,
} from './enrolment.fixture.js';
import { reshared, restored } from '../membership/members.fixture.js';
import { requireNamedParcels, signCommit, verifyCommit, verifyReceipt, type BackupVersion } from './receipts.js';
import { sealBackup, type SealedBackup } from './seal-backup.js';
import { parseEnvelopeOf, signStatement } from '../statements/envelope.js';
import { hasFreshReceipts } from './succession.js';

const OTHER = 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA';

const FOUNDED = federationOf(5);
const settings = await Promise.all(
  [FOUNDED, reshared(FOUNDED)].map(async (federation) => {
    const sealed = await sealBackup(backupOf(federation), seededRng('a'));
    return { federation, epoch: federation.epoch, sealed, version: versionOf(sealed) };
  }),
);

function versionOf({ manifest, epochPart }: SealedBackup): BackupVersion {
  const { backupId, backupVersion } = manifest.body.header;
  return { backupId, backupVersion, manifestId: manifest.id, epochPartId: epochPart.id };
}

describe.each(settings)('when a version is committed in epoch $epoch', ({ federation, sealed, version }) => {
  const { config, membership, indexes } = federation;
  const fewest = config.size.minReceipts;
  const last = indexes.at(-1)!;
  const expected = () => ({ ...version, ownerKey: encodeBase64url(OWNER.publicKey) });
  const receipts = (indexes: readonly number[]) => indexes.map((index) => receiptOf(federation, sealed, index));
  const verifiedReceipts = (indexes: readonly number[]) =>
    receipts(indexes).map((text) => verifyReceipt(text, membership, version));
  const commitOf = (indexes: readonly number[]) =>
    signCommit(version, verifiedReceipts(indexes), sealed.parcels, {
      config,
      ownerKey: OWNER,
      issuedAt: ISSUED_AT,
    });
  const commitWithReceipts = (texts: readonly string[]) =>
    signStatement({ ...commitOf(indexes).body, receipts: [...texts] }, OWNER).text;

  it('accepts n receipts and the minimum number, in any order', () => {
    expect(verifyCommit(commitOf(indexes).text, membership, expected()).holders).toEqual(indexes);
    const some = indexes.slice(-fewest);
    expect(verifyCommit(commitOf(some.toReversed()).text, membership, expected()).holders).toEqual(some);
  });
  it("returns the receipts of the body parsed, the caller's own included", () => {
    const { text, body } = commitOf(indexes);
    const commit = verifyCommit(text, membership, expected(), body.receipts[0]);
    expect(commit.receipts.map((receipt) => receipt.text)).toEqual(body.receipts);
    expect(commit.holders).toEqual(indexes);
  });
  it('throws RECEIPTS_TOO_FEW below q for version 1, counting each guardian once', () => {
    const few = indexes.slice(0, config.size.approvalThreshold - 1);
    expect(() => commitOf(few)).toThrow(expect.objectContaining({ code: 'RECEIPTS_TOO_FEW' }));
    expect(() => commitOf([...few, few[0]!])).toThrow(expect.objectContaining({ code: 'RECEIPTS_TOO_FEW' }));
    const again = receiptOf(federation, sealed, few[0]!, { issuedAt: ISSUED_AT + 1 });
    for (const texts of [receipts(few), [...receipts(few), ...receipts(few)], [...receipts(few), again]]) {
      expect(() => verifyCommit(commitWithReceipts(texts), membership, expected())).toThrow(
        expect.objectContaining({ code: 'RECEIPTS_TOO_FEW' }),
      );
    }
  });
  it('accepts version 1 with q receipts, and counts a repeated receipt once', () => {
    const quorum = indexes.slice(0, config.size.approvalThreshold);
    const { holders } = verifyCommit(commitWithReceipts(receipts([...quorum, ...quorum])), membership, expected());
    expect(holders).toEqual(quorum);
  });
  it('finds a commit without a spare fresh only while all its receipts are', () => {
    const later = indexes
      .slice(1, config.size.approvalThreshold)
      .map((index) => receiptOf(federation, sealed, index, { issuedAt: ISSUED_AT + 1 }));
    const commit = { receipts: [receiptOf(federation, sealed, indexes[0]!, { issuedAt: ISSUED_AT }), ...later] };
    const end = ISSUED_AT + (30 * 24 - 1) * 3_600_000;
    expect([end - 1, end].map((now) => hasFreshReceipts(commit, config.size, now))).toEqual([true, false]);
  });
  it('throws RECEIPTS_TOO_FEW below min(n, max(t + 1, q)) for a renewal', () => {
    const renewal = { ...expected(), backupVersion: 2 };
    const texts = indexes.slice(0, fewest).map((index) => receiptOf(federation, sealed, index, { backupVersion: 2 }));
    const verified = texts.map((text) => verifyReceipt(text, membership, renewal));
    const common = { config, ownerKey: OWNER, issuedAt: ISSUED_AT };
    const whole = signCommit(renewal, verified, sealed.parcels, common);
    expect(verifyCommit(whole, membership, renewal).holders).toHaveLength(fewest);
    const tooFew = expect.objectContaining({ code: 'RECEIPTS_TOO_FEW' });
    expect(() => signCommit(renewal, verified.slice(1), sealed.parcels, common)).toThrow(tooFew);
    const short = signStatement({ ...whole.body, receipts: texts.slice(1) }, OWNER).text;
    expect(() => verifyCommit(short, membership, renewal)).toThrow(tooFew);
  });
  it('throws RECEIPT_INVALID for a receipt of another version', () => {
    for (const changes of [
      { manifestId: OTHER },
      { epochPartId: OTHER },
      { backupVersion: 2 },
      { backupId: 'AAAAAAAAAAAAAAAAAAAAAA' },
    ]) {
      const text = receiptOf(federation, sealed, last, changes);
      expect(() => verifyReceipt(text, membership, version)).toThrow(
        expect.objectContaining({ code: 'RECEIPT_INVALID' }),
      );
      expect(() =>
        verifyCommit(commitWithReceipts([...receipts(indexes.slice(0, -1)), text]), membership, expected()),
      ).toThrow(expect.objectContaining({ code: 'RECEIPT_INVALID' }));
    }
  });
  it('throws for receipts of another epoch, federation, guardian, and for a flipped bit', () => {
    const check = (text: string, code: string) =>
      expect(() => verifyReceipt(text, membership, version, { index: last })).toThrow(
        expect.objectContaining({ code }),
      );
    check(receiptOf(federation, sealed, last, { epoch: 9 }), 'WRONG_EPOCH');
    check(receiptOf(federation, sealed, last, { federationId: OTHER }), 'WRONG_FEDERATION');
    check(receiptOf(federation, sealed, 3), 'WRONG_SIGNER');
    const text = receiptOf(federation, sealed, last);
    check(flipped(text, sealed.policy.id), 'SIGNATURE_INVALID');
    const outsider = signingKeyPairFromSeed(sha256(utf8('outsider')));
    const { body } = parseEnvelopeOf(text, 'receipt');
    check(
      signStatement(
        { ...body, signer: { ...body.signer, key: encodeBase64url(outsider.publicKey) as never } },
        outsider,
      ).text,
      'WRONG_SIGNER',
    );
    check(signStatement({ ...body, signer: { ...body.signer, index: 99 } }, outsider).text, 'WRONG_SIGNER');
    expect(() =>
      verifyReceipt(
        signStatement({ ...body, signer: { ...body.signer, index: 99 } }, outsider).text,
        membership,
        version,
      ),
    ).toThrow(expect.objectContaining({ code: 'GUARDIAN_UNKNOWN' }));
  });
  it('throws for a commit of another owner, version, epoch, and for a flipped bit', () => {
    const commit = commitOf(indexes);
    const thief = signingKeyPairFromSeed(sha256(utf8('thief')));
    const check = (text: string, code: string) =>
      expect(() => verifyCommit(text, membership, expected())).toThrow(expect.objectContaining({ code }));
    check(
      signAgain(commit, thief, { signer: { role: 'owner', key: encodeBase64url(thief.publicKey) } }),
      'WRONG_SIGNER',
    );
    check(signAgain(commit, thief, {}), 'SIGNATURE_MISSING');
    check(signAgain(commit, OWNER, { backupVersion: 2 }), 'WRONG_SUBJECT');
    check(signAgain(commit, OWNER, { manifestId: OTHER }), 'WRONG_SUBJECT');
    check(signAgain(commit, OWNER, { epoch: 9 }), 'WRONG_EPOCH');
    check(flipped(commit.text, commit.body.manifestId), 'SIGNATURE_INVALID');
  });
  it("skips the signature check for the caller's own receipt", () => {
    const [own] = receipts([last]);
    const altered = flipped(own!, sealed.policy.id);
    const text = commitWithReceipts([...receipts(indexes.slice(0, -1)), altered]);
    expect(verifyCommit(text, membership, expected(), altered).holders).toEqual(indexes);
  });
  it("throws RECEIPT_INVALID when the caller's own receipt is for another version", () => {
    const own = receiptOf(federation, sealed, last, { manifestId: OTHER });
    expect(() =>
      verifyCommit(commitWithReceipts([...receipts(indexes.slice(0, -1)), own]), membership, expected(), own),
    ).toThrow(expect.objectContaining({ code: 'RECEIPT_INVALID' }));
  });
  it('lists the parcels of guardians without a receipt, and throws WRONG_SUBJECT for any other', () => {
    const { body } = commitOf(indexes.slice(0, -1));
    expect(body.absentParcels.map(({ index }) => index)).toEqual([last]);
    expect(commitOf(indexes).body.absentParcels).toEqual([]);
    const parcel = (index: number, of = index) => ({ index, parcel: sealed.parcels.get(of)! });
    expect(() => requireNamedParcels(body, [])).not.toThrow();
    expect(() => requireNamedParcels(body, [parcel(last)])).not.toThrow();
    for (const parcels of [
      [parcel(1)],
      [parcel(last, 1)],
      [parcel(last), parcel(9, last)],
      [{ index: last, parcel: 'AAAA' }],
    ]) {
      expect(() => requireNamedParcels(body, parcels)).toThrow(expect.objectContaining({ code: 'WRONG_SUBJECT' }));
    }
  });
  it('counts a receipt committed before a restore, but rejects a new one from the superseded key', () => {
    const { membership: later } = restored(federation, last);
    expect(verifyCommit(commitOf(indexes).text, later, expected()).holders).toEqual(indexes);
    expect(() => verifyReceipt(receiptOf(federation, sealed, last), later, version)).toThrow(
      expect.objectContaining({ code: 'GENERATION_SUPERSEDED' }),
    );
  });
});

describe('when receipts span two epochs', () => {
  const [old, newer] = settings as [(typeof settings)[0], (typeof settings)[0]];
  const { membership } = newer.federation;
  const ownerKey = encodeBase64url(OWNER.publicKey);
  const commitOf = ({ federation, sealed, version }: (typeof settings)[0], texts: readonly string[]) => {
    const all = federation.indexes.map((index) =>
      verifyReceipt(receiptOf(federation, sealed, index), federation.membership, version),
    );
    const common = { config: federation.config, ownerKey: OWNER, issuedAt: ISSUED_AT };
    return signStatement({ ...signCommit(version, all, sealed.parcels, common).body, receipts: [...texts] }, OWNER)
      .text;
  };
  const receiptsOf = ({ federation, sealed }: (typeof settings)[0], of = sealed) =>
    federation.indexes.map((index) => receiptOf(federation, of, index));

  it("accepts a commit from the previous epoch, with receipts from that epoch's guardians", () => {
    const text = commitOf(old, receiptsOf(old));
    expect(verifyCommit(text, membership, { ...old.version, ownerKey }).holders).toEqual([1, 2, 3, 4, 5]);
  });
  it('throws EPOCH_OVER when a receipt and its commit are from different epochs, in either order', () => {
    const refusal = expect.objectContaining({ code: 'EPOCH_OVER' });
    const mixed = [...receiptsOf(newer).slice(1), receiptOf(old.federation, newer.sealed, 1)];
    expect(() => verifyCommit(commitOf(newer, mixed), membership, { ...newer.version, ownerKey })).toThrow(refusal);
    const early = [...receiptsOf(old).slice(1), receiptOf(newer.federation, old.sealed, 1)];
    expect(() => verifyCommit(commitOf(old, early), membership, { ...old.version, ownerKey })).toThrow(refusal);
  });
});

describe('when a federation has the maximum size', () => {
  it("fits 50 guardians' receipts into one commit", async () => {
    const large = federationOf(50);
    const backup = await sealBackup(backupOf(large), seededRng('fifty'));
    const texts = Array.from({ length: 50 }, (_, at) => receiptOf(large, backup, at + 1));
    const wanted = versionOf(backup);
    const all = texts.map((text) => verifyReceipt(text, large.membership, wanted));
    const commit = signCommit(wanted, all, new Map(), { config: large.config, ownerKey: OWNER, issuedAt: ISSUED_AT });
    expect(
      verifyCommit(commit.text, large.membership, { ...wanted, ownerKey: encodeBase64url(OWNER.publicKey) }).holders,
    ).toHaveLength(50);
  });
});
