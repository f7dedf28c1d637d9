import { describe, expect, it } from '@jest/globals';
import type { CopiesResponse } from '@wardkeep/operator';
import { copyStateOf, isSetUp } from './copy-state.js';

const sheet = { setAt: 1, drilledAt: 1, mustBeReplaced: false };
const copy = { name: 'a.wkshare', at: 2, seenAt: 2, bytes: 9, isOutdated: false };
const working = {
  sheet,
  storage: { kind: 'node-file', path: '/mnt' },
  copies: [copy],
  isCopying: false,
  problem: null,
  doubts: [],
};

describe('the state of copies', () => {
  it.each([
    ['working', 'a copy was read back', {}, true],
    ['off', 'only node.json names a storage', { sheet: null, copies: [] }, false],
    ['noStorage', 'the node was restored', { storage: null, copies: [] }, false],
    [
      'stolen',
      'a restored node needs a new sheet',
      { sheet: { ...sheet, mustBeReplaced: true }, storage: null },
      false,
    ],
    ['sending', 'the first copy is under way', { isCopying: true, copies: [] }, true],
    ['none', 'the storage has lost every copy', { copies: [] }, true],
    ['failing', 'an earlier copy exists', { problem: { code: 'STORAGE_FULL', at: 3 } }, true],
    [
      'doubted',
      'a drill failed, even while a new copy is sent',
      { doubts: [{ reason: 'unopened', at: 3 }], isCopying: true },
      true,
    ],
    ['unplaced', 'a new local folder may be anywhere', { building: 'unanswered' }, true],
    ['nearby', 'the folder is in the node’s building', { building: 'same' }, true],
    ['working', 'the folder was in use before nodes asked', { building: 'assumed' }, true],
    ['outdated', 'a reshare followed the copy', { copies: [{ ...copy, isOutdated: true }] }, true],
  ])('is %s when %s', (state, _, change, isOn) => {
    const status = { ...working, ...change } as unknown as CopiesResponse;
    expect([copyStateOf(status), isSetUp(status)]).toEqual([state, isOn]);
  });
});
