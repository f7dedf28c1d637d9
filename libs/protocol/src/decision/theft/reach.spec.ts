import { describe, expect, it } from '@jest/globals';
import { Story, willFor, type Claim } from '../story.fixture.js';
import { adoptableOverrides } from './override-date.js';
import { asSeenBy, isKeyReported, overridesUnderName } from './reach.js';
import { day, divorced, heir, onlyWill, report, robbed, takeOverWill } from './theft.fixture.js';

const itemsOf = (story: Story) => [...story.items.values()];

describe('a report', () => {
  it('disputes the owner’s items that it does not list, but not another owner’s', () => {
    const story = robbed().enrol('b').enrol('c', 'laptop', willFor('cara'));
    report(story, 20, ['b']);
    expect(heir(story, 'thief').outlook()).toMatchObject({ a1: 'CLAIM_VETOED' });
    expect(heir(story).outlook().c1).toBe(90);
  });

  it('still reaches them once the listed item is erased', () => {
    const story = robbed().enrol('b');
    report(story, 20, ['b']);
    expect(heir(story.erase('b'), 'thief').outlook()).toEqual({ a1: 'CLAIM_VETOED' });
  });

  it('does not come from an undated override', () => {
    const story = robbed().enrol('b').undatedOverride('b', 'phone');
    expect([heir(story, 'thief').outlook().a1, isKeyReported(itemsOf(story), 'phone', 'b')]).toEqual([90, false]);
  });

  it('has nodes refuse that key, also for a new item, until it is revoked', () => {
    const claim = report(divorced());
    const refused = () => ['phone', 'laptop'].map((key) => isKeyReported(itemsOf(claim.story), key, 'new'));
    expect(refused()).toEqual([true, false]);
    claim.revoke();
    expect(refused()).toEqual([false, false]);
  });
});

describe('an override is about this name', () => {
  /** Item `a` moves to another name on day 10, or from one. The signatures are of day 20. */
  function isAboutName(other: string, since: number, renewedOn = 10): boolean {
    const story = new Story().enrol('a').wait(Math.min(renewedOn, 20));
    if (renewedOn <= 20) story.renew('a').wait(20 - renewedOn);
    report(story, since);
    if (renewedOn > 20) story.wait(renewedOn - 20).renew('a');
    story.item('a').otherNames = new Set([other]);
    return overridesUnderName(itemsOf(story)).length > 0;
  }

  it('unless its item had left the name by its date', () => {
    expect([9, 10, 11].map((since) => isAboutName('a2', since))).toEqual([true, false, false]);
  });

  it('unless its item came to the name after the signatures', () => {
    expect([10, 20, 21].map((renewedOn) => isAboutName('a1', 5, renewedOn))).toEqual([true, true, false]);
  });

  it('unless its item had the name only in between', () => {
    const story = new Story().enrol('a').wait(1).renew('a').wait(1);
    report(story, -1);
    story.item('a').otherNames = new Set(['a2']);
    expect(overridesUnderName(itemsOf(story))).toEqual([]);
  });

  it('whenever an undated one lists an item that the key had under the name', () => {
    const story = new Story().enrol('a').wait(1).renew('a').wait(1).undatedOverride('a', 'phone');
    story.item('a').otherNames = new Set(['a2']);
    expect(overridesUnderName(itemsOf(story))).toHaveLength(1);
  });

  it('not if a stranger renamed his backup and handed it to her key, whatever is erased', () => {
    const story = new Story().enrol('a', 'stranger').wait(1).renew('a').recover('a', 'phone').wait(1);
    report(story, -1);
    story.item('a').otherNames = new Set(['a2']);
    expect(['a', 'b'].map((id) => isKeyReported(itemsOf(story), 'phone', id))).toEqual([true, false]);
    story.erase('a2').item('a').otherNames = new Set();
    expect(overridesUnderName(itemsOf(story))).toEqual([]);
  });

  it('if the key took over a will under this name, but not if another key did', () => {
    const story = takeOverWill(new Story().enrol('a', 'old', onlyWill('cara')), 'a', 'phone');
    report(story, -1).override('other', day(-1));
    expect(overridesUnderName(itemsOf(story)).map(({ ownerKey }) => ownerKey)).toEqual(['phone']);
  });
});

