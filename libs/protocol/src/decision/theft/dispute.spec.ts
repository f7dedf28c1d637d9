import { describe, expect, it } from '@jest/globals';
import { deriveClaim } from '../derive-claim.js';
import { deriveOwners } from '../owner/owner-state.js';
import { type Story, willFor, type Unsigned } from '../story.fixture.js';
import { isInDoubt } from './dispute.js';
import { day, divorced, heir, onlyWill, report, robbed, takeOverWill } from './theft.fixture.js';

const STOPPED = { a1: 'CLAIM_VETOED' };

describe('a dispute', () => {
  it('is not called a veto, unless she has also vetoed before the date or with another key', () => {
    const story = robbed();
    const [plain, his] = [heir(story), heir(story).veto('a')];
    expect([plain, his].map((claim) => claim.version('a1').isDisputed)).toEqual([false, false]);
    report(story);
    for (const claim of [plain, his])
      expect(claim.version('a1')).toMatchObject({ isDisputed: true, vetoedBy: ['phone'] });
    story.recover('a', 'new');
    expect(his.veto('a').version('a1').isDisputed).toBe(false);
  });

  it('is also what a veto is called while its undated override is pending', () => {
    const claim = divorced().claim().approve().veto('a');
    claim.story.undatedOverride('a', 'phone', null, 7);
    expect(claim.version('a1').isDisputed).toBe(true);
  });

  it('does not arise from a renewal that was never committed', () => {
    const story = divorced().stage('a', willFor('thief')).wait(39);
    expect(heir(report(story).story).outlook()).toEqual({ a1: 90 });
  });

  it('ends with her new key’s choice, which starts the wait again without the thief’s conditions', () => {
    const story = robbed();
    const claim = heir(report(story).story);
    story.wait(5).recover('a', 'new');
    expect(claim.outlook()).toEqual(STOPPED);
    story.wait(5).choose('a', willFor('cara'));
    expect([claim.outlook(), heir(story, 'thief').outlook()]).toEqual([{ a1: 100 }, { a1: 'EXECUTOR_NOT_NAMED' }]);
    story.wait(5).change('a', willFor('cara'));
    expect(claim.outlook()).toEqual({ a1: 100 });
  });

  it('does not end with a choice by a key that is reported too', () => {
    const story = report(robbed()).story.wait(5).recover('a', 'new').choose('a', willFor('cara'));
    story.claim().approve().override('new', day(61));
    expect(heir(story).version('a1').vetoedBy).toEqual(['new', 'phone']);
  });

  it('does not end with conditions that she carried over under a report with too late a date', () => {
    const story = report(robbed(), 50).story.wait(5).recover('a', 'new').change('a', willFor('thief')).wait(35);
    expect(heir(story, 'thief').outlook()).toEqual({ a1: 130 });
    expect(heir(report(story).story, 'thief').outlook()).toEqual(STOPPED);
  });

  it('does not come back with a second report of the same date', () => {
    const story = report(robbed()).story.wait(5).recover('a', 'new').choose('a', willFor('cara')).wait(35);
    expect(heir(report(story).story).outlook()).toEqual({ a1: 130 });
  });

  it('over a covered version lasts until she renews it', () => {
    const story = report(divorced().renew('a', willFor('cara')))
      .story.wait(10)
      .recover('a', 'new')
      .choose('a', willFor('cara'));
    const claim = heir(story.wait(30));
    expect(claim.outlook().a2).toBe('CLAIM_VETOED');
    story.wait(9).renew('a', willFor('cara'));
    expect(claim.outlook().a3).toBe(100);
  });

  it('over a will lasts until she renews it, because an impostor could choose the heir whom she replaced', () => {
    const story = takeOverWill(report(divorced(onlyWill), 5).story.wait(90), 'a', 'new')
      .choose('a', onlyWill('ben'))
      .wait(39);
    const claim = heir(story, 'ben');
    expect(claim.outlook()).toEqual(STOPPED);
    story.wait(10).renew('a', onlyWill('ben'));
    expect(claim.outlook().a2).toBe(190);
  });

  it('stops the take-over of a will whose version is covered, from the report on', () => {
    const story = divorced(onlyWill).renew('a', onlyWill('thief')).wait(9);
    const [claim, hers] = [story.claim().approve(), report(story)];
    const will = (of = claim) => of.derive().wills[0]!;
    expect(will()).toMatchObject({ vetoedBy: ['phone'], isDisputed: true, objectedAt: day(30), overriddenAt: null });
    story.wait(7);
    expect(will(hers)).toMatchObject({ vetoedBy: [], isDisputed: false });
    story.item('a').ownerKey = 'new';
    expect(will(claim.veto('a')).isDisputed).toBe(false);
  });
});

