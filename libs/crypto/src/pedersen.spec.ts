import { describe, expect, it } from '@jest/globals';
import { utf8 } from './bytes.js';
import { combineParts, commitScalar, shareScalar, verifyPart } from './feldman.js';
import { multiplyBase, multiplyScalars, parseScalar, randomScalar, subtractScalars } from './group.js';
import { cryptoReady } from './ready.js';
import { systemRng as rng } from './rng.js';
import { proveScalar, verifyScalarProof } from './schnorr.js';

await cryptoReady();
const [secret, blinding] = [randomScalar(rng), randomScalar(rng)];
const commitment = commitScalar(secret, blinding);

describe('a Pedersen sharing', () => {
  const { parts, blindingParts, commitments } = shareScalar(secret, 3, [1, 2, 7, 255], rng, { secret: blinding, rng });

  it.each([1, 7, 255])('verifies part %i only with its own blinding', (index) => {
    const blindings = [blindingParts!.get(index), blindingParts!.get(2), undefined];
    expect(blindings.map((each) => verifyPart(parts.get(index)!, index, commitments, each))).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('needs the threshold for both scalars', () => {
    const combine = (indexes: number[]) =>
      [parts, blindingParts!].map((from) => combineParts(indexes.map((index) => ({ index, part: from.get(index)! }))));
    expect(combine([2, 7, 255])).toEqual([secret, blinding]);
    for (const wrong of combine([2, 7])) expect([secret, blinding]).not.toContainEqual(wrong);
  });

  it('publishes the blinded secret, and not its public key', () => {
    expect(commitments[0]).toEqual(commitment);
    expect(commitments).not.toContainEqual(multiplyBase(secret));
  });
});

describe('an Okamoto proof', () => {
  const context = utf8('nonce');
  const proof = proveScalar(secret, commitment, context, rng, blinding);

  it('verifies only in its context, and as its own kind', () => {
    expect(verifyScalarProof(commitment, context, proof, true)).toBe(true);
    expect(verifyScalarProof(commitment, utf8('other'), proof, true)).toBe(false);
    expect(verifyScalarProof(commitment, context, proof)).toBe(false);
    const bare = multiplyBase(secret);
    expect(verifyScalarProof(bare, context, proveScalar(secret, bare, context, rng), true)).toBe(false);
  });

  it('needs both scalars', () => {
    for (const known of [secret, blinding])
      expect(verifyScalarProof(commitment, context, proveScalar(known, commitment, context, rng, known), true)).toBe(
        false,
      );
  });

  it('has two nonces, since one would reveal the difference of the scalars', () => {
    const [c, first, second] = [0, 32, 64].map((at) => parseScalar(proof.subarray(at, at + 32)));
    expect(subtractScalars(first!, second!)).not.toEqual(multiplyScalars(c!, subtractScalars(secret, blinding)));
  });
});
