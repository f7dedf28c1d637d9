import { describe, expect, it } from '@jest/globals';
import {
  encodeBase64url,
  generateSealingKeyPair,
  multiplyBase,
  randomScalar,
  SecretBytes,
  sha256,
  shareScalar,
} from '@wardkeep/crypto/internal';
import { CLAIM_ID, codeOf, countingRng, keyOf, NOW, OTHER_CLAIM_ID, textOf } from '../claims/claims.fixture.js';
import { EPOCHS, FIRST, flipBitOf, guardianStatement, SECOND } from '../membership/members.fixture.js';
import { sealedDigest, sealTo } from '../encryption/hpke-seal.js';
import { buildOwnerKey, buildReleaseRequest, verifyOwnerKey, verifyReleaseRequest } from './release-request.js';
import { combineReleasedParts, openReleasedParts, sealReleasedParts, type ExpectedRelease } from './released-parts.js';

const MANIFEST_ID = OTHER_CLAIM_ID;
const rng = countingRng();
const keys = { session: keyOf('session'), claimKey: keyOf('claim key') };
const expected = {
  membership: SECOND.membership,
  claimId: CLAIM_ID,
  sessionKey: textOf('session'),
  manifestId: MANIFEST_ID,
  path: 'recovery',
  claimKey: textOf('claim key'),
} as const;
const wanted = { claimId: CLAIM_ID, manifestId: MANIFEST_ID, path: 'recovery', attempt: 1, guardianIndex: 1 } as never;

describe.each(EPOCHS)('when a claimant proves the memorable information in epoch $epoch', ({ config }) => {
  const request = buildReleaseRequest(wanted, config, keys, NOW, rng);
  const check = (change: object = {}, index = 1, text = request.text) =>
    codeOf(() => verifyReleaseRequest(text, { ...expected, ...change }, index));

  it('accepts a doubly signed request only for its claim, manifest, path and guardian', async () => {
    expect(await check()).toBe('none');
    expect(await check({ claimId: MANIFEST_ID })).toBe('WRONG_SUBJECT');
    expect(await check({ manifestId: CLAIM_ID })).toBe('WRONG_SUBJECT');
    expect(await check({ path: 'inheritance' })).toBe('WRONG_SUBJECT');
    expect(await check({}, 2)).toBe('WRONG_SUBJECT');
    expect(await check({ sessionKey: textOf('thief') })).toBe('WRONG_SIGNER');
    expect(await check({ claimKey: textOf('other') })).toBe('SIGNATURE_MISSING');
    expect(await check({}, 1, flipBitOf(request.text, MANIFEST_ID))).toBe('SIGNATURE_INVALID');
  });

  it('rejects a release request that is not signed by the claim key', async () => {
    const guess = buildReleaseRequest(wanted, config, { ...keys, claimKey: keyOf('wrong') }, NOW, rng);
    expect(await check({}, 1, guess.text)).toBe('SIGNATURE_MISSING');
    const forged = guess.text.replace(textOf('wrong'), textOf('claim key'));
    expect(await check({}, 1, forged)).toBe('SIGNATURE_INVALID');
  });

  it('accepts an owner key change only for its own backup and claim', async () => {
    const backupId = 'AAAAAAAAAAAAAAAAAAAAAA';
    const change = {
      claimId: CLAIM_ID,
      manifestId: MANIFEST_ID,
      path: 'recovery',
      backupId,
      newOwnerKey: textOf('new'),
    } as never;
    const statement = buildOwnerKey(change, config, keys, NOW);
    expect(verifyOwnerKey(statement, expected, backupId).body.newOwnerKey).toBe(textOf('new'));
    expect(await codeOf(() => verifyOwnerKey(statement, expected, 'AQAAAAAAAAAAAAAAAAAAAA'))).toBe('WRONG_SUBJECT');
    expect(await codeOf(() => verifyOwnerKey(statement, { ...expected, claimId: MANIFEST_ID }, backupId))).toBe(
      'WRONG_SUBJECT',
    );
  });
});

describe('when a claimant is in an epoch that this node has not reached', () => {
  const inFirstEpoch = { ...expected, membership: FIRST.membership };

  it('throws WRONG_EPOCH for a release request and for an owner key change', async () => {
    const request = buildReleaseRequest(wanted, SECOND.config, keys, NOW, rng);
    expect(await codeOf(() => verifyReleaseRequest(request, inFirstEpoch))).toBe('WRONG_EPOCH');
    const backupId = 'AAAAAAAAAAAAAAAAAAAAAA';
    const fields = {
      claimId: CLAIM_ID,
      manifestId: MANIFEST_ID,
      path: 'recovery',
      backupId,
      newOwnerKey: textOf('new'),
    };
    const change = buildOwnerKey(fields as never, SECOND.config, keys, NOW);
    expect(await codeOf(() => verifyOwnerKey(change, inFirstEpoch, backupId))).toBe('WRONG_EPOCH');
  });
});

