import { describe, expect, it } from '@jest/globals';
import { deriveClaim } from '../derive-claim.js';
import { newestPolicyOf, policiesInEffect } from '../owner/standing-policies.js';
import { DAY, Story, willFor, type Unsigned } from '../story.fixture.js';
import { findDisputeEnd } from './dispute.js';
import { extendedUntil, standingOverrides } from './overrides.js';
import { day, divorced, heir, report, robbed } from './theft.fixture.js';

const seen = (story: Story) => story.seenBy('inheritance')[0]!;

describe('the end of a dispute', () => {
  it('is her first renewal after the last covered version', () => {
    const story = divorced().renew('a').wait(1).renew('a');
    report(story);
    expect(findDisputeEnd(seen(story))).toBeNull();
    story.wait(8).recover('a', 'new').choose('a', willFor('cara'));
    expect(findDisputeEnd(seen(story))).toBe(day(30));
    story.wait(5).renew('a').wait(5).renew('a');
    expect(findDisputeEnd(seen(story))).toBe(day(35));
  });

  it('is no renewal of an item that was never disputed', () => {
    const story = report(divorced()).story.wait(9).recover('a', 'new').renew('a');
    expect(findDisputeEnd(seen(story))).toBeNull();
  });
});

describe('a copy of the thief’s conditions', () => {
  const stopsWithPermission = (story: Story) => {
    const claim = heir(story).override('phone', day(20));
    story.wait(90);
    return claim.version('a1').vetoedBy;
  };

  it('stops nobody once she has replaced it', () => {
    const story = robbed().recover('a', 'new').change('a', willFor('thief')).wait(1).change('a', willFor('dora'));
    expect(stopsWithPermission(report(story.wait(35)).story)).toEqual([]);
  });

  it('is not named while another reported key still stops the claim', () => {
    const story = robbed().recover('a', 'second').change('a', willFor('thief'));
    story.wait(1).recover('a', 'new').change('a', willFor('thief')).wait(35);
    report(story).override('second', day(20));
    expect(stopsWithPermission(story)).toEqual(['second']);
  });

  it('is not a policy without named heirs that equals her own', () => {
    const story = divorced(() => ({ recovery: {} })).change('a', { recovery: { approvals: 4 } });
    story.wait(39).recover('a', 'new').change('a', { recovery: {} }).wait(35);
    expect(stopsWithPermission(report(story).story)).toEqual([]);
  });
});

describe('a permission', () => {
  it('keeps an heirs’ claim for 90 days beyond its delay, unless it has no date', () => {
    const claim = heir(report(robbed()).story);
    expect(claim.version('a1').state).not.toHaveProperty('extendedUntil');
    expect(claim.override('phone', day(20)).version('a1').state.extendedUntil).toBe(day(240));
    expect(extendedUntil(seen(robbed().undatedOverride('a', 'phone', day(20))))).toBeNull();
  });

  it('makes its claim derive the owners itself, even if it lists one item of several', () => {
    const story = robbed().enrol('b');
    const [without, other, own] = [story.claim().approve(), report(story, 20, ['a']), report(story, 20, ['a'])];
    const viewpoint = { membership: story.membership, self: 1 as Unsigned, now: story.now };
    const shared = { items: [...story.items.values()], owners: [] };
    const counts = [without, other, own].map(({ record }) => deriveClaim(record, shared, viewpoint).versions.length);
    expect(counts).toEqual([0, 2, 2]);
  });
});

it('lists a revoked report among an item’s reports, but not as standing', () => {
  const claim = report(robbed());
  const story = claim.story.wait(1);
  claim.revoke();
  expect([seen(story).reports.length, standingOverrides(seen(story))]).toEqual([1, []]);
});

it('orders the policies in effect by number, however they arrived', () => {
  const item = robbed().item('a');
  item.policies.reverse();
  expect(policiesInEffect(item).map(({ body }) => body.number)).toEqual([1, 2, 3]);
});

it('numbers her next policy after that of a dropped renewal, but not of one that was only staged', () => {
  const story = new Story().enrol('a').renew('a').stage('a', willFor());
  const item = story.item('a');
  const newest = () => newestPolicyOf(item, item.versions[0], { id: 'unknown', number: 0 } as Unsigned).number;
  expect(newest()).toBe(1);
  item.dropped = new Map([['a2', story.now + DAY]]);
  expect(newest()).toBe(2);
});

it('calls neither of two ordinary versions hidden or older', () => {
  const claim = new Story().enrol('a').wait(1).renew('a').claim().approve();
  for (const id of ['a1', 'a2'])
    expect(claim.version(id)).toMatchObject({ isHidden: false, isOlder: false, closedPaths: [] });
});

describe('a former key’s deletion', () => {
  const deletedAt = (story: Story) => story.claim().approve().version('a1').deletedAt;

  it('outlasts the take-over of a later version, whatever was taken over before it', () => {
    const story = new Story().enrol('a').wait(1).recover('a', 'second').wait(1).delete('a').wait(1).renew('a');
    expect(deletedAt(story.wait(1).recover('a', 'third'))).toBe(day(2));
  });

  it('does not count if this node lacks the take-over that replaced its key', () => {
    const story = new Story().enrol('a').wait(1).delete('a');
    story.item('a').ownerKey = 'new';
    expect(deletedAt(story)).toBeNull();
  });
});
