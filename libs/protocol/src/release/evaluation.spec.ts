import { describe, expect, it } from '@jest/globals';
import {
  blind,
  encodeBase64url,
  evaluate,
  evaluateWhole,
  commitmentAt,
  randomScalar,
  shareScalar,
} from '@wardkeep/crypto/internal';
import { CLAIM_ID, codeOf, countingRng, OTHER_CLAIM_ID } from '../claims/claims.fixture.js';
import { EPOCHS, FIRST, guardianStatement, restored, SECOND } from '../membership/members.fixture.js';
import { alphaDigestOf, type AttemptFields } from './attempt.js';
import { finishEvaluation, verifyGuardianEvaluation, type ExpectedEvaluation } from './evaluation.js';

const input = new Uint8Array(32).fill(7);
const rng = countingRng();
const key = randomScalar(rng);
const blinded = blind(input, rng);

/** One key shared among the guardians of each epoch, and an attempt on it. */
const settings = EPOCHS.map(({ membership, config, indexes, epoch }) => {
  const sharing = shareScalar(key, config.size.recoverThreshold, indexes, rng);
  const fields = { configId: config.id, manifestId: OTHER_CLAIM_ID, path: 'recovery', attempt: 1, claimId: CLAIM_ID };
  const attempt = { ...fields, alphaDigest: alphaDigestOf(blinded.alpha) } as AttemptFields;
  const textOf = (index: number, change: object = {}, part = sharing.parts.get(index)!): string => {
    const { beta, proof } = evaluate(part, commitmentAt(sharing.commitments, index), blinded.alpha, rng);
    const proven = { beta: encodeBase64url(beta), proof: encodeBase64url(proof) };
    return guardianStatement(config, index, 'evaluation', { ...attempt, ...proven, ...change });
  };
  const { commitments } = sharing;
  const expectedOf = (index: number): ExpectedEvaluation => {
    return { membership, index, attempt, alpha: blinded.alpha, commitments };
  };
  const read = (index: number, text = textOf(index), expected = expectedOf(index)) =>
    verifyGuardianEvaluation(text, expected);
  return { epoch, config, indexes, sharing, textOf, read, expectedOf };
});

describe.each(settings)(
  'when guardians evaluate in epoch $epoch',
  ({ config, indexes, sharing, textOf, read, expectedOf }) => {
    const t = config.size.recoverThreshold;
    const finish = (...some: number[]) => {
      const evaluations = some.map((index) => read(index));
      return finishEvaluation(evaluations, input, blinded.blind, config.size);
    };

    it('combines any t evaluations to the output of the whole OPRF key', () => {
      for (const some of [indexes.slice(0, t), indexes.slice(-t).toReversed(), indexes]) {
        expect(finish(...some).reveal()).toEqual(evaluateWhole(key, input));
      }
    });

    it('throws EVALUATION_INVALID for t − 1 guardians, even with duplicates', async () => {
      const fewer = indexes.slice(0, t - 1);
      expect(await codeOf(() => finish(...fewer))).toBe('EVALUATION_INVALID');
      expect(await codeOf(() => finish(...fewer, ...fewer))).toBe('EVALUATION_INVALID');
    });

    it('throws EVALUATION_INVALID for a wrong share, evaluated point or proof', async () => {
      const wrong = [
        textOf(1, {}, sharing.parts.get(3)),
        textOf(1, { beta: encodeBase64url(blinded.alpha) }),
        textOf(1, { beta: encodeBase64url(new Uint8Array(32).fill(255)) }),
        textOf(1, { beta: encodeBase64url(new Uint8Array(32)) }),
        textOf(1, { proof: encodeBase64url(new Uint8Array(64)) }),
      ];
      for (const text of wrong) expect(await codeOf(() => read(1, text))).toBe('EVALUATION_INVALID');
    });

    it('throws EVALUATION_INVALID for another attempt, and WRONG_SIGNER for another guardian', async () => {
      expect(await codeOf(() => read(1, textOf(1, { attempt: 2 })))).toBe('EVALUATION_INVALID');
      expect(await codeOf(() => read(1, textOf(1, { claimId: OTHER_CLAIM_ID })))).toBe('EVALUATION_INVALID');
      expect(await codeOf(() => read(1, textOf(3)))).toBe('WRONG_SIGNER');
    });

    it('throws GENERATION_SUPERSEDED for an evaluation by a superseded generation', async () => {
      const federation = EPOCHS.find((each) => each.config === config)!;
      const { membership } = restored(federation, 1);
      expect(await codeOf(() => read(1, textOf(1), { ...expectedOf(1), membership }))).toBe('GENERATION_SUPERSEDED');
    });
  },
);

describe('when evaluations span two configs', () => {
  const [old, newer] = settings as [(typeof settings)[0], (typeof settings)[0]];
  const membership = SECOND.membership;

  it("rejects an evaluation from a config other than the attempt's, so shares are never mixed", async () => {
    expect(await codeOf(() => newer.read(1, old.textOf(1)))).toBe('EPOCH_OVER');
    expect(await codeOf(() => old.read(1, newer.textOf(1), { ...old.expectedOf(1), membership }))).toBe('EPOCH_OVER');
    expect(await codeOf(() => old.read(1, newer.textOf(1)))).toBe('WRONG_EPOCH');
    const crossed = newer.textOf(1, { configId: FIRST.config.id });
    expect(await codeOf(() => newer.read(1, crossed))).toBe('WRONG_CONFIG');
  });

  it('still accepts evaluations for an attempt ticketed in the previous epoch', async () => {
    expect(await codeOf(() => old.read(2, old.textOf(2), { ...old.expectedOf(2), membership }))).toBe('none');
  });
});