describe('a thief who recovers her item under his own name', () => {
  /** Day 30. Version `a2` is from day 21, and the key `his` holds the item. */
  function laundered(otherNames = ['a2']): Story {
    const story = divorced().renew('a', willFor('thief')).wait(9).recover('a', 'his', 'his claim');
    story.item('a').otherNames = new Set(otherNames);
    return story;
  }
  const reportedKeys = (story: Story) =>
    story.seenBy('recovery').map(({ reports }) => reports.map((each) => each.ownerKey));

  it('has each key that he installs covered by her report, on that item alone', () => {
    const story = laundered(['a2', 'a3']).renew('a').wait(1).recover('a', 'third').enrol('b');
    const { claimId } = report(story, 20, ['a']);
    expect(reportedKeys(story)).toEqual([['phone', 'his', 'third'], ['phone']]);
    expect(story.seenBy('recovery')[0]!.reports.map(({ isPassedOn }) => isPassedOn)).toEqual([undefined, true, true]);
    const { permissions } = asSeenBy(itemsOf(story), { kind: 'recovery', claimIds: [claimId] })[0]!;
    expect(permissions.map(({ ownerKey }) => ownerKey)).toEqual(['phone']);
  });

  it('differs from her, who opens a version under her own name or from before the date', () => {
    expect(reportedKeys(report(laundered([])).story)).toEqual([['phone']]);
    expect(reportedKeys(report(laundered(), 25).story)).toEqual([['phone']]);
  });

  it('differs from her, who has changed her name since she reported and recovered', () => {
    const story = divorced().renew('a');
    const { claimId } = report(story, 5);
    story.wait(9).recover('a', 'new', claimId).renew('a').item('a').otherNames = new Set(['a1', 'a2']);
    expect(reportedKeys(story)).toEqual([['phone']]);
  });

  it('gives heirs no date with a report of his own', () => {
    const story = divorced().renew('a', willFor('thief')).enrol('b');
    const [his, hers] = [report(story, 5), report(story)];
    story.wait(9).recover('a', 'his', his.claimId).item('a').otherNames = new Set(['a2']);
    story.recover('b', 'new', hers.claimId);
    for (const { reports } of story.seenBy('inheritance'))
      expect([...new Set(adoptableOverrides(reports).map(({ since }) => since))]).toEqual([day(20)]);
  });
});

describe('a permission', () => {
  /** Day 150. Her date is too early, and Cara's claim has adopted it. */
  function adopted(): Claim {
    const claim = heir(report(divorced(), 5).story.wait(39)).override('phone', day(5));
    return claim.story.wait(90) && claim;
  }

  it('voids nothing for another claim of the same kind', () => {
    expect(heir(adopted().story, 'ben').outlook()).toEqual({ a1: 'CLAIM_VETOED' });
  });

  it('serves the same heir’s continuations, unless it was rejected', () => {
    const isStopped = (claim: Claim) => claim.version('a1').vetoedBy.length > 0;
    const first = adopted();
    const second = heir(first.story, 'cara', first);
    expect([second, heir(first.story, 'cara', second)].map(isStopped)).toEqual([false, false]);
    const { heirs } = second.record;
    second.changes = { heirs: { ...heirs!, continues: { ...heirs!.continues!, isSamePerson: false } } };
    expect(isStopped(second)).toBe(true);
    expect(isStopped(heir(first.story, 'cara', first.reject(1, 2, 3)))).toBe(true);
  });

  it('is seen by her device once its claim has taken the item over, but by no later claim', () => {
    const story = divorced().renew('a', willFor('thief'));
    const { claimId } = report(story);
    const counts = () =>
      [story.seenBy('recovery'), story.seenBy('inheritance')].map(([item]) => item!.permissions.length);
    expect(counts()).toEqual([0, 0]);
    story
      .wait(7)
      .item('a')
      .takeOvers.push({ claimId, manifestId: 'a1', ...story.act('a', 'new') });
    expect(counts()).toEqual([1, 0]);
    expect(story.claim().approve().outlook().a2).toBe('CLAIM_VETOED');
    expect(asSeenBy(itemsOf(story), { kind: 'recovery', claimIds: [] })[0]!.permissions).toEqual([]);
  });
});
