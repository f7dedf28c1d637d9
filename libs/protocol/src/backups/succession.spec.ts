import { describe, expect, it } from '@jest/globals';
import { FederationSize, parseGuardianIndex } from '../membership/federation-size.js';
import {
  droppedVersions,
  type Holdings,
  isCommittedNowhere,
  isSuccessorHeld,
  wasDroppedUncommitted,
} from './succession.js';

const size = FederationSize.of(5, 3, 4);
/** Each argument is one guardian's response, and each letter a version that it holds intact. */
const holdings = (...held: readonly string[]): Holdings =>
  new Map(held.map((ids, at) => [parseGuardianIndex(at + 1), { committed: ids.split(''), intact: ids.split('') }]));

describe('isCommittedNowhere', () => {
  it('needs every guardian to deny the commit', () => {
    expect(isCommittedNowhere('a', holdings('', '', '', '', 'b'), size)).toBe(true);
    expect(isCommittedNowhere('a', holdings('', '', '', '', 'a'), size)).toBe(false);
    expect(isCommittedNowhere('a', holdings('', '', '', ''), size)).toBe(false);
  });
});

describe('isSuccessorHeld', () => {
  it('needs t distinct holders of one successor', () => {
    expect(isSuccessorHeld('b', holdings('b', 'b', 'ab'), size)).toBe(true);
    expect(isSuccessorHeld('a', holdings('aa', 'a', 'bc', 'bc', 'c'), size)).toBe(false);
  });
});

describe('wasDroppedUncommitted', () => {
  it.each([
    ['expired before the commit came', 'uncommitted', false, false, true],
    ['missed a reshare because the commit came late', null, false, true, true],
    ['was committed in time, and left behind', null, false, false, false],
    ['was reshared, although the commit came late here', null, true, true, false],
    ['was committed, and then deleted', 'committed', false, true, false],
  ] as const)('judges a version that %s', (_, erased, wasReshared, isCommitLate, expected) => {
    expect(wasDroppedUncommitted({ erased, wasReshared, isCommitLate })).toBe(expected);
  });
});

describe('droppedVersions', () => {
  const membership = { chain: ['old', 'new', 'newest'].map((id) => ({ config: { id, size } })) } as never;
  const drops = (manifestId: string, configId: string, ...indexes: number[]) =>
    indexes.map((index) => ({ body: { manifestId }, by: { configId, index } }) as never);

  it('counts q distinct guardians for one version in one config', () => {
    const tooFew = [...drops('a', 'old', 1, 2, 3, 3), ...drops('a', 'new', 4), ...drops('b', 'old', 4)];
    expect(droppedVersions(tooFew, membership)).toEqual([]);
    expect(droppedVersions([...tooFew, ...drops('a', 'old', 5)], membership)).toEqual(['a']);
  });
});