describe.each(EPOCHS)('when guardians release in epoch $epoch', ({ config, membership, seats, indexes }) => {
  const requestId = CLAIM_ID;
  const t = config.size.recoverThreshold;
  const pair = generateSealingKeyPair(rng);
  const secret = randomScalar(rng);
  const sharing = shareScalar(secret, t, indexes, rng);
  const shardOf = (index: number): Uint8Array => new Uint8Array(73).fill(index);

  const contextOf = (index: number) => ({
    federationId: config.federationId,
    epoch: config.epoch,
    guardianKey: seats.get(index)!.publicKey,
    recipient: encodeBase64url(pair.publicKey),
    requestId,
  });
  const sealedOf = (index: number, shard = shardOf(index), part = sharing.parts.get(index)!) =>
    sealReleasedParts(contextOf(index), { shard: SecretBytes.from(shard), releasePart: part });
  const answerOf = (index: number, sealed: string, change: object = {}) => {
    const fields = { claimId: CLAIM_ID, manifestId: MANIFEST_ID, path: 'recovery', requestId, certificate: [CLAIM_ID] };
    return {
      sealed,
      release: guardianStatement(config, index, 'release', {
        ...fields,
        sealedDigest: sealedDigest(sealed),
        ...change,
      }),
    };
  };
  const expectedOf = (index: number): ExpectedRelease => ({
    membership,
    index,
    claimId: CLAIM_ID,
    manifestId: MANIFEST_ID,
    path: 'recovery',
    requestId,
    shardDigest: encodeBase64url(sha256(shardOf(index))),
    commitments: sharing.commitments,
  });
  const open = async (index: number, answer?: ReturnType<typeof answerOf>) =>
    openReleasedParts(answer ?? answerOf(index, await sealedOf(index)), expectedOf(index), pair);

  it('combines any t shares to the release secret s', async () => {
    const some = indexes.slice(-t - 1).toReversed();
    const parts = await Promise.all(some.map((index) => open(index)));
    const combined = combineReleasedParts(parts, multiplyBase(secret), config.size);
    expect(combined.releaseSecret).toEqual(secret);
    expect(combined.shards).toEqual(some.slice(0, t).map(shardOf));
  });

  it('throws RELEASE_INVALID for t − 1 shares, duplicates, and shares of another secret', async () => {
    const parts = await Promise.all(indexes.slice(0, t).map((index) => open(index)));
    const fewer = parts.slice(1);
    const combine = (some: typeof parts, key = multiplyBase(secret)) =>
      codeOf(() => combineReleasedParts(some, key, config.size));
    expect(await combine(fewer)).toBe('RELEASE_INVALID');
    expect(await combine([...fewer, ...fewer])).toBe('RELEASE_INVALID');
    expect(await combine(parts, multiplyBase(sharing.parts.get(1)!))).toBe('RELEASE_INVALID');
  });

  it('throws a specific code for a wrong shard, share, ciphertext, subject or signer', async () => {
    expect(await codeOf(async () => open(1, answerOf(1, await sealedOf(1, shardOf(3)))))).toBe('SHARD_DIGEST_MISMATCH');
    expect(await codeOf(async () => open(1, answerOf(1, await sealedOf(1, shardOf(1), sharing.parts.get(3)))))).toBe(
      'COMMITMENT_MISMATCH',
    );
    const junk = await sealTo(
      { ...contextOf(1), sender: contextOf(1).guardianKey, type: 'release', subject: requestId },
      shardOf(1),
    );
    expect(await codeOf(() => open(1, answerOf(1, junk)))).toBe('RELEASE_INVALID');
    expect(await codeOf(async () => open(1, answerOf(1, await sealedOf(3))))).toBe('RELEASE_INVALID');
    const sealed = await sealedOf(1);
    expect(await codeOf(() => open(1, { ...answerOf(1, sealed), sealed: flipBitOf(sealed, sealed.slice(-20)) }))).toBe(
      'RELEASE_INVALID',
    );
    expect(await codeOf(() => open(1, answerOf(1, sealed, { requestId: MANIFEST_ID })))).toBe('RELEASE_INVALID');
    expect(await codeOf(() => open(1, answerOf(1, sealed, { manifestId: CLAIM_ID })))).toBe('RELEASE_INVALID');
    expect(await codeOf(() => open(1, answerOf(3, sealed)))).toBe('WRONG_SIGNER');
  });
});

describe('when a guardian releases shares of a past epoch', () => {
  it('throws EPOCH_OVER, since they cannot be combined with current shares', async () => {
    const fields = { claimId: CLAIM_ID, manifestId: MANIFEST_ID, path: 'recovery', requestId: CLAIM_ID };
    const text = guardianStatement(FIRST.config, 1, 'release', {
      ...fields,
      certificate: [CLAIM_ID],
      sealedDigest: sealedDigest('AAAA'),
    });
    const wantedParts = { ...fields, membership: SECOND.membership, index: 1, shardDigest: CLAIM_ID, commitments: [] };
    const open = () =>
      openReleasedParts({ release: text, sealed: 'AAAA' }, wantedParts as never, generateSealingKeyPair(rng));
    expect(await codeOf(open)).toBe('EPOCH_OVER');
  });
});
