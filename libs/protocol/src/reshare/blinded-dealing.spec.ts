import { describe, expect, it } from '@jest/globals';
import {
  addPoints,
  decodeBase64url,
  encodeBase64url,
  generateKemKeyPair,
  parsePoint,
  pedersenGenerator,
  scalarFromNumber,
  SecretBytes,
  sha256,
  subtractScalars,
  systemRng,
  utf8,
  verifyPart,
} from '@wardkeep/crypto/internal';
import { combineReleaseParts } from '../encryption/parcel.js';
import { membershipOf } from '../membership/membership.js';
import { foundedFederation, sealedConfig } from '../membership/members.fixture.js';
import { readAnswer, verifyDealing } from './check-dealing.js';
import { answerComplaint, rootOfDealing } from './deal.js';
import { heldBackup, reshareOf } from './reshare.fixture.js';
import { openAnswer, sealAnswer } from './sealed-answer.js';

const federation = foundedFederation(3);
const plain = await heldBackup({ ...federation, membership: membershipOf(sealedConfig(3)) }, 'suite 1');
const blinded = await heldBackup(federation, 'suite 2');
const [plainId, blindedId] = [plain.known.manifest.id, blinded.known.manifest.id];
const made = reshareOf(federation, [plain, blinded], { threshold: 2 });
const dealt = await made.deal(1);
const dealer = { index: 1, seed: SecretBytes.from(sha256(utf8('seed of 1'))), held: made.heldBy(1) };
const pointOf = (text: string) => parsePoint(decodeBase64url(text));

describe('a batch with backups of both suites', () => {
  it('keeps each secret and blinding, and gives shares that match the new commitments', async () => {
    const prepared = await made.prepare([1, 3]);
    for (const [at, backup] of [plain, blinded].entries()) {
      const before = [1, 2].map((index) => ({ index, ...backup.parcels.get(index)!.paths.get('recovery')! }));
      const after = [2, 3].map((index) => ({ index, ...prepared.get(index)![at]!.parcel.paths.get('recovery')! }));
      expect(combineReleaseParts(after)).toEqual(combineReleaseParts(before));
      const commitments = prepared.get(1)![at]!.part.paths.recovery!.releaseCommitments.map(pointOf);
      for (const { index, releasePart, blindingPart } of after) {
        expect(blindingPart !== undefined).toBe(backup === blinded);
        expect(verifyPart(releasePart, index, commitments, blindingPart)).toBe(true);
      }
    }
  });

  it('is dealt repeatably, with different coefficients for k, s and the blinding', async () => {
    expect(await made.deal(1)).toEqual(dealt);
    const own = blinded.parcels.get(1)!.paths.get('recovery')!;
    const sub = (await made.open(1, 1, dealt)).opened.parts.get(blindedId)!.paths.get('recovery')!;
    const slopes = (['oprfPart', 'releasePart', 'blindingPart'] as const).map((each) =>
      subtractScalars(sub[each]!, own[each]!),
    );
    expect(new Set(slopes.map(encodeBase64url)).size).toBe(3);
  });

  it.each([
    ['another blinding', blindedId, { blindingPart: scalarFromNumber(1) }],
    ['no blinding in suite 2', blindedId, {}],
    ['a blinding in suite 1', plainId, { blindingPart: scalarFromNumber(1) }],
  ])('rejects the dealing of a share with %s', async (_, id, blinding) => {
    const own = dealer.held.get(id)!;
    const { shard, oprfPart, releasePart } = own.paths.get('recovery')!;
    const paths = new Map(own.paths).set('recovery', { shard, oprfPart, releasePart, ...blinding });
    const dealing = await made.deal(1, new Map(dealer.held).set(id, { ...own, paths }));
    await expect(made.open(1, 2, dealing)).rejects.toMatchObject({ code: 'DEALING_INVALID' });
  });

  it('rejects a sub-share whose blinding is wrong or missing', async () => {
    const { dealing } = await made.open(1, 2, dealt);
    const [fields] = JSON.parse(answerComplaint(made.batch, dealer, 2, [blindedId]));
    const accepted = [fields.paths.recovery.b, fields.paths.inheritance.b, undefined].map((b) => {
      fields.paths.recovery.b = b;
      return readAnswer(made.batch, dealing, 2, [blindedId], JSON.stringify([fields])) !== null;
    });
    expect(accepted).toEqual([true, false, false]);
  });

  it('rejects a blinded sub-share in suite 1, although it matches valid commitments', async () => {
    // The blinding polynomial g(x) = x leaves the constant term as it was.
    const content = structuredClone(dealt.content);
    const points = content.backups[0]!.paths.recovery!.releaseCommitments;
    points[1] = encodeBase64url(addPoints(pointOf(points[1]!), pedersenGenerator()));
    const dealing = await verifyDealing(made.batch, 1, rootOfDealing(content), content);
    const { releasePart } = (await made.open(1, 2, dealt)).opened.parts.get(plainId)!.paths.get('recovery')!;
    expect(verifyPart(releasePart, 2, points.map(pointOf), scalarFromNumber(2))).toBe(true);
    const [fields] = JSON.parse(answerComplaint(made.batch, dealer, 2, [plainId]));
    fields.paths.recovery.b = encodeBase64url(scalarFromNumber(2));
    expect(readAnswer(made.batch, dealing, 2, [plainId], JSON.stringify([fields]))).toBeNull();
  });
});

describe('a sealed answer', () => {
  it('opens only with the key and digest of its request, and is null if malformed', async () => {
    const [pair, other] = [generateKemKeyPair(systemRng), generateKemKeyPair(systemRng)];
    const request = { reshareId: made.batch.reshareId, digest: plainId, key: encodeBase64url(pair.publicKey) };
    const sealed = await sealAnswer(made.successor, request, '[]');
    const opened = await Promise.all([
      openAnswer(made.successor, request, pair, sealed),
      openAnswer(made.successor, request, other, sealed),
      openAnswer(made.successor, { ...request, digest: blindedId }, pair, sealed),
      ...['', '!'].map((text) => openAnswer(made.successor, request, pair, text)),
    ]);
    expect(opened).toEqual(['[]', null, null, null, null]);
  });
});
