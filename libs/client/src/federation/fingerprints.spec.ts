import { describe, expect, it } from '@jest/globals';
import { fingerprintOf } from '@wardkeep/protocol/internal';
import { buildFederation, nextEpoch, type TestFederation } from '@wardkeep/testing';
import { membershipView } from '../device/federation-view.js';
import { findFingerprint } from './fingerprints.js';

const first = buildFederation({ guardians: 3 });
const second = nextEpoch(first);
const third = nextEpoch(second);
const wordsOf = ({ config }: TestFederation) => fingerprintOf(config.id);

describe('when a fingerprint is checked after two reshares', () => {
  it('accepts the fingerprint of every config in the chain, and names its epoch', () => {
    const found = [first, second, third].map((each) => findFingerprint(third.membership, wordsOf(each).join(' ')));
    expect(found.map((each) => each?.epoch)).toEqual([1, 2, 3]);
  });

  it('accepts numbered, upper-case words on separate lines', () => {
    const typed = wordsOf(first).map((word, at) => `${String(at + 1)}. ${word.toUpperCase()},\r\n`);
    expect(findFingerprint(third.membership, typed.join(''))).toEqual({ epoch: 1, words: wordsOf(first) });
  });

  it.each([
    ['a config outside the chain', wordsOf(nextEpoch(first, { seed: 'other' }))],
    ['only eleven words', wordsOf(first).slice(0, 11)],
    ['no words', []],
  ])('rejects %s', (_name, words) => {
    expect(findFingerprint(third.membership, words.join(' '))).toBeNull();
  });

  it('lists earlier fingerprints in the view, newest first', () => {
    const view = membershipView(third.membership, { urls: new Map(), contacts: new Map() });
    expect(view.fingerprint).toEqual(wordsOf(third));
    expect(view.earlierFingerprints).toEqual([
      { epoch: 2, words: wordsOf(second) },
      { epoch: 1, words: wordsOf(first) },
    ]);
  });
});
