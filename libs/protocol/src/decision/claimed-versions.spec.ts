import { describe, expect, it } from '@jest/globals';
import { isItemReleased, openingsOf } from './owner/fresh-start.js';
import { deriveOwners } from './owner/owner-state.js';
import { DAY, START, Story, willFor } from './story.fixture.js';

describe('the versions under a claim', () => {
  it("leave out the owner's versions under another name", () => {
    const claim = new Story().enrol('a').enrol('b').claim().approve();
    claim.changes = { covers: new Set(['b1']) };
    expect(claim.outlook()).toEqual({ b1: 1 });
  });

  it('show when their item was enrolled, even if this node lacks the commits', () => {
    const story = new Story().enrol('a').wait(5).renew('a');
    const dates = { enrolledAt: START, firstEnrolledAt: START };
    expect(story.claim().version('a2')).toMatchObject(dates);
    story.item('a').commits = [];
    expect(story.claim().version('a2')).toMatchObject(dates);
  });

  it('show a veto to heirs who have no certificate yet', () => {
    const claim = new Story().enrol('a').claim('inheritance').approve().veto('a');
    expect(claim.version('a1').state.heirs?.refusal?.code).toBe('CLAIM_VETOED');
  });

  it('have no start of the wait for heirs until a guardian has dated their certificate', () => {
    const story = new Story().enrol('a');
    const first = story.heirs();
    const second = story.wait(5).heirs(first);
    second.certified.length = 0;
    second.changes = { heirs: { ...second.record.heirs!, namedAt: new Map([['a1', START]]) } };
    expect(second.version('a1').state.heirs).toMatchObject({ certifiedAt: null, since: null, earlier: null });
  });

  it("keep their certificate's date if this node receives the approvals after the deadline", () => {
    const claim = new Story().enrol('a').heirs();
    const knownAt = claim.story.wait(181).now;
    claim.votes.splice(0, 3, ...claim.votes.map(({ vote }) => ({ vote, knownAt })));
    expect(claim.derive().state.approvedAt).toBe(START);
  });

  it("keep the waiting time of a continued claim that was certified in its deadline's last moment", () => {
    const story = new Story().enrol('a');
    const first = story.claim('inheritance');
    story.wait(180);
    first.approve().match().warn();
    expect(story.wait(10).heirs(first).outlook()).toEqual({ a1: 210 });
  });
});

describe('after a recovery has opened and renewed a backup', () => {
  function renewed() {
    const story = new Story().enrol('a');
    const claim = story.claim().approve();
    story.wait(2).recover('a', 'new', claim.claimId).renew('a');
    return { story, claim };
  }

  it('the opened version can be fetched again, until another claim takes the backup over', () => {
    const { story, claim } = renewed();
    expect(claim.outlook().a1).toBe(1);
    story.wait(1).recover('a', 'third');
    expect(claim.outlook().a1).toBe('BACKUP_SUPERSEDED');
  });

  it('the new version does not prolong the claim', () => {
    expect(renewed().claim.derive().state.expiresAt).toBe(START + 31 * DAY);
  });
});

it('counts an item as released after a release of its own, but not after a mere request', () => {
  const story = new Story().enrol('a').enrol('b').enrol('c');
  story.claim().open('a1').open('b1', ['claimant']);
  const [owner] = deriveOwners([...story.items.values()], { kind: 'recovery' }, story.now);
  expect(owner!.items.map((item) => isItemReleased(item, story.releases, story.membership))).toEqual([
    true,
    false,
    false,
  ]);
});

it('counts no version as opened on the word of other guardians alone', () => {
  const { story } = new Story().enrol('a').claim().open('a1', [2, 3, 4]);
  expect(openingsOf(story.releases, story.membership)).toEqual([]);
});

it('does not show a continuation the release to the claim before it as its own', () => {
  const story = new Story().enrol('a');
  const first = story.heirs();
  story.wait(30);
  const second = story.heirs(first.open('a1'));
  expect([first, second].map((claim) => claim.version('a1').state.status)).toEqual(['released', 'waiting']);
});

it('tells a recovery on both versions from when a new claim needs no dropped sentence', () => {
  const story = new Story().enrol('a', 'phone', { recovery: {} }).wait(1);
  story.byName.add('a');
  const claim = story.renew('a').wait(4).claim().approve();
  expect(claim.derive().versions).toMatchObject([
    { manifestId: 'a1', unclaimable: null, claimAgainAt: START + 8 * DAY },
    { manifestId: 'a2', unclaimable: 'loosened', claimAgainAt: START + 8 * DAY },
  ]);
});

it('calls the version before a lost renewal hidden, unless she has deleted the backup', () => {
  const story = new Story().enrol('a').wait(1).renew('a').erase('a2');
  expect(story.claim().version('a1').isHidden).toBe(true);
  expect(story.wait(1).delete('a').claim().version('a1').isHidden).toBe(false);
});

it('binds a recovery by a longer delay that the report of another claim covers', () => {
  const story = new Story()
    .enrol('a')
    .wait(2)
    .change('a', { ...willFor(), recovery: { delaySeconds: 9 * 86_400 } });
  story
    .claim()
    .approve()
    .override('phone', START + DAY);
  expect(story.wait(8).claim().approve().outlook()).toEqual({ a1: 19 });
});
