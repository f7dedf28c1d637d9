import { beforeAll, describe, expect, it } from '@jest/globals';
import * as crypto from './index.js';

const { scalarFromNumber: scalar, systemRng } = crypto;
beforeAll(crypto.cryptoReady);

describe('deprecated exports of the crypto package', () => {
  it('computes with scalars and points', () => {
    const six = crypto.multiplyScalars(scalar(2), crypto.subtractScalars(scalar(5), scalar(2)));
    expect(crypto.multiplyScalars(six, crypto.invertScalar(scalar(2)))).toEqual(scalar(3));
    expect(crypto.scalarFromWide(Uint8Array.of(6, ...new Uint8Array(63)))).toEqual(six);
    expect(crypto.addPoints(crypto.multiplyBase(scalar(2)), crypto.multiplyBase(scalar(4)))).toEqual(
      crypto.multiplyBase(six),
    );
    expect(crypto.unitBlind().reveal()).toEqual(scalar(1));
  });

  it('interpolates with lagrangeAtZero, also after wiping earlier coefficients', () => {
    const secret = crypto.randomScalar(systemRng);
    const { parts } = crypto.shareScalar(secret, 3, [2, 5, 9], systemRng);
    for (const weight of crypto.lagrangeAtZero([2, 5, 9]).values()) weight.fill(0);
    const terms = [...crypto.lagrangeAtZero([2, 5, 9])].map(([index, weight]) =>
      crypto.multiplyScalars(weight, parts.get(index)!),
    );
    expect(terms.reduce(crypto.addScalars)).toEqual(secret);
  });

  it('checks BIP 39 phrases', () => {
    const phrase = ' Legal winner thank year wave sausage worth useful legal winner thank  yellow\n';
    expect([phrase, phrase.replace('yellow', 'year'), ''].map(crypto.isBip39Mnemonic)).toEqual([true, false, false]);
    expect([phrase, 'legal winn thank yeer', ''].map(crypto.unknownBip39Words)).toEqual([[], [1, 3], []]);
  });

  it('reads checkpoints and constants', () => {
    const checkpoint = { origin: 'example.org/log', size: 2, root: crypto.sha256() };
    const text = crypto.encodeCheckpoint(checkpoint);
    const line = crypto.signatureLine(text, 'log', crypto.generateSigningKeyPair(systemRng));
    expect(text).toMatch(/^example\.org\/log\n2\n/);
    expect(crypto.parseSignedCheckpoint(`${text}\n${line}`).signatures).toHaveLength(1);
    expect([crypto.hpkeOverhead, crypto.cryptoErrorCodes.includes('PARAMETER_INVALID')]).toEqual([48, true]);
  });
});

describe('Merkle consistency proofs', () => {
  const leaves = Array.from({ length: 17 }, (_, at) => crypto.leafHash(Uint8Array.of(at)));
  const root = (from: number, to: number) => crypto.merkleRoot(leaves.slice(from, to));

  it('match the examples of RFC 6962 §2.1.3', () => {
    const seven = leaves.slice(0, 7);
    expect(crypto.consistencyProof(seven, 3)).toEqual([leaves[2], leaves[3], root(0, 2), root(4, 7)]);
    expect(crypto.consistencyProof(seven, 4)).toEqual([root(4, 7)]);
    expect(crypto.consistencyProof(seven, 6)).toEqual([crypto.nodeHash(leaves[4]!, leaves[5]!), leaves[6], root(0, 4)]);
    expect(() => crypto.consistencyProof(seven, 8)).toThrow(expect.objectContaining({ code: 'PARAMETER_INVALID' }));
  });

  it('verify for every pair of tree sizes, and fail for an altered proof or root', () => {
    const other = crypto.sha256(Uint8Array.of(9));
    for (let size = 1; size <= leaves.length; size++) {
      for (let old = 1; old <= size; old++) {
        const proof = crypto.consistencyProof(leaves.slice(0, size), old);
        const holds = (path: readonly Uint8Array[], before = root(0, old), after = root(0, size)) =>
          crypto.verifyConsistency(old, size, path, before, after);
        expect(holds(proof)).toBe(true);
        const altered = [
          [...proof, other],
          ...proof.flatMap((_, at) => [proof.with(at, other), proof.toSpliced(at, 1)]),
        ];
        expect([
          ...altered.map((path) => holds(path)),
          holds(proof, other),
          holds(proof, undefined, other),
        ]).not.toContain(true);
      }
    }
    expect(crypto.verifyConsistency(0, 3, [], root(0, 0), root(0, 3))).toBe(true);
    expect(crypto.verifyConsistency(3, 2, [], root(0, 3), root(0, 2))).toBe(false);
  });
});
