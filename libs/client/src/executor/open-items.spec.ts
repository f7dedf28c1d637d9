import { describe, expect, it } from '@jest/globals';
import type { StatementId } from '@wardkeep/protocol/internal';
import type { RecalledGuess } from '../claimant/recall-guess.js';
import { WrongMemorableError } from '../core/index.js';
import { openItems, type InheritedItem } from './open-items.js';

const item = (name: string, guessesLeft = 10, unlock: InheritedItem['unlock'] = 'phrase'): InheritedItem => ({
  manifestId: name as StatementId,
  unlock,
  guessesLeft,
});
const OFFLINE = new Error('offline');

/** @param fits - names of the items that the phrase opens */
async function run(items: InheritedItem[], fits: string, before: Record<string, RecalledGuess['status']> = {}) {
  const tried: string[] = [];
  const result = await openItems({
    items,
    known: Object.entries(before).map(([manifestId, status]) => ({ manifestId, status })),
    async open({ manifestId, unlock, guessesLeft }) {
      tried.push(manifestId);
      if (manifestId === 'offline') throw OFFLINE;
      if (unlock !== 'quorum' && unlock !== 'name' && !fits.includes(manifestId))
        throw new WrongMemorableError(guessesLeft - 1);
    },
  });
  return { ...result, tried };
}

it('opens an item that is locked by a name although the phrase has failed, and reports its doubt', async () => {
  const items = [item('a'), { ...item('named', 1, 'name'), doubt: 'contact-only' as const }, item('b')];
  const expected = { opened: ['named'], doubted: ['named'], wrong: ['a'], untried: ['b'] };
  expect(await run(items, '', { a: 'wrong' })).toMatchObject(expected);
});

describe('when one phrase is typed for several items', () => {
  const three = [item('a'), item('b'), item('c')];

  it('opens every item that it matches', async () => {
    expect(await run(three, 'abc')).toMatchObject({ opened: ['a', 'b', 'c'], wrong: [], counted: null, untried: [] });
  });

  it('spends one guess on a wrong phrase, not one for each item', async () => {
    expect(await run(three, '')).toMatchObject({
      tried: ['a'],
      counted: { manifestId: 'a', guessesLeft: 9 },
      untried: ['b', 'c'],
    });
  });

  it('stops at the first item that has another phrase', async () => {
    expect(await run(three, 'ac')).toMatchObject({ opened: ['a'], wrong: ['b'], untried: ['c'] });
  });

  it('spends nothing on a phrase that failed before, until the caller leaves that item out', async () => {
    expect(await run(three, 'bc', { a: 'wrong' })).toMatchObject({ tried: [], counted: null, untried: ['b', 'c'] });
    expect(await run(three.slice(1), 'bc', { a: 'wrong' })).toMatchObject({ opened: ['b', 'c'] });
  });

  it('skips an item that is known to have another phrase, and goes on', async () => {
    expect(await run(three, 'bc', { a: 'other' })).toMatchObject({ tried: ['b', 'c'], wrong: ['a'], counted: null });
  });

  it('opens items that cost no guess, even if the phrase is wrong for another', async () => {
    const items = [item('a'), item('b', 0), item('c', 0, 'quorum')];
    expect(await run(items, 'b', { a: 'wrong', b: 'right' })).toMatchObject({ opened: ['b', 'c'] });
  });

  it('finishes an interrupted guess before it starts another', async () => {
    expect(await run(three, '', { c: 'ticketing' })).toMatchObject({ tried: ['c'], untried: ['a', 'b'] });
  });

  it('starts with the item that has most guesses left, and leaves a locked one alone', async () => {
    const items = [item('a', 3), item('b', 0), item('c', 8)];
    expect(await run(items, '')).toMatchObject({ tried: ['c'], untried: ['a'] });
  });

  it("does not risk an item's last guess on a phrase that opened another item", async () => {
    expect(await run([item('a'), item('b', 1)], 'ab')).toMatchObject({ opened: ['a'], untried: ['b'] });
    expect(await run([item('q', 0, 'quorum'), item('b', 1)], 'b')).toMatchObject({ opened: ['q', 'b'] });
  });

  it('keeps what it opened when an item fails, and risks no further guess', async () => {
    expect(await run([item('a'), item('offline'), item('c')], 'ac')).toMatchObject({
      opened: ['a'],
      failed: [{ manifestId: 'offline', error: OFFLINE }],
      untried: ['c'],
    });
  });

  it('goes on after the failure of an item that risked no guess', async () => {
    expect(await run([item('offline', 0, 'quorum'), item('a')], 'a')).toMatchObject({ opened: ['a'] });
  });
});
