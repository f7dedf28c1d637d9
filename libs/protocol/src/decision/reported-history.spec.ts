import { describe, expect, it } from '@jest/globals';
import { deriveOwners } from './owner/owner-state.js';
import { DAY, START, Story, willFor } from './story.fixture.js';

const VETOED = 'CLAIM_VETOED';
const SILENT = willFor('notary', { silenceSeconds: 100 * 86_400 });

/** Leaves what a newcomer gets: the items that still have a version, each with its reported history. */
function join(story: Story, named = story.claim().record.covers): Story {
  const items = deriveOwners([...story.items.values()], { kind: 'recovery' }, story.now).flatMap(
    (owner) => owner.items,
  );
  for (const [{ backupId, versions }, history] of items.map((item) => [item.record, item.history(named)] as const)) {
    if (versions.length === 0) story.items.delete(backupId);
    else story.item(backupId).history = history;
  }
  story.releases.length = 0;
  return story;
}

describe.each([
  ['a founder', (story: Story) => story],
  ['a newcomer', (story: Story) => join(story)],
  ['a newcomer that copied from newcomers', (story: Story) => join(join(story))],
])('when a recovered backup has been erased, %s', (_, view) => {
  const recovered = () =>
    new Story().enrol('a').enrol('w', 'phone', SILENT).enrol('x', 'stranger', SILENT).wait(1).recover('a', 'second');
  const erased = (story = recovered()) => view(story.wait(9).delete('a').wait(30).erase('a'));

  it('counts the new key’s veto for her will, and not for a namesake', () => {
    const story = erased().enrol('c', 'second');
    expect(story.heirs().veto('c').outlook()).toEqual({ w1: VETOED, c1: VETOED, x1: 100 });
  });

  it('gives the lost key no say over the new key’s items', () => {
    expect(erased().enrol('c', 'second').heirs().veto('w').outlook()).toMatchObject({ w1: VETOED, c1: 70 });
  });

  it('follows several recoveries', () => {
    const story = erased(recovered().wait(1).recover('a', 'third')).enrol('c', 'third');
    expect(story.heirs().veto('c').outlook().w1).toBe(VETOED);
  });

  it('tells the keys of successive recoveries apart', () => {
    const story = erased(recovered().enrol('b', 'second').wait(1).recover('a', 'third')).enrol('c', 'third');
    expect(story.heirs().veto('c').outlook()).toMatchObject({ b1: VETOED, c1: VETOED });
    expect(story.heirs().veto('b').outlook()).toMatchObject({ b1: VETOED, c1: 71 });
  });

  it('counts silence from her deletion, or from a later check-in with the new key', () => {
    expect(erased().heirs().outlook()).toEqual({ w1: 110, x1: 100 });
    expect(erased().enrol('c', 'second').wait(5).checkIn('c').heirs().outlook().w1).toBe(145);
  });

  it('disregards that deletion once its key is overridden', () => {
    const story = erased().undatedOverride('w', 'second', START);
    expect(story.heirs().outlook().w1).toBe(100);
  });
});

describe('an owner’s reported history', () => {
  it('is empty for an only item', () => {
    const story = new Story().enrol('a').recover('a', 'second').delete('a').enrol('x', 'other');
    for (const { history } of join(story).items.values())
      expect(history).toEqual({ keyChanges: [], lastSigns: [], renamed: [] });
  });

  it('has a deletion that other guardians may already have carried out', () => {
    const story = join(new Story().enrol('a').enrol('w').wait(9).delete('a'));
    expect(story.item('w').history?.lastSigns).toEqual([{ backupId: 'a', by: 'phone', at: START + 9 * DAY }]);
  });

  it('has her last statement about an item that a reshare left behind', () => {
    const story = join(new Story().enrol('a').enrol('w', 'phone', SILENT).wait(9).checkIn('a').erase('a'));
    expect(story.heirs().outlook().w1).toBe(109);
  });

  it('lists her other items that have a version under another name', () => {
    const story = new Story().enrol('a').renew('a').enrol('b').renew('b').enrol('w').enrol('x', 'stranger');
    const { items } = join(story, new Set(['a1', 'b1', 'b2', 'w1', 'x1']));
    expect([...items.values()].map(({ history }) => history?.renamed)).toEqual([[], ['a'], ['a'], []]);
  });

  it('has her last statement about a live item, for a guardian that lacks it or has erased it', () => {
    const story = join(new Story().enrol('a').enrol('w', 'phone', SILENT).wait(9).checkIn('a'));
    story.item('a').otherActs = [];
    expect(story.heirs().outlook().w1).toBe(100);
    expect(story.erase('a').heirs().outlook().w1).toBe(109);
    expect(story.undatedOverride('a', 'phone', START).heirs().outlook().w1).toBe(100);
    story.items.delete('a');
    expect(story.heirs().outlook().w1).toBe(109);
  });

  it('gives way to the record of the item, in which the deletion may be void', () => {
    const story = join(new Story().enrol('a').enrol('w', 'phone', SILENT).wait(9).delete('a'));
    expect(story.undatedOverride('a', 'phone', START).heirs().outlook().w1).toBe(100);
  });
});
