import { describe, expect, it } from '@jest/globals';
import { isDeepStrictEqual } from 'node:util';
import { BEGINNINGS, checkAll, historiesOf, type History } from './histories.fixture.js';
import { willFor } from './story.fixture.js';

describe.each(BEGINNINGS)('every short history of a %s claim after %j', (kind, beginning) => {
  const failuresOf = (depth: number, check?: (history: History) => string[]) => {
    const { count, failures } = checkAll(historiesOf(kind, beginning, depth), check);
    return failures.length > 0 || count > 8 ** depth ? failures : [`only ${count} histories`];
  };
  /** Compares each version's outlook before and after a change. */
  const compare = (
    change: (history: History) => unknown,
    isKept: (before: number | string, after: number | string) => boolean,
  ) =>
    failuresOf(2, (history) => {
      const before = history.claim.outlook();
      change(history);
      const after = history.claim.outlook();
      return Object.keys(before).filter((name) => !isKept(before[name]!, after[name]!));
    });

  it('keeps promises 1 to 5', () => {
    expect(failuresOf(3)).toEqual([]);
  });

  it('does not depend on the order of statements, given their times', () => {
    const reverse = ({ story, claim }: History) => {
      const items = [...story.items].reverse();
      story.items.clear();
      for (const [id, item] of items) story.items.set(id, item);
      for (const holder of [story, claim, ...story.items.values()])
        for (const list of Object.values(holder)) if (Array.isArray(list)) list.reverse();
    };
    expect(compare(reverse, isDeepStrictEqual)).toEqual([]);
  });

  it.each<[string, (history: History) => unknown]>([
    ['a veto', ({ claim }) => claim.veto('a')],
    ['a rejection', ({ claim }) => claim.reject(2)],
    ['a check-in', ({ story }) => story.checkIn('a')],
    ['a deletion', ({ story }) => story.delete('a')],
    ['a hold', ({ story, claim }) => claim.holds.push({ hold: { by: story.by(2) }, knownAt: story.now })],
    ['a bounce', ({ story }) => story.bouncedAt.set('a', story.now)],
    ['a new policy', ({ story }) => story.change('a', willFor('notary', { approvals: 4 }))],
  ])('releases nothing earlier after %s', (_, restrict) => {
    expect(compare(restrict, (before, after) => typeof after === 'string' || after >= Number(before))).toEqual([]);
  });

  it('is unchanged by a vote beyond the quorum', () => {
    const vote = ({ story, claim, approvedAt }: History) =>
      approvedAt === null || claim.approve([story.membership.current.guardians.at(-1)!.index]);
    expect(compare(vote, isDeepStrictEqual)).toEqual([]);
  });

  it('is unchanged by a stranger who plants, vetoes, renews and recovers a backup', () => {
    const plant = ({ story, claim }: History) => {
      story.enrol('z', 'stranger').recover('z', 'accomplice').renew('z');
      claim.veto('z');
    };
    expect(compare(plant, isDeepStrictEqual)).toEqual([]);
  });
});