describe('conditions that she chose in a recovery before the report', () => {
  function afterAdoption(
    signed: object,
    his: object = willFor('thief'),
    since = 20,
    hers: (heir: string) => object = willFor,
  ) {
    const story = divorced(hers).change('a', his).wait(39).recover('a', 'new').choose('a', signed).wait(35);
    const claim = heir(report(story, since).story).override('phone', day(since));
    const before = claim.version('a1').vetoedBy;
    story.wait(90);
    return [before, claim.version('a1').vetoedBy];
  }

  it('go on stopping heirs if they repeat what he loosened, but not for what she loosened herself', () => {
    const hers = (name: string) => willFor(name, { notBefore: day(900), papers: ['appointment'] });
    const his = willFor('cara', { papers: ['appointment'] });
    const stops = (signed: object) => afterAdoption(signed, his, 20, hers)[1];
    expect([his, willFor('cara'), willFor('cara', { notBefore: day(900) })].map(stops)).toEqual([['new'], ['new'], []]);
  });

  it('go on stopping heirs who have their own override, if they name the thief’s heirs', () => {
    expect(afterAdoption(willFor('thief'))).toEqual([['phone'], ['new']]);
    expect(afterAdoption(willFor('thief'), willFor('thief'), -1)).toEqual([['phone'], ['new']]);
    const excluded = () => ({ recovery: { heirs: false } });
    expect(afterAdoption({ recovery: {} }, { recovery: {} }, 20, excluded)).toEqual([['phone'], ['new']]);
  });

  it('do not, if they name her own', () => {
    expect(afterAdoption(willFor('cara'))).toEqual([['phone'], []]);
    expect(afterAdoption(willFor('dora'))).toEqual([['phone'], []]);
    expect(afterAdoption(willFor('cara'), willFor('cara', { together: 2 }))).toEqual([['phone'], []]);
  });

  it('are not what she chose for a will after the report', () => {
    const story = takeOverWill(report(divorced(onlyWill), 5).story.wait(90), 'a', 'new').choose('a', onlyWill('cara'));
    const claim = heir(story).override('phone', day(5));
    story.wait(90);
    expect(claim.version('a1').vetoedBy).toEqual([]);
  });
});

it('shows a void deletion apart from one that stands', () => {
  const story = divorced().delete('a');
  const claim = report(story);
  expect(claim.version('a1')).toMatchObject({ deletedAt: day(21), voidDeletedAt: null });
  story.wait(7);
  expect(claim.version('a1')).toMatchObject({ deletedAt: null, voidDeletedAt: day(21) });
});

it('leaves her deleted version deleted when somebody takes over a later one', () => {
  const story = divorced().wait(1).delete('a').wait(1).renew('a', willFor('thief')).wait(1);
  const deletedAt = () =>
    deriveOwners([...story.items.values()], { kind: 'inheritance' }, story.now)[0]!.items[0]!.versions.map(
      (each) => each.deletedAt,
    );
  story.recover('a', 'his');
  expect(deletedAt()).toEqual([day(22), null]);
  story
    .wait(1)
    .item('a')
    .takeOvers.push({ claimId: 'hers', manifestId: 'a1', ...story.act('a', 'new') });
  expect(deletedAt()).toEqual([null, null]);
});

it('derives owners again for a claim with a permission, although others share theirs', () => {
  const story = robbed();
  const claim = report(story.claim().story).veto('a');
  story.wait(7);
  const items = [...story.items.values()];
  const owners = deriveOwners(items, { kind: 'recovery', claimIds: [] }, story.now);
  const viewpoint = { membership: story.membership, self: 1 as Unsigned, now: story.now };
  expect(deriveClaim(claim.record, { items, owners }, viewpoint).versions[0]!.vetoedBy).toEqual([]);
});

describe('nothing is erased of an item', () => {
  const isKept = (story: Story): boolean => story.seenBy().some(isInDoubt);

  it('while an overridden key holds it', () => {
    for (const story of [report(divorced()).story, divorced().undatedOverride('a', 'phone', null, 7)]) {
      expect([isKept(divorced()), isKept(story.wait(400))]).toEqual([false, true]);
      expect(isKept(story.recover('a', 'new'))).toBe(false);
    }
  });

  it('while it is disputed, until a revocation or her choice', () => {
    const dispute = () => report(robbed().recover('a', 'new').wait(100));
    const [revoked, chosen] = [dispute(), dispute()];
    expect([revoked, chosen].map(({ story }) => isKept(story.wait(400)))).toEqual([true, true]);
    expect([revoked.revoke().story, chosen.story.choose('a', willFor('cara'))].map(isKept)).toEqual([false, false]);
  });
});
