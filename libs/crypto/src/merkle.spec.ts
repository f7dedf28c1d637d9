import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { utf8 } from './bytes.js';
import { inclusionProof, leafHash, MerkleFrontier, merkleRoot, MerkleTree, verifyInclusion } from './merkle.js';
import { coded } from './testing/coded.js';

const entries = Array.from({ length: 40 }, (_, i) => utf8(`entry ${String(i)}`));
const leaves = entries.map((entry) => leafHash(entry));
const rootOf = (size: number): Uint8Array => merkleRoot(leaves.slice(0, size));

describe('a Merkle inclusion proof', () => {
  it('verifies for every leaf of every tree, and fails for a wrong index or proof length', () => {
    for (let size = 1; size <= leaves.length; size++) {
      const tree = leaves.slice(0, size);
      const root = rootOf(size);
      for (let index = 0; index < size; index++) {
        const proof = inclusionProof(tree, index);
        const leaf = leaves[index] as Uint8Array;
        expect(verifyInclusion(leaf, index, size, proof, root)).toBe(true);
        expect(verifyInclusion(leaf, index + 1, size, proof, root)).toBe(false);
        expect(verifyInclusion(leaf, index, size, [...proof, leaf], root)).toBe(false);
        if (proof.length > 0) expect(verifyInclusion(leaf, index, size, proof.slice(1), root)).toBe(false);
      }
    }
  });

  it('is the same from MerkleTree as from inclusionProof', () => {
    for (let size = 0; size <= leaves.length; size++) {
      const some = leaves.slice(0, size);
      const tree = new MerkleTree(some);
      expect(tree.root).toEqual(merkleRoot(some));
      expect(some.map((_, index) => tree.proofOf(index))).toEqual(some.map((_, index) => inclusionProof(some, index)));
    }
  });

  it('fails for a wrong leaf, a wrong root and malformed arguments', () => {
    const proof = inclusionProof(leaves.slice(0, 7), 3);
    const [leaf, root] = [leaves[3] as Uint8Array, rootOf(7)];
    expect(verifyInclusion(leaves[4] as Uint8Array, 3, 7, proof, root)).toBe(false);
    expect(verifyInclusion(leaf, 3, 7, proof, rootOf(8))).toBe(false);
    expect(verifyInclusion(leaf, 3, 7, [utf8('short')], root)).toBe(false);
    for (const index of [-1, 0.5, NaN, 7]) expect(verifyInclusion(leaf, index, 7, proof, root)).toBe(false);
    for (const size of [-1, 3.5, NaN, 0]) expect(verifyInclusion(leaf, 3, size, proof, root)).toBe(false);
  });

  it('throws PARAMETER_INVALID for an index outside the tree', () => {
    for (const index of [-1, 2, 0.5]) {
      expect(() => inclusionProof(leaves.slice(0, 2), index)).toThrow(coded('PARAMETER_INVALID'));
    }
  });
});

describe('MerkleFrontier', () => {
  it("matches the full tree's root at every size, also after encoding and decoding", () => {
    let frontier = MerkleFrontier.empty();
    expect(frontier.root()).toEqual(rootOf(0));
    entries.forEach((entry, i) => {
      expect(frontier.append(entry)).toEqual(leaves[i]);
      frontier = MerkleFrontier.decode(frontier.encode());
      expect(frontier.size).toBe(i + 1);
      expect(frontier.root()).toEqual(rootOf(i + 1));
    });
  });

  it('throws BYTES_MALFORMED when the encoded length does not match the size', async () => {
    const frontier = MerkleFrontier.empty();
    for (const entry of entries.slice(0, 5)) frontier.append(entry);
    const encoded = frontier.encode();
    await fc.assert(
      fc.property(fc.nat({ max: encoded.length - 1 }), (length) => {
        expect(() => MerkleFrontier.decode(encoded.subarray(0, length))).toThrow(coded('BYTES_MALFORMED'));
      }),
    );
    expect(() => MerkleFrontier.decode(new Uint8Array(8).fill(255))).toThrow(coded('BYTES_MALFORMED'));
  });
});
