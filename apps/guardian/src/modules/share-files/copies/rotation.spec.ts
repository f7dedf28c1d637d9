import { describe, expect, it } from '@jest/globals';
import type { Copy } from './copies.repository.js';
import { encodeCopyName } from './copy-name.js';
import { listSurplus } from './rotation.js';

const DAY = 86_400_000;
const USUAL = { epoch: 2, oldestEpoch: 2, generation: 2, guardianTag: '00000000', sheetTag: '11111111' };

function copyOn(day: number, changes: Partial<Copy & { sheetTag: string }> = {}): Copy {
  const copy = { ...USUAL, at: day * DAY, isComplete: true, bytes: 1, seq: 0, contents: '', mark: null, ...changes };
  return { ...copy, name: encodeCopyName(copy, 'ab') };
}

/** Rotates after each copy, and returns the days of the files that remain. */
function remainingOf(sent: readonly Copy[], uncounted: readonly Copy[] = []): number[] {
  let stored = [...uncounted];
  for (const copy of sent) {
    stored.unshift(copy);
    const state = { copies: stored.filter((each) => sent.includes(each)), files: stored.map(({ name }) => name) };
    const surplus = listSurplus(state, copy.at);
    stored = stored.filter(({ name }) => !surplus.includes(name));
  }
  return stored.map(({ at }) => at / DAY);
}

const daily = (days: number, changes = {}) => Array.from({ length: days }, (_, day) => copyOn(day + 1, changes));

describe('listSurplus', () => {
  it('keeps the last copy of three days and of four weeks', () => {
    expect(remainingOf(daily(74))).toEqual([74, 73, 72, 69, 62, 55]);
  });

  it('keeps earlier days through a burst of copies', () => {
    const burst = Array.from({ length: 31 }, (_, at) => copyOn(74 + (at + 1) / 32));
    expect(remainingOf([...daily(74), ...burst]).map(Math.floor)).toEqual([74, 74, 73, 72, 69, 62, 55]);
  });

  it('keeps the two last sent, wherever the clock jumps', () => {
    expect(remainingOf([...daily(5), copyOn(900)])).toEqual([900, 5]);
    expect(remainingOf([copyOn(900), ...daily(5)]).slice(0, 2)).toEqual([5, 4]);
  });

  it('keeps the last complete copy for as long as later ones lack shares', () => {
    expect(remainingOf([copyOn(0), ...daily(74, { isComplete: false })])).toContain(0);
  });

  it("keeps other epochs' and other machines' files", () => {
    const others = [copyOn(3, { generation: 1 }), copyOn(2, { generation: 3 }), copyOn(1, { epoch: 3 })];
    expect(remainingOf([copyOn(4, { epoch: 1 }), copyOn(900)], others)).toEqual([900, 4, 3, 2, 1]);
  });

  it('drops files for a replaced sheet or with old shares, but only for a complete copy', () => {
    const [replaced, mixed] = [copyOn(1, { sheetTag: '22222222' }), copyOn(2, { oldestEpoch: 1, isComplete: false })];
    expect(remainingOf([mixed, copyOn(3, { isComplete: false })], [replaced])).toEqual([3, 2, 1]);
    expect(remainingOf([mixed, copyOn(3)], [replaced])).toEqual([3]);
  });

  it('drops nothing while no copy counts', () => {
    expect(listSurplus({ copies: [], files: daily(9).map(({ name }) => name) }, 900 * DAY)).toEqual([]);
  });
});
