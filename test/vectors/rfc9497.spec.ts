import { beforeAll, describe, expect, it } from '@jest/globals';
import { ristretto255_oprf } from '@noble/curves/ed25519.js';
import {
  blind,
  combineEvaluations,
  combineParts,
  commitmentAt,
  cryptoReady,
  decodeHex,
  encodeHex,
  evaluate,
  evaluateWhole,
  finalize,
  multiplyBase,
  multiplyPoint,
  parsePoint,
  parseScalar,
  SecretBytes,
  shareScalar,
  systemRng,
  verifyEvaluation,
  type Rng,
} from '@wardkeep/crypto/internal';
import { generateDleqProof, verifyDleqProof } from '../../libs/crypto/src/dleq.js';
import { describeWithFixtures, readFixture } from './outside-fixtures.js';

interface Vector {
  readonly Batch: number;
  readonly Blind: string;
  readonly BlindedElement: string;
  readonly EvaluationElement: string;
  readonly Input: string;
  readonly Output: string;
  readonly Proof: { readonly proof: string; readonly r: string };
}
interface Suite {
  readonly identifier: string;
  readonly mode: number;
  readonly skSm: string;
  readonly pkSm: string;
  readonly vectors: readonly Vector[];
}

/** A source that gives the scalar of a vector, as 64 bytes to be reduced. */
function scalarRng(hex: string): Rng {
  return {
    bytes: (length) => {
      const wide = new Uint8Array(length);
      wide.set(decodeHex(hex));
      return wide;
    },
  };
}

/** One input with the values that RFC 9497 derives from it, in hex. */
interface Run {
  readonly input: Uint8Array;
  readonly blind: SecretBytes;
  readonly alpha: string;
  readonly beta: string;
  readonly output: string;
}

/** The RFC's vectors, and their batches split into single runs. */
function readSuite(): { suite: Suite; single: readonly Run[] } {
  const [suite] = JSON.parse(readFixture('rfc9497-ristretto255-voprf.json').toString()) as [Suite];
  const single = suite.vectors.flatMap((vector) => {
    const field = (name: 'Blind' | 'BlindedElement' | 'EvaluationElement' | 'Input' | 'Output'): string[] =>
      vector[name].split(',');
    return field('Input').map((input, i) => ({
      input: decodeHex(input),
      blind: SecretBytes.from(decodeHex(field('Blind').at(i) ?? '')),
      alpha: field('BlindedElement').at(i) ?? '',
      beta: field('EvaluationElement').at(i) ?? '',
      output: field('Output').at(i) ?? '',
    }));
  });
  expect(single).toHaveLength(4);
  return { suite, single };
}

const SHARINGS: [threshold: number, indexes: number[]][] = [
  [2, [1, 2, 3]],
  [3, [1, 2, 3, 4, 5]],
  [4, [7, 11, 100, 254, 255]],
  [8, Array.from({ length: 15 }, (_, i) => i + 1)],
];

beforeAll(cryptoReady);

describe("RFC 9497 against noble's VOPRF with ristretto255-SHA512", () => {
  const { voprf } = ristretto255_oprf;
  const { secretKey, publicKey } = voprf.generateKeyPair();
  const runs = [0, 1, 32, 300].map((length) => {
    const input = systemRng.bytes(length);
    const { blind: scalar, blinded } = voprf.blind(input);
    const { evaluated, proof } = voprf.blindEvaluate(secretKey, publicKey, blinded);
    const output = encodeHex(voprf.finalize(input, scalar, evaluated, blinded, publicKey, proof));
    const [alpha, beta] = [encodeHex(blinded), encodeHex(evaluated)];
    return { length, input, blind: SecretBytes.from(scalar), alpha, beta, output, proof };
  });
  const point = (hex: string) => parsePoint(decodeHex(hex));

  it.each(runs)("interoperates with noble's server for an input of $length bytes", (run) => {
    const { alpha } = blind(run.input, run.blind);
    expect(encodeHex(alpha)).toBe(run.alpha);
    expect(verifyEvaluation(parsePoint(publicKey), alpha, point(run.beta), run.proof)).toBe(true);
    expect(verifyEvaluation(parsePoint(publicKey), alpha, alpha, run.proof)).toBe(false);
    expect(encodeHex(finalize(run.input, run.blind, point(run.beta)))).toBe(run.output);
  });

  it.each(runs)("interoperates with noble's client for an input of $length bytes", (run) => {
    const [key, alpha] = [parseScalar(secretKey), point(run.alpha)];
    const { beta, proof } = evaluate(key, multiplyBase(key), alpha, systemRng);
    expect(encodeHex(voprf.finalize(run.input, run.blind.reveal(), beta, alpha, publicKey, proof))).toBe(run.output);
    expect(encodeHex(evaluateWhole(key, run.input))).toBe(run.output);
  });

  it('exchanges proofs over a batch with noble', () => {
    const pairs = runs.map(({ alpha, beta }) => ({ alpha: point(alpha), beta: point(beta) }));
    const theirs = voprf.blindEvaluateBatch(
      secretKey,
      publicKey,
      pairs.map(({ alpha }) => alpha),
    );
    expect(verifyDleqProof(parsePoint(publicKey), pairs, theirs.proof)).toBe(true);
    const proof = generateDleqProof(parseScalar(secretKey), parsePoint(publicKey), pairs, systemRng);
    const items = runs.map(({ input, blind: scalar, alpha, beta }) => {
      return { input, blind: scalar.reveal(), blinded: decodeHex(alpha), evaluated: decodeHex(beta) };
    });
    const outputs = voprf.finalizeBatch(items, publicKey, proof);
    expect(outputs.map((output) => encodeHex(output))).toEqual(runs.map(({ output }) => output));
  });

  it.each(SHARINGS)("gives noble's output through %d shares of the key at %j", (threshold, indexes) => {
    expectSameThroughShares(
      { skSm: encodeHex(secretKey), pkSm: encodeHex(publicKey) },
      runs.slice(-1),
      threshold,
      indexes,
    );
  });
});

