// @tier ci
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import {
  decodeBase64url,
  encodeBase64url,
  evaluate,
  multiplyBase,
  parsePoint,
  systemRng,
} from '@wardkeep/crypto/internal';
import {
  alphaDigestOf,
  parseEnvelopeOf,
  sealedDigest,
  sealReleasedParts,
  type EvaluateBody,
  type StatementId,
  type HeldParts,
} from '@wardkeep/protocol/internal';
import '@wardkeep/testing';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CorruptGuardian } from '../../faults/corrupt-guardian.js';
import { type ProxiedRequest, parseBody } from '../../faults/lying-proxy.js';
import { stealShares } from '../../faults/stolen-shares.js';
import { enrolPerson, LIARS, LyingGuardians, RawClaimant, textOf, type Lie } from '../support/claims/index.js';

const EVALUATE = '/v1/attempts/evaluate';
const RELEASE = '/v1/releases';

describe('when t − 1 guardians send wrong evaluations or shares', () => {
  let scene: LyingGuardians;
  /** Parts of another person's backup, and of the version before, by liar. */
  const ofAnother = new Map<number, HeldParts>();
  const ofBefore = new Map<number, HeldParts>();

  beforeAll(async () => {
    scene = await LyingGuardians.found(true);
    const { federation, formerManifestId, person } = scene;
    expect(formerManifestId).not.toBe(person.manifestId);
    const other = await enrolPerson(federation);
    for (const index of LIARS) {
      const { folder } = federation.at(index);
      ofAnother.set(index, await stealShares(folder, other.manifestId));
      ofBefore.set(index, await stealShares(folder, formerManifestId));
    }
  });
  afterAll(() => scene?.federation.close());
  afterEach(() => scene.reset());

  const evaluateBodyOf = ({ body }: ProxiedRequest): EvaluateBody => JSON.parse(body.toString()) as EvaluateBody;
  const expectCulprits = async (reason: string): Promise<void> => {
    expect(await scene.blamed()).toEqual(new Map(LIARS.map((index) => [index, reason])));
  };

  it('blames nobody when no guardian lies (control)', async () => {
    const { culprits, secrets } = await scene.recoverWithLiarsFirst();
    expect(textOf(secrets)).toBe(scene.person.seed);
    expect(culprits).toEqual([]);
  });

  const under =
    (parts: typeof ofAnother): Lie =>
    (answer: { evaluation: string }, liar, request) => {
      const { oprfPart } = parts.get(liar.index)!;
      const alpha = parsePoint(decodeBase64url(evaluateBodyOf(request).alpha));
      const { beta, proof } = evaluate(oprfPart, multiplyBase(oprfPart), alpha, systemRng);
      const change = { beta: encodeBase64url(beta), proof: encodeBase64url(proof) };
      return { evaluation: liar.resign(answer.evaluation, 'evaluation', (body) => ({ ...body, ...change })) };
    };
  const evaluationWith = (change: object) => (answer: { evaluation: string }, liar: CorruptGuardian) => ({
    evaluation: liar.resign(answer.evaluation, 'evaluation', (body) => ({ ...body, ...change })),
  });
  const zeros = encodeBase64url(new Uint8Array(64));
  const otherId = 'A'.repeat(43) as StatementId;

  it.each<[string, Lie, string]>([
    ["made with another backup's OPRF share", under(ofAnother), 'EVALUATION_INVALID'],
    ["made with the previous version's OPRF share", under(ofBefore), 'EVALUATION_INVALID'],
    ['of another α', evaluationWith({ alphaDigest: alphaDigestOf(new Uint8Array(32)) }), 'EVALUATION_INVALID'],
    ['of another backup', evaluationWith({ manifestId: otherId }), 'EVALUATION_INVALID'],
    ['with an all-zero proof', evaluationWith({ proof: zeros }), 'EVALUATION_INVALID'],
    ['that is no point', evaluationWith({ beta: encodeBase64url(new Uint8Array(32).fill(255)) }), 'EVALUATION_INVALID'],
    ['that is the identity', evaluationWith({ beta: encodeBase64url(new Uint8Array(32)) }), 'EVALUATION_INVALID'],
    ['of another guardian', (_, { index }) => ({ evaluation: evaluationOf(index) }), 'WRONG_SIGNER'],
    ['with a bit flipped', ({ evaluation }) => ({ evaluation: flipped(evaluation) }), 'SIGNATURE_INVALID'],
    ['that is a malformed statement', () => ({ evaluation: '{"body":1}' }), 'STATEMENT_MALFORMED'],
    ['that is missing from the response', () => ({}), 'ANSWER_MALFORMED'],
  ])('blames guardians that send an evaluation %s', async (_, lie, reason) => {
    if (reason === 'WRONG_SIGNER') await collectEvaluations();
    scene.tell(EVALUATE, lie);
    await expectCulprits(reason);
  });

  it('blames a guardian for a wrong evaluation after it was slow with its ticket', async () => {
    scene.federation.proxyAt(1).delay('/v1/attempts/ticket', 400);
    scene.tell(EVALUATE, evaluationWith({ proof: zeros }));
    await expectCulprits('EVALUATION_INVALID');
  });

  /** Honest evaluations of the attempt, by guardian; each liar shows that of the other. */
  const evaluations = new Map<number, string>();
  const evaluationOf = (index: number): string => evaluations.get(3 - index) ?? '';
  const collectEvaluations = async (): Promise<void> => {
    scene.tell(EVALUATE, (answer: { evaluation: string }, { index }) => {
      evaluations.set(index, answer.evaluation);
      return answer;
    });
    await scene.recoverWithLiarsFirst();
    scene.reset();
    expect([...evaluations.keys()].sort()).toEqual(LIARS);
  };
  const flipped = (text: string): string => {
    const { body } = parseEnvelopeOf(text, 'evaluation');
    return text.replace(`"attempt":${String(body.attempt)}`, `"attempt":${String(body.attempt + 1)}`);
  };

  interface Released {
    readonly release: string;
    readonly sealed: string;
    readonly payload?: Uint8Array;
  }
  /** Seals parts of the liar's choice to the claimant and signs for them. */
  const resealed = async (answer: Released, liar: CorruptGuardian, request: ProxiedRequest, parts: HeldParts) => {
    const raw = await RawClaimant.of(scene.claim.device);
    const { config } = raw.federation;
    const { requestId } = parseEnvelopeOf(answer.release, 'release').body;
    const recipient = (parseBody(request) as { kem: { key: string } }).kem.key;
    const context = { federationId: config.federationId, epoch: config.epoch, guardianKey: liar.key, recipient };
    const sealed = await sealReleasedParts({ ...context, requestId }, parts);
    const release = liar.resign(answer.release, 'release', (body) => ({ ...body, sealedDigest: sealedDigest(sealed) }));
    return { ...answer, release, sealed };
  };
  const ownParts = (index: number) => stealShares(scene.federation.at(index).folder, scene.person.manifestId);
  const released = (change: object) => (answer: Released, liar: CorruptGuardian) => ({
    ...answer,
    release: liar.resign(answer.release, 'release', (body) => ({ ...body, ...change })),
  });

  it.each<[string, Lie, string]>([
    [
      'of another backup',
      (answer, liar, request) => resealed(answer, liar, request, ofAnother.get(liar.index)!),
      'SHARD_DIGEST_MISMATCH',
    ],
    [
      'of the previous version',
      (answer, liar, request) => resealed(answer, liar, request, ofBefore.get(liar.index)!),
      'SHARD_DIGEST_MISMATCH',
    ],
    [
      'with a wrong share of s',
      async (answer, liar, request) =>
        resealed(answer, liar, request, {
          ...(await ownParts(liar.index)),
          releasePart: ofAnother.get(1)!.releasePart,
        }),
      'COMMITMENT_MISMATCH',
    ],
    [
      'with a wrong share of b',
      async (answer, liar, request) =>
        resealed(answer, liar, request, {
          ...(await ownParts(liar.index)),
          blindingPart: ofAnother.get(1)!.blindingPart!,
        }),
      'COMMITMENT_MISMATCH',
    ],
    [
      'whose shard is that of another liar',
      async (answer, liar, request) => resealed(answer, liar, request, { ...(await ownParts(3 - liar.index)) }),
      'SHARD_DIGEST_MISMATCH',
    ],
    [
      'that do not match the signed digest',
      (answer, liar) => released({ sealedDigest: otherId })(answer, liar),
      'RELEASE_INVALID',
    ],
    ['for another request', (answer, liar) => released({ requestId: otherId })(answer, liar), 'RELEASE_INVALID'],
    [
      'with an altered ciphertext',
      (answer: Released) => ({
        ...answer,
        sealed: `${answer.sealed.startsWith('A') ? 'B' : 'A'}${answer.sealed.slice(1)}`,
      }),
      'RELEASE_INVALID',
    ],
  ])('blames guardians that release shares %s', async (_, lie, reason) => {
    scene.tell(RELEASE, lie);
    await expectCulprits(reason);
  });

  it.each<[string, string, Lie]>([
    ['evaluations', EVALUATE, evaluationWith({ epoch: 2 })],
    ['shares', RELEASE, (answer, liar) => released({ epoch: 2 })(answer, liar)],
  ])('blames nobody for %s from another epoch, since an honest guardian may have moved on', async (_, route, lie) => {
    scene.tell(route, lie);
    const { culprits, secrets } = await scene.recoverWithLiarsFirst();
    expect(textOf(secrets)).toBe(scene.person.seed);
    expect(culprits).toEqual([]);
  });

  it('fetches the payload from another guardian when the first ones stall', async () => {
    const GARBAGE_MS = 2500;
    scene.apply(RELEASE, async () => {
      await sleep(GARBAGE_MS);
      return { status: 200, body: Buffer.from('{}') };
    });
    const { secrets } = await scene.recover();
    expect(textOf(secrets)).toBe(scene.person.seed);
    scene.reset();
    expect(textOf((await scene.recoverDespiteSilence(RELEASE)).secrets)).toBe(scene.person.seed);
  });

  it('fetches the payload from another guardian when the first sends a wrong one or none', async () => {
    for (const payload of [new Uint8Array(64), undefined]) {
      scene.tell(RELEASE, (answer: Released) => (answer.payload === undefined ? answer : { ...answer, payload }));
      const { secrets, culprits } = await scene.recoverWithLiarsFirst();
      expect(textOf(secrets)).toBe(scene.person.seed);
      expect(culprits).toContainEqual({ index: 1, reason: expect.stringMatching(/PAYLOAD|DIGEST/) as unknown });
      scene.reset();
    }
  });
});
