import { describe, expect, it } from '@jest/globals';
import { findCarriedPolicy } from '../conditions/carried-policy.js';
import { DAY, QUORUM, START, Story, willFor, type Claim } from '../story.fixture.js';

const day = (days: number) => START + days * DAY;
const HERS = { ...willFor('cara'), recovery: { delaySeconds: 10 * 86_400 } };
const HIS = { ...willFor('thief'), recovery: { delaySeconds: 0 } };
/** She replaced Ben with Cara on day 10, in the last moment that she held the phone. It is day 20. */
const stolen = () => new Story().enrol('a', 'phone', willFor('ben')).wait(10).change('a', HERS).wait(10);
/** Day 60, when the thief's conditions have replaced hers. */
const changed = () => stolen().change('a', HIS).wait(40);
const override = (story: Story, kind?: Claim['kind'], since = 10) =>
  story.claim(kind).approve().override('phone', day(since));
const heir = (story: Story, name: string) => story.claim('inheritance').approve().match(QUORUM, undefined, name).warn();
const carried = (claim: Claim, name = 'a1') => findCarriedPolicy(claim.version(name).policies, HERS)?.body.paths;
const STOPPED = { a1: 'CLAIM_VETOED' };

describe('what the owner did before an override’s date', () => {
  it('keeps her heir and her delay, during the override’s delay and after it', () => {
    const claim = override(changed().stage('a', HIS));
    for (const days of [0, 7]) {
      claim.story.wait(days);
      expect([claim.outlook(), carried(claim)]).toEqual([{ a1: 70 }, HERS]);
      expect(claim.version('a1').disputedPolicies).toMatchObject([{ id: 'a policy 3' }]);
    }
  });

  it('keeps her delay if a recovery has carried the thief’s over, until she chooses', () => {
    const story = changed().recover('a', 'new').change('a', HIS).wait(10);
    expect(story.claim().approve().outlook()).toEqual({ a1: 70 });
    expect(override(story).outlook()).toEqual({ a1: 80 });
    story.wait(1).choose('a', HIS).wait(10);
    expect(story.claim().approve().outlook()).toEqual({ a1: 81 });
  });

  it('keeps her veto, until an earlier date has had its own delay', () => {
    const story = stolen();
    const claim = story.claim().approve().veto('a').override('phone', day(20));
    story.wait(10);
    expect(claim.version('a1')).toMatchObject({ vetoedBy: ['phone'], overriddenAt: null });
    expect(claim.override('phone', day(19)).version('a1')).toMatchObject({
      vetoedBy: ['phone'],
      overriddenAt: day(37),
    });
    story.wait(7);
    expect(claim.outlook()).toEqual({ a1: 30 });
    expect(claim.revoke().outlook()).toEqual({ a1: 'CLAIM_VETOED' });
  });

  it('is her first policy if the date precedes them all', () => {
    const claim = override(changed(), 'recovery', -1);
    claim.story.item('a').policies.reverse();
    expect(carried(claim)).toEqual(willFor('ben'));
    expect(
      heir(override(new Story().enrol('a'), 'recovery', -1).story, 'notary').version('a1').terms?.named,
    ).toMatchObject([{ digest: 'notary' }]);
  });

  it('includes an enrolment that reached this node late', () => {
    const story = stolen().renew('a', HERS).wait(5);
    story.item('a').policies = story
      .item('a')
      .policies.map((each, at) => (at === 2 ? { ...each, receivedAt: story.now } : each));
    expect(override(story, 'recovery', 20).version('a2').disputedPolicies).toEqual([]);
  });
});

describe.each(['recovery', 'inheritance'] as const)('from the q-th signature of an override for %s', (kind) => {
  it('the thief does not inherit, and waits again if it is revoked', () => {
    const story = changed();
    const his = heir(story, 'thief');
    expect(his.outlook()).toEqual({ a1: 90 });
    const claim = override(story.wait(29), kind);
    expect(his.outlook()).toEqual(STOPPED);
    story.wait(11);
    claim.revoke('phone', day(19));
    expect(his.outlook()).toEqual(STOPPED);
    claim.revoke();
    expect(his.outlook()).toEqual({ a1: 130 });
    expect(his.open('a1').outlook()).toEqual({ a1: 90 });
  });

  it('the thief is not a backup’s first heir', () => {
    const story = new Story()
      .enrol('a', 'phone', willFor('', { executors: [] }))
      .wait(20)
      .change('a', HIS)
      .wait(40);
    expect(heir(override(story, kind).story, 'thief').outlook()).toEqual(STOPPED);
  });

  it('his version is disputed, whether it adds or drops the path for heirs', () => {
    const added = (recovery: object) => new Story().enrol('a', 'phone', { recovery }).wait(20).renew('a', HIS).wait(40);
    expect(heir(override(added({ heirs: false }), kind).story, 'thief').outlook()).toEqual({ a2: 'CLAIM_VETOED' });
    const dropped = added({}).renew('a', HERS).wait(40).renew('a', { recovery: {} }).wait(40);
    expect(heir(override(dropped, kind, 60).story, 'thief').outlook().a4).toBe('CLAIM_VETOED');
  });

  it('his check-in does not halve a wait, even after a revocation', () => {
    const story = stolen().wait(480).checkIn('a');
    const claim = override(story, kind);
    const hers = heir(story, 'cara');
    expect(hers.outlook()).toEqual({ a1: 560 });
    story.wait(40);
    claim.revoke();
    expect([hers.outlook(), heir(story, 'cara').outlook()]).toEqual([{ a1: 560 }, { a1: 570 }]);
  });
});

