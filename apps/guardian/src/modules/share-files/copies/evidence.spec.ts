import { describe, expect, it } from '@jest/globals';
import { COPY_DOUBTS } from '@wardkeep/operator';
import type { Copy } from './copies.repository.js';
import { isForeign, listDoubtsAfter, withReturned } from './evidence.js';

describe('listDoubtsAfter', () => {
  const doubts = COPY_DOUBTS.map((reason) => ({ reason, at: 1 }));

  it.each([
    [false, false, [...COPY_DOUBTS]],
    [true, false, ['locked-out']],
    [false, true, ['sheet-lost', 'wrong-sheet']],
    [true, true, []],
  ])('keeps what a new sheet (%s) or storage (%s) does not answer', (sheet, storage, left) => {
    expect(listDoubtsAfter({ doubts }, { sheet, storage }).map(({ reason }) => reason)).toEqual(left);
  });
});

describe('withReturned', () => {
  const copyAt = (at: number) => ({ name: String(at), at }) as Copy;
  const state = {
    copies: [copyAt(4), copyAt(2)],
    missing: [5, 3, 1].map((at) => ({ copy: copyAt(at), isReported: at > 1 })),
    vanished: { count: 2, at: 9 },
  };

  it('puts each copy in its place by age, and ends the report', () => {
    const copies = [5, 4, 3, 2, 1].map(copyAt);
    expect(withReturned(state, ['1', '3', '5'])).toEqual({ copies, missing: [], vanished: null });
  });

  it('does not take a copy of an acknowledged report out of a later one', () => {
    expect(withReturned(state, ['1', '3']).vanished).toEqual({ count: 1, at: 9 });
  });
});

describe('isForeign', () => {
  it.each([
    ['2027-01-02T18-47-58.keys2.machine1.6360a4cac4b96e7e057c6c13.wkshare', true],
    ['Ortiz-Ben-epoch2-share12of20.wkshare', true],
    ['Ortiz-Ada-epoch2-share1of20 (1).wkshare', false],
    ['guardian.wkshare', false],
  ])('takes %s for another than guardian 1’s: %s', (name, expected) => expect(isForeign(name, 1)).toBe(expected));
});