describeWithFixtures('RFC 9497 A.1.2, VOPRF with ristretto255-SHA512', () => {
  let suite: Suite;
  let single: readonly Run[];
  beforeAll(() => {
    ({ suite, single } = readSuite());
  });

  it('uses vectors of the expected suite, mode and key pair', () => {
    expect([suite.identifier, suite.mode, single.length]).toEqual(['ristretto255-SHA512', 1, 4]);
    expect(encodeHex(multiplyBase(parseScalar(decodeHex(suite.skSm))))).toBe(suite.pkSm);
  });

  it('blinds, evaluates and finalizes every input', () => {
    const key = parseScalar(decodeHex(suite.skSm));
    for (const vector of single) {
      const blinded = blind(vector.input, vector.blind);
      expect(encodeHex(blinded.alpha)).toBe(vector.alpha);
      const { beta, proof } = evaluate(key, multiplyBase(key), blinded.alpha, systemRng);
      expect(encodeHex(beta)).toBe(vector.beta);
      expect(verifyEvaluation(multiplyBase(key), blinded.alpha, beta, proof)).toBe(true);
      expect(encodeHex(finalize(vector.input, vector.blind, beta))).toBe(vector.output);
      expect(encodeHex(evaluateWhole(key, vector.input))).toBe(vector.output);
    }
  });

  it.each([1, 2])('makes and verifies the proofs over batches of %d', (batch) => {
    const vectors = suite.vectors.filter(({ Batch }) => Batch === batch);
    expect(vectors.length).toBeGreaterThan(0);
    vectors.forEach(checkProof);
  });

  function checkProof(vector: Vector): void {
    const key = parseScalar(decodeHex(suite.skSm));
    const publicKey = parsePoint(decodeHex(suite.pkSm));
    const betas = vector.EvaluationElement.split(',');
    const pairs = vector.BlindedElement.split(',').map((alpha, i) => ({
      alpha: parsePoint(decodeHex(alpha)),
      beta: parsePoint(decodeHex(betas.at(i) ?? '')),
    }));
    const proof = generateDleqProof(key, publicKey, pairs, scalarRng(vector.Proof.r));
    expect(encodeHex(proof)).toBe(vector.Proof.proof);
    expect(verifyDleqProof(publicKey, pairs, proof)).toBe(true);
    const [alpha, beta] = [pairs[0]?.alpha, pairs[0]?.beta];
    if (vector.Batch === 1 && alpha !== undefined && beta !== undefined) {
      expect(encodeHex(evaluate(key, publicKey, alpha, scalarRng(vector.Proof.r)).proof)).toBe(vector.Proof.proof);
      expect(verifyEvaluation(publicKey, alpha, beta, proof)).toBe(true);
    }
  }

  it("draws the vector's blind from the injected RNG", () => {
    const [vector] = single;
    if (vector === undefined) throw new Error('no vector');
    const drawn = blind(vector.input, scalarRng(encodeHex(vector.blind.reveal())));
    expect(encodeHex(drawn.alpha)).toBe(vector.alpha);
    expect(drawn.blind.equals(vector.blind)).toBe(true);
  });
});

for (const [threshold, indexes] of SHARINGS) {
  describeWithFixtures(`RFC 9497 through ${threshold} shares of skSm at ${JSON.stringify(indexes)}`, () => {
    it("matches the vectors' evaluation and output for every t consecutive shareholders", () => {
      const { suite, single } = readSuite();
      expectSameThroughShares(suite, single, threshold, indexes);
    });
  });
}

function expectSameThroughShares(
  suite: Pick<Suite, 'skSm' | 'pkSm'>,
  single: readonly Run[],
  threshold: number,
  indexes: readonly number[],
): void {
  const key = parseScalar(decodeHex(suite.skSm));
  const { parts, commitments } = shareScalar(key, threshold, indexes, systemRng);
  expect(encodeHex(multiplyBase(combineParts([...parts].map(([index, part]) => ({ index, part })))))).toBe(suite.pkSm);
  for (const vector of single) {
    const { alpha } = blind(vector.input, vector.blind);
    const answers = [...parts].map(([index, part]) => {
      const partPublic = commitmentAt(commitments, index);
      const { beta, proof } = evaluate(part, partPublic, alpha, systemRng);
      expect(verifyEvaluation(partPublic, alpha, beta, proof)).toBe(true);
      return { index, beta };
    });
    for (let from = 0; from + threshold <= answers.length; from++) {
      const combined = combineEvaluations(answers.slice(from, from + threshold));
      expect(encodeHex(combined)).toBe(vector.beta);
      expect(encodeHex(finalize(vector.input, vector.blind, combined))).toBe(vector.output);
    }
    expect(encodeHex(combineEvaluations(answers.slice(0, threshold - 1)))).not.toBe(vector.beta);
    // Proven with the whole key, an evaluation does not pass for that of one part.
    const whole = multiplyPoint(key, alpha);
    const { proof } = evaluate(key, multiplyBase(key), alpha, systemRng);
    expect(verifyEvaluation(commitmentAt(commitments, indexes[0] ?? 0), alpha, whole, proof)).toBe(false);
  }
}