describe('a thief’s version', () => {
  it('opens to her only together with the one that it hides, and is marked', () => {
    const story = new Story().enrol('a').wait(20).renew('a', HIS).enrol('b');
    const claim = override(story);
    expect(claim.outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED', a2: 'CLAIM_VETOED', b1: 'CLAIM_VETOED' });
    expect(claim.version('a2')).toMatchObject({ isDisputed: true, overriddenAt: day(27) });
    expect(claim.version('a1').vetoedBy).toEqual([]);
    story.wait(7);
    expect(claim.outlook()).toEqual({ a1: 21, a2: 21, b1: 21 });
    expect(['a1', 'a2'].map((name) => claim.version(name).isVoid)).toEqual([false, true]);
    expect(carried(claim, 'a2')).toEqual(willFor());
  });

  it('opens to heirs only with their own override, and once hers are gone', () => {
    const story = new Story().enrol('a', 'phone', HERS).wait(40).renew('a', HERS);
    const claim = heir(override(story).story, 'cara');
    story.erase('a1');
    expect(claim.outlook()).toEqual({ a2: 'CLAIM_VETOED' });
    claim.override('phone', day(10)).story.wait(90);
    expect(claim.outlook()).toEqual({ a2: 70 });
  });

  it('blocks her heir until the heirs’ own override takes effect', () => {
    const story = override(stolen().renew('a', HIS).wait(40)).story.wait(10);
    const claim = heir(story, 'cara').override('phone', day(10));
    expect(claim.outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED', a2: 'CLAIM_VETOED' });
    story.wait(90);
    expect(claim.settle().outlook()).toEqual({ a1: 100, a2: 'BACKUP_SUPERSEDED' });
  });
});

it('gives a will that she has taken over to nobody, until heirs adopt her date', () => {
  const will = (name: string) => ({ inheritance: willFor(name).inheritance });
  const story = new Story().enrol('a', 'phone', will('cara')).wait(20).change('a', will('thief')).wait(40);
  const { claimId } = override(story);
  story
    .wait(90)
    .item('a')
    .takeOvers.push({ claimId, manifestId: 'a1', isUnopened: true, ...story.act('a', 'new') });
  story.item('a').ownerKey = 'new';
  const hers = heir(story, 'cara');
  expect([hers.outlook(), heir(story, 'thief').outlook()]).toEqual([STOPPED, STOPPED]);
  hers.override('phone', day(10)).story.wait(90);
  expect(hers.settle().outlook()).toEqual({ a1: 270 });
});

describe('several claims’ overrides of one key', () => {
  it('show when the claim’s own earliest date takes effect', () => {
    const story = changed();
    const hers = override(story);
    override(story.wait(1), 'recovery', 1);
    expect(hers.version('a1').overriddenAt).toBe(day(67));
    hers.override('phone', day(5)).story.wait(1);
    expect(hers.override('laptop', day(1)).version('a1').overriddenAt).toBe(day(68));
  });

  it('leave hers standing when an impostor’s earlier date is revoked', () => {
    const alone = changed();
    const [own, other] = [override(alone), override(alone, 'recovery', 5)];
    expect(carried(own)).toEqual(willFor('ben'));
    other.revoke();
    expect([carried(own), heir(alone, 'thief').outlook()]).toEqual([HERS, STOPPED]);
  });

  it('do not undo the restart after a revocation', () => {
    const claim = override(changed());
    claim.story.wait(15);
    override(claim.revoke().story.wait(1));
    expect(claim.outlook()).toEqual({ a1: 85 });
  });

  it('restart no wait if the revoked one frees nothing', () => {
    const story = changed();
    const [hers, other] = [override(story), override(story, 'inheritance')];
    story.wait(5);
    expect(other.revoke() && hers.outlook()).toEqual({ a1: 70 });
    const idle = override(stolen());
    idle.story.wait(1);
    idle.revoke().story.wait(1).change('a', HERS);
    expect(idle.outlook()).toEqual({ a1: 30 });
  });
});

describe('a pending override', () => {
  it('extends its own recovery for its own items', () => {
    const story = new Story().enrol('a').enrol('b', 'laptop').wait(1);
    const [claim, other] = [story.claim().approve().veto('a'), story.claim().approve()];
    story.wait(26);
    claim.override('phone', day(0), ['a']).story.wait(37);
    expect([claim.outlook(), other.outlook().a1]).toEqual([{ a1: 2, b1: 'CLAIM_EXPIRED' }, 'CLAIM_EXPIRED']);
    story.now++;
    expect(claim.derive().state.status).toBe('expired');
  });

  it('prolongs a pause only if it lifts a veto on that item', () => {
    const claim = new Story()
      .enrol('a')
      .enrol('b', 'laptop')
      .wait(1)
      .claim()
      .approve()
      .veto('b')
      .override('phone', day(0), ['a']);
    claim.changes = { pausedAt: day(1) };
    expect(claim.outlook().a1).toBe(9);
    expect(claim.veto('a').version('a1').state.releasableAt).toBe(day(15));
  });

  it('lets a fresh start restart the wait during the extension', () => {
    const story = new Story().enrol('a');
    const claim = story.claim().approve();
    story.wait(26);
    claim.override('phone', day(0)).story.wait(20).recover('a', 'new').renew('a');
    expect(claim.outlook().a2).toBe(47);
  });

  it('extends the heirs’ deadline for a certificate', () => {
    const story = changed();
    const claim = story.claim('inheritance').approve();
    story.wait(170);
    claim.override('phone', day(10)).story.wait(90);
    expect(claim.match(QUORUM, undefined, 'cara').warn().outlook()).toEqual({ a1: 350 });
  });
});

describe('an exclusion of heirs on day 20', () => {
  const excluded = (first = {}) =>
    new Story()
      .enrol('a', 'phone', { recovery: first })
      .wait(20)
      .change('a', { recovery: { heirs: false } })
      .wait(20);
  /** An inheritance claim whose approvers give these days for the death. */
  function afterDeath(story: Story, ...days: number[]): Claim {
    const claim = story.claim('inheritance').approve();
    for (const [at, { vote }] of claim.votes.entries())
      Object.assign(vote.statement.body.death!, { date: new Date(day(days[at] ?? days[0]!)).toISOString() });
    return claim.match().warn();
  }

  it.each([
    ['the death', () => afterDeath(excluded(), 10)],
    ['a theft that she reported', () => afterDeath(override(excluded()).story, 30)],
  ])('is a veto that heirs can have overridden, if it followed %s', (_, open) => {
    const claim = open();
    expect(claim.outlook()).toEqual({ a1: 'CLAIM_VETOED' });
    expect(claim.override('phone', day(10)).outlook()).toEqual({ a1: 'CLAIM_VETOED' });
    expect(claim.version('a1')).toMatchObject({ vetoedBy: ['phone'], overriddenAt: day(130) });
    expect(claim.story.claim().approve().version('a1').vetoedBy).toEqual([]);
    claim.story.wait(90);
    expect(claim.outlook()).toEqual({ a1: 100 });
  });

  it('is not ended by a later policy from after the death', () => {
    const story = excluded().change('a', { recovery: {} }).wait(7);
    expect(afterDeath(story, 10).outlook()).toEqual({ a1: 'CLAIM_VETOED' });
    expect(afterDeath(story, 41).outlook()).toEqual({ a1: 107 });
  });

  it('is a veto only by the key that signed it', () => {
    const story = excluded().recover('a', 'new').change('a', { recovery: {} });
    expect(afterDeath(story, 10).version('a1').vetoedBy).toEqual(['phone']);
  });

  it('stays on a void version that was enrolled with it', () => {
    const story = new Story()
      .enrol('a', 'phone', { recovery: {} })
      .wait(20)
      .renew('a', { recovery: { heirs: false } });
    const claim = afterDeath(story, 10).override('phone', day(10));
    story.wait(90);
    expect(claim.outlook()).toEqual({ a1: 80 });
  });

  it('hides the backup if it was hers, or fewer than q date the death before it', () => {
    const claims = [
      afterDeath(excluded(), 30),
      afterDeath(excluded(), 10, 10, 30),
      afterDeath(excluded({ heirs: false }), 10),
      afterDeath(excluded(), -5),
    ];
    expect(claims.map((claim) => claim.outlook())).toEqual([{}, {}, {}, {}]);
  });
});

it('starts the heirs’ wait again when her renewal replaces the thief’s version', () => {
  const story = stolen().wait(40).renew('a', HERS);
  override(story);
  story.wait(7).item('a').ownerKey = 'new';
  const claim = heir(story, 'cara');
  story.wait(40).renew('a', HERS);
  expect(claim.outlook().a3).toBe(137);
  story.wait(5).renew('a', HERS);
  expect(claim.outlook().a4).toBe(142);
});
