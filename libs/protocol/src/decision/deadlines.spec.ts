import { describe, expect, it } from '@jest/globals';
import { LIMITS } from '../limits.js';
import { FederationSize } from '../membership/federation-size.js';
import { itemStatusOf } from './claim-views.js';
import { releaseDecision } from './release-decision.js';
import { decisionDeadline } from './status/claim-state.js';
import { DAY, START, Story, willFor, type Claim } from './story.fixture.js';

const EXPIRED = 'CLAIM_EXPIRED';
const waitingFor = (days: number) => willFor('notary', { waitingSeconds: days * 86_400 });
const statusOf = (claim: Claim, name: string) => itemStatusOf(claim.derive(), claim.version(name), claim.story.now);

describe('a recovery claim', () => {
  it('opens for 30 days after its delay, and then shows as expired for an item that it never reached', () => {
    const claim = new Story()
      .enrol('a')
      .enrol('b', 'phone', { recovery: { approvals: 4 } })
      .claim()
      .approve();
    claim.open('a1').story.wait(31);
    expect([claim.outlook().a1, statusOf(claim, 'b1')]).toEqual([1, 'waiting']);
    claim.story.wait(1);
    expect([claim.outlook().a1, statusOf(claim, 'b1')]).toEqual([EXPIRED, 'expired']);
  });

  it('is prolonged after a release by a longer delay, but not by a version that it cannot open', () => {
    const story = new Story().enrol('a').enrol('b');
    const claim = story.claim().approve().open('a1');
    const slow = { ...willFor(), recovery: { delaySeconds: 20 * 86_400 } };
    claim.changes = { stored: { status: 'released', expiresAt: START + 31 * DAY } };
    story.wait(31).enrol('c', 'phone', slow);
    expect(claim.derive().state.expiresAt).toBe(START + 31 * DAY);
    story.change('b', slow);
    expect(claim.derive().state.expiresAt).toBe(START + 50 * DAY);
  });

  it('has no date before approval, and is refused as rejected before that status is stored', () => {
    const claim = new Story().enrol('a').claim();
    expect(claim.derive().state.delayEndsAt).toBeNull();
    expect(claim.reject(1, 2, 3).outlook()).toEqual({ a1: 'CLAIM_REJECTED' });
  });

  it('can still be approved for a stricter item while a slower one keeps it live', () => {
    const story = new Story().enrol('a', 'phone', { recovery: { delaySeconds: 20 * 86_400 } });
    const claim = story
      .enrol('b', 'phone', { recovery: { approvals: 4 } })
      .claim()
      .approve();
    story.wait(40);
    expect(statusOf(claim, 'b1')).toBe('waiting');
  });

  it('still waits for a new item after she deletes it', () => {
    const story = new Story();
    const claim = story.claim().approve();
    story.wait(5).enrol('a').delete('a');
    expect(claim.outlook()).toEqual({ a1: 6 });
  });

  it('stays rejected when a guardian repeats its rejection in the next epoch', () => {
    const claim = new Story().claim().reject(1, 2, 3);
    claim.story.reshare();
    expect(claim.reject(1).derive().state.status).toBe('rejected');
  });

  it('stays expired for each item when the clock goes back', () => {
    const claim = new Story().enrol('a').claim().approve();
    claim.changes = { stored: { status: 'expired', expiresAt: START + 31 * DAY } };
    expect(statusOf(claim, 'a1')).toBe('expired');
  });

  it('is rejected for each item by later guardians, although earlier ones approved', () => {
    const claim = new Story().enrol('a').claim().approve();
    claim.story.reshare();
    expect(statusOf(claim.reject(4, 6, 7), 'a1')).toBe('rejected');
  });

  it('is told the approvals and the threshold of the newest of three configs', () => {
    const story = new Story().enrol('a').reshare().reshare();
    Object.assign(story.membership.current, { size: FederationSize.of(5, 3, 4) });
    const claim = story.claim().approve();
    const backup = claim.version('a1').state;
    const facts = {
      ...claim.record,
      ...claim.derive(),
      backup,
      status: 'open',
      isPractice: false,
      isClaimable: true,
    } as const;
    expect(releaseDecision(facts, story.now)).toMatchObject({ details: { approvals: 3, approvalsNeeded: 4 } });
    expect(backup.approvalsNeeded).toBe(4);
  });

  it('opens the version of an earlier recovery’s key', () => {
    const story = new Story().enrol('a').recover('a', 'second').renew('a').wait(1);
    expect(story.claim().approve().outlook().a2).toBe(2);
  });

  it('waits from the renewal that brings an item under the claimed name, while the older version is held', () => {
    const story = new Story().enrol('a');
    const claim = story.claim().approve();
    story.wait(5).renew('a').item('a').renamedAfter = 1;
    expect(claim.outlook().a2).toBe(6);
  });

  it('gets more time from a reshare for theft only if it lost approvals, also after a release', () => {
    const story = new Story().enrol('a');
    const [released, undecided] = [story.claim().approve().open('a1'), story.claim()];
    released.changes = { stored: { status: 'released', expiresAt: START + 20 * DAY } };
    story.wait(20).reshare({ afterTheft: true });
    expect([released, undecided.approve([1])].map((claim) => (claim.derive().state.expiresAt - START) / DAY)).toEqual([
      50, 30,
    ]);
  });

  it('stays released when a reshare for theft leaves it no versions', () => {
    const story = new Story().enrol('a');
    const claims = [story.claim().approve().open('a1'), story.claim().approve()];
    story.wait(2).reshare({ afterTheft: true });
    for (const claim of claims) claim.changes = { covers: new Set() };
    expect(claims.map((claim) => claim.derive().state.status)).toEqual(['released', 'open']);
  });
});

