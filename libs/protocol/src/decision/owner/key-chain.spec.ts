import { describe, expect, it } from '@jest/globals';
import { Story } from '../story.fixture.js';
import { isTakenByName, keyChainsOf, keyChangesOf, provenChangesOf } from './key-chain.js';

const itemsOf = (story: Story) => [...story.items.values()];

describe("an owner's chain of keys", () => {
  it('has the same id in whichever order a node loads her items', () => {
    const items = itemsOf(new Story().enrol('a').enrol('b').wait(1).recover('a', 'second'));
    expect(keyChainsOf(items.toReversed())[0]!.id).toBe(keyChainsOf(items)[0]!.id);
  });

  it('leads from the key that enrolled an item to the one that took it over, also after a renewal', () => {
    const story = new Story().enrol('a').wait(1).recover('a', 'second').renew('a');
    expect(keyChangesOf(story.item('a'))).toMatchObject([{ from: 'phone', to: 'second' }]);
  });

  it("counts the former key's statement for a later item, on a node that knows only the key in force", () => {
    const story = new Story().enrol('a').wait(1);
    const veto = story.act('a');
    story.wait(1).recover('a', 'second').enrol('b', 'second').item('a').takeOvers = [];
    expect(keyChainsOf(itemsOf(story))[0]!.countsFor(veto, story.item('b'))).toBe(true);
  });
});

describe('a take-over by name', () => {
  /** On day 2, one key takes over her own backup and a planted one. */
  const recovered = () =>
    new Story().enrol('a').enrolByName('p', 'planter').wait(2).recover('a', 'second').recover('p', 'second');

  it('proves no link between keys, unlike one with a sentence', () => {
    expect(provenChangesOf(itemsOf(recovered()))).toMatchObject([{ backupId: 'a', from: 'phone', to: 'second' }]);
  });

  it('gives the former key a say over backups that the new key enrols, but none over those that she had', () => {
    const story = recovered().enrol('b', 'second');
    const chain = keyChainsOf(itemsOf(story))[0]!;
    const earlier = story.wait(-1).act('p', 'planter');
    expect(['a', 'b'].map((id) => chain.countsFor(earlier, story.item(id)))).toEqual([false, true]);
  });

  it.each([
    ['a1', true],
    ['a2', false],
  ])('is one of version %s, if she added a sentence with the second: %s', (manifestId, isByName) => {
    const story = new Story().enrolByName('a');
    story.byName.delete('a');
    const takeOver = { ...story.renew('a').act('a', 'second'), claimId: 'claim', manifestId };
    expect(isTakenByName(story.item('a'), takeOver)).toBe(isByName);
  });
});
