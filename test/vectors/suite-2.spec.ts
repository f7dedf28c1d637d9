import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import {
  combineParts,
  commitScalar,
  cryptoReady,
  decodeBase64url,
  encodeBase64url,
  evaluateWhole,
  fromUtf8,
  kemKeyPairFromSeed,
  scalarFromNumber,
  sealingKeyPairFromSeed,
  sha256,
  signingKeyPairFromSeed,
  utf8,
} from '@wardkeep/crypto/internal';
import {
  isHeld,
  membershipOf,
  normalizeMemorable,
  openBackup,
  openHeldParts,
  openOwnPlan,
  openPlanKey,
  planKeyOf,
  readPlan,
  sealedDigest,
  sealTo,
  sessionKemKeyPair,
  stretchMemorable,
  verifyEnrolment,
  verifyFoundingConfig,
  verifyKemOffer,
  withKemKeys,
} from '@wardkeep/protocol/internal';

await cryptoReady();
const vector = JSON.parse(readFileSync(join(import.meta.dirname, 'wardkeep/suite-2.json'), 'utf8'));
const membership = withKemKeys(membershipOf(verifyFoundingConfig(vector.config)), vector.kemKeys);
const payload = decodeBase64url(vector.payload);
const seed = decodeBase64url(vector.seed);
const kemKeyOf = (index: number) => kemKeyPairFromSeed(decodeBase64url(vector.kemSeeds[index - 1]));
// No suite 2 parcel needs the guardian's X25519 key.
const enrolmentOf = (index: number) =>
  verifyEnrolment(
    { ...vector, parcel: vector.parcels[index - 1], payload },
    { membership, index, sealingKey: sealingKeyPairFromSeed(seed), kemKey: kemKeyOf(index) },
  );

describe('the frozen suite 2 vector', () => {
  it('opens to the same secret and plan', async () => {
    const enrolments = await Promise.all([1, 2].map(enrolmentOf));
    const held = enrolments.map(({ parcel }) => parcel.paths.get('recovery')!);
    const combine = (name: 'oprfPart' | 'releasePart') =>
      combineParts(held.map((each, at) => ({ index: at + 1, part: each[name] })));
    const { manifest, policy } = enrolments[0]!;
    const { paths, backupId } = manifest.body.header;
    const stretched = await stretchMemorable(
      normalizeMemorable(vector.memorable),
      decodeBase64url(paths.recovery!.salt),
    );
    const rwd = evaluateWhole(combine('oprfPart'), stretched.input.reveal());
    const shards = held.map(({ shard }) => shard.reveal());
    const bundle = await openBackup({
      manifest: manifest.body,
      path: 'recovery',
      stretched,
      rwd,
      releaseSecret: combine('releasePart'),
      shards,
      payload,
    });
    expect(fromUtf8(bundle.secrets[0]!.bytes.reveal())).toBe(vector.secret);
    expect(bundle.planKey.reveal()).toEqual(planKeyOf(signingKeyPairFromSeed(seed), backupId, 'wardkeep-2').reveal());
    expect(await openOwnPlan(policy.body, bundle.planKey)).toEqual(vector.plan);
    const contentKey = await openPlanKey(
      policy.body,
      vector.kemKeys[0].sealing,
      kemKeyOf(1),
      vector.policyParcels[0].sealed,
    );
    expect(readPlan(policy.body, contentKey!)).toEqual(vector.plan);
  });

  it("has a guardian's proofs and stored shares", async () => {
    const { manifest, epochPart, parcel } = await enrolmentOf(3);
    const about = {
      ...membership.current,
      manifestId: manifest.id,
      path: 'recovery',
      index: 3,
      nonce: vector.seed,
    } as const;
    expect(isHeld(about, vector.proofs, epochPart)).toBe(true);
    const [stored, held] = [openHeldParts(seed, about, decodeBase64url(vector.atRest)), parcel.paths.get('recovery')!];
    expect([stored, stored.shard.reveal()]).toEqual([held, held.shard.reveal()]);
  });

  it('derives the same generator, session key, nonce and deterministic ciphertext', async () => {
    const one = scalarFromNumber(1);
    expect(encodeBase64url(commitScalar(one, one))).toBe(vector.basePlusGenerator);
    const { publicKey } = sessionKemKeyPair(signingKeyPairFromSeed(seed));
    expect(encodeBase64url(sha256(publicKey))).toBe(vector.sessionKeyDigest);
    const key = encodeBase64url(publicKey);
    expect(verifyKemOffer({ key, salt: vector.seed }, vector.offerNonce)).toBe(key);
    const context = { ...membership.current, type: 'reshare', sender: '1', recipient: key, subject: 'batch' };
    expect(sealedDigest(await sealTo(context, utf8(vector.secret), seed))).toBe(vector.sealedDigest);
  });
});