describe('an inheritance claim', () => {
  it.each([
    { day: 180, unmatched: 'NOT_MATCHED', status: 'waiting', matched: 240 },
    { day: 181, unmatched: EXPIRED, status: 'expired', matched: EXPIRED },
  ])('is $status for an item without matches on day $day', ({ day, unmatched, status, matched }) => {
    const story = new Story().enrol('a', 'phone', waitingFor(200));
    const claim = story.heirs();
    story.enrol('b').wait(day);
    expect([claim.outlook().b1, statusOf(claim, 'b1'), claim.match().outlook().b1]).toEqual([
      unmatched,
      status,
      matched,
    ]);
  });

  it('has 180 days from an admission in the last moment, and gains nothing from a later one', () => {
    const lastMoment = START + LIMITS.unadmittedClaimSeconds * 1000;
    const deadlineAfter = (admittedAt: number) =>
      decisionDeadline({ kind: 'inheritance', openedAt: START, admittedAt });
    expect([deadlineAfter(lastMoment), deadlineAfter(lastMoment + 1)]).toEqual([lastMoment + 180 * DAY, lastMoment]);
  });

  it('opens for 90 days after the override of a former key’s veto', () => {
    const story = new Story().enrol('a');
    const claim = story.heirs();
    story.wait(100);
    claim.veto('a').story.recover('a', 'new').undatedOverride('a', 'phone', START, 90).wait(180);
    expect([claim.outlook().a1, statusOf(claim, 'a1')]).toEqual([30, 'releasable']);
    story.wait(1);
    expect(claim.outlook().a1).toBe(EXPIRED);
  });

  it.each([
    [150, 180],
    [151, EXPIRED],
  ])('after a fresh start on day %i gives %s', (day, opens) => {
    const claim = new Story().enrol('a').heirs();
    claim.story.wait(day).recover('a', 'new').renew('a');
    expect(claim.outlook().a2).toBe(opens);
  });

  it('waits from the renewal that undoes an effective deletion, unless that renewal is void', () => {
    const story = new Story().enrol('a');
    const claim = story.heirs();
    story.wait(1).delete('a').wait(30).renew('a');
    expect(claim.outlook().a2).toBe(61);
    story.undatedOverride('a', 'phone', START);
    expect(claim.outlook().a1).toBe(30);
  });

  it('leaves time to object if an erased backup is renewed under an approved claim', () => {
    const story = new Story().enrol('a', 'phone', { recovery: {} }).delete('a').wait(8).erase('a');
    const claim = story.claim().approve();
    story.wait(7).renew('a');
    expect(claim.outlook()).toEqual({ a2: 16 });
  });

  it('is held for 14 days by each guardian, once', () => {
    const story = new Story().enrol('a');
    const claim = story.heirs();
    const heldBy = (guardian: number, days: number) => {
      claim.holds.push({ hold: { by: story.by(guardian) }, knownAt: story.wait(days).now });
      return claim.outlook().a1;
    };
    expect([heldBy(2, 20), heldBy(2, 5), heldBy(3, 5)]).toEqual([34, 34, 44]);
  });

  it.each([
    [0, 61],
    [1, 32],
  ])('after a policy %i days later than a bounce opens on day %i', (days, opens) => {
    const story = new Story().enrol('a').wait(1);
    story.bouncedAt.set('a', story.now);
    expect(story.wait(days).change('a', willFor()).heirs().outlook().a1).toBe(opens);
  });
});

