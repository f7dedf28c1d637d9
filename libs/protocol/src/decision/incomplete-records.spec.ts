import { describe, expect, it } from '@jest/globals';
import { DAY, START, Story, willFor } from './story.fixture.js';

const SUPERSEDED = 'BACKUP_SUPERSEDED';

describe('a node that lacks records', () => {
  it('knows the policy of a version without its commit only from its own receipt', () => {
    const story = new Story().enrol('a').enrol('b');
    for (const item of story.items.values()) item.commits = [];
    Object.assign(story.item('b').versions[0]!, { source: { copiedAt: START } });
    expect(
      story
        .claim()
        .derive()
        .versions.map(({ lacksPolicy }) => lacksPolicy),
    ).toEqual([false, true]);
  });

  it('takes a take-over as proof of a release', () => {
    const story = new Story().enrol('a').enrol('b');
    const [claim, rival] = [story.claim().approve(), story.claim().approve()];
    story.wait(2).recover('a', 'new', claim.claimId).wait(1).renew('b').releases.length = 0;
    expect([claim.outlook().b2, rival.outlook().b2]).toEqual([SUPERSEDED, 4]);
  });

  it('restores no version that she had replaced by a lost one before the thief renewed', () => {
    const story = new Story().enrol('a').renew('a').recover('a', 'thief').renew('a').erase('a2');
    expect(story.undatedOverride('a', 'thief').claim().version('a1').unclaimable).toBe('replaced');
  });
});

describe('a node that receives records late', () => {
  it.each([
    { attested: 12, opens: 72 },
    { attested: 5, opens: 70 },
  ])('waits from its peers’ certificate of day $attested, but not from before the matches', ({ attested, opens }) => {
    const story = new Story().enrol('a');
    const claim = story.claim('inheritance').approve();
    story.wait(10);
    claim.match().story.wait(10);
    for (const match of claim.matches) match.knownAt = story.now;
    for (const { body } of claim.certified) body.at = START + attested * DAY;
    expect(claim.outlook()).toEqual({ a1: opens });
  });

  it('waits from its own acceptance of a backdated match that replaces a withdrawn approval', () => {
    const claim = new Story().enrol('a').heirs().approve([4]).match([4]);
    claim.matches.at(-1).knownAt = claim.story.wait(20).now;
    expect(claim.reject(1).outlook()).toEqual({ a1: 50 });
  });

  it('starts no wait for an item from the certificate of another', () => {
    const claim = new Story().enrol('a').enrol('b').heirs();
    claim.certified.splice(3);
    claim.story.wait(40);
    expect(claim.outlook()).toEqual({ a1: 30, b1: 70 });
    expect(claim.version('b1').state).toMatchObject({ status: 'waiting', heirs: { since: null } });
    expect(claim.version('b1').state).not.toHaveProperty('waitingSince');
  });

  it('opens a version that was committed before a release, and copied after it', () => {
    const story = new Story().enrol('a').enrol('b');
    const claim = story.claim().approve();
    story.wait(1);
    claim.open('a1').story.wait(1);
    Object.assign(story.item('b').versions[0]!, { committedAt: story.now });
    expect(claim.outlook().b1).toBe(1);
  });

  it('does not make heirs wait again for an item that reached it after their certificate', () => {
    const claim = new Story().enrol('a').heirs();
    const { commits, versions } = claim.story.wait(20).item('a');
    Object.assign(commits[0]!, { receivedAt: claim.story.now });
    Object.assign(versions[0]!, { committedAt: claim.story.now });
    expect(claim.outlook().a1).toBe(30);
  });

  it('delays a looser policy from its commit, and not from the copy of its version', () => {
    const story = new Story()
      .enrol('a', 'phone', { recovery: { approvals: 4 } })
      .renew('a', { recovery: {} })
      .wait(7);
    Object.assign(story.item('a').versions[1]!, { committedAt: story.now });
    expect(story.claim().approve().outlook().a2).toBe(8);
  });

  it('serves a void version again whose release reached it before its commit', () => {
    const story = new Story();
    const claim = story.claim().approve().open('a1', ['claimant']);
    story.wait(1).enrol('a').undatedOverride('a', 'phone');
    expect(claim.version('a1').isClaimable).toBe(true);
  });

  it('dates a certificate by the first config in which q guardians attested it', () => {
    const claim = new Story().enrol('a').heirs();
    const { story, certified } = claim;
    certified[2].by = story.by(5);
    story.wait(10).reshare().self = null;
    certified.push({ by: story.by(6), body: { ...certified[0].body, at: story.now } });
    expect(claim.outlook().a1).toBe(30);
  });

  it('delays a backdated deletion of a copied version from its arrival', () => {
    const story = new Story().enrol('a').wait(40);
    Object.assign(story.item('a').versions[0]!, { source: { copiedAt: START + DAY } });
    story.item('a').deletions.push({ ...story.act('a'), issuedAt: START });
    expect(story.claim().version('a1')).toMatchObject({ deletedAt: story.now, isClaimable: true });
  });

  it('orders her keys by their take-overs, and not by arrival', () => {
    const story = new Story().enrol('a').enrol('b').wait(1).recover('a', 'second').enrol('c', 'second').renew('a');
    story.wait(1).recover('a', 'third');
    story.item('a').commits.reverse();
    story.item('a').takeOvers.reverse();
    expect(story.claim().approve().veto('c').outlook()).toMatchObject({ a2: 3, b1: 'CLAIM_VETOED' });
  });

  it('counts a veto for an item that another of her devices has recovered twice', () => {
    const story = new Story().enrol('a').enrol('b').wait(1).recover('a', 'tablet').recover('b', 'laptop');
    story.wait(1).recover('a', 'new tablet');
    expect(story.claim().approve().veto('b').outlook().a1).toBe('CLAIM_VETOED');
  });

  it('counts silence from her latest sign of life, on whichever item', () => {
    const story = new Story().enrol('a', 'phone', willFor('notary', { silenceSeconds: 100 * 86_400 })).enrol('b');
    expect(story.wait(9).checkIn('a').heirs().outlook().a1).toBe(109);
  });
});