describe('a continuation', () => {
  it.each([
    [180, true],
    [181, false],
  ])('that is certified on day %i takes over the earlier claim: %s', (day, isTaken) => {
    const story = new Story().enrol('a', 'phone', waitingFor(200));
    const claim = story.claim('inheritance', story.heirs()).approve();
    story.wait(day);
    expect(claim.match().version('a1').state.heirs?.earlier !== null).toBe(isTaken);
  });

  it('waits for an item that was renewed after the earlier claim from that renewal, and not from its own certificate', () => {
    const story = new Story().enrol('a');
    const first = story.heirs();
    first.changes = { covers: new Set(['a1']) };
    expect(story.wait(20).renew('a').wait(5).heirs(first).outlook().a2).toBe(50);
  });

  it('inherits nothing from a vetoed claim whose warning bounced', () => {
    const story = new Story().enrol('a');
    const first = story.heirs().veto('a');
    story.bouncedAt.set('a', story.now);
    expect(story.wait(20).heirs(first).outlook().a1).toBe(80);
  });

  it('inherits nothing from a named executor if its claimant is not identified as one', () => {
    const story = new Story().enrol('a');
    const first = story.heirs();
    expect(
      story
        .change('a', willFor('', { executors: [] }))
        .wait(30)
        .heirs(first)
        .outlook().a1,
    ).toBe(60);
  });

  it('inherits nothing from a claim during which she excluded heirs', () => {
    const story = new Story().enrol('a', 'phone', { recovery: { heirs: false } });
    const first = story.heirs();
    expect(story.change('a', { recovery: {} }).wait(20).heirs(first).outlook().a1).toBe(80);
  });
});

it.each(['recovery', 'inheritance'] as const)(
  'shows when the wait of a claim for %s started, or started again',
  (kind) => {
    const story = new Story().enrol('a');
    const claim = story.claim(kind);
    expect(claim.version('a1').state).not.toHaveProperty('waitingSince');
    expect(claim.approve().match().version('a1').state.waitingSince).toBe(START);
    story.wait(5).recover('a', 'new').renew('a');
    expect(claim.version('a2').state.waitingSince).toBe(story.now);
  },
);

describe('a claim whose approver rejects it after the deadline for approvals', () => {
  const stateOf = (claim: Claim) => {
    const { status, expiresAt } = claim.derive().state;
    return [status, (expiresAt - START) / DAY];
  };
  const slow = (more = {}) =>
    new Story().enrol('a', 'phone', { recovery: { delaySeconds: 20 * 86_400, ...more } }).claim();
  const after = (days: number, claim: Claim) => claim.story.wait(days) && claim;

  it('keeps its expiry each time, so that another guardian can step in', () => {
    const claim = after(40, slow().approve());
    expect(stateOf(claim.reject(1))).toEqual(['open', 50]);
    expect(stateOf(after(5, claim).approve([4]))).toEqual(['approved', 95]);
    expect(stateOf(after(45, claim).reject(2))).toEqual(['open', 95]);
    expect(stateOf(after(6, claim).approve([5]))).toEqual(['expired', 95]);
  });

  it('keeps the stored expiry while it covers no item', () => {
    const claim = after(40, slow().approve()).reject(1);
    claim.changes = { covers: new Set(), stored: { status: 'approved', expiresAt: START + 50 * DAY } };
    expect(stateOf(claim)).toEqual(['open', 50]);
  });

  it('keeps it for a stricter item, while a quorum remains', () => {
    expect(stateOf(after(40, slow({ approvals: 4 }).approve([1, 2, 3, 4])).reject(1))).toEqual(['approved', 50]);
  });

  it('gains no time from approvals that never stood together, or once it is closed', () => {
    expect(stateOf(after(1, slow().approve([1, 2]).reject(1)).approve([3]))).toEqual(['open', 30]);
    expect(stateOf(slow().approve().reject(1, 2, 3))).toEqual(['rejected', 30]);
  });

  it('can be completed by another guardian for heirs too', () => {
    const claim = new Story().enrol('a', 'phone', waitingFor(180)).claim('inheritance').approve().match();
    expect(stateOf(after(200, claim).reject(1))[0]).toBe('open');
    expect(claim.approve([4]).match([4]).outlook()).toEqual({ a1: expect.any(Number) });
  });
});
