import { describe, expect, it } from '@jest/globals';
import { unavailableBackups } from '../claims/unavailable-backups.js';
import { itemsAtStake, visibleWills } from './claim-views.js';
import { deriveOwners } from './owner/owner-state.js';
import { findRenaming, isBeyondOverride } from './renaming.js';
import { type Claim, DAY, QUORUM, START, Story, willFor } from './story.fixture.js';
import { followsWillTakeOver, willStatusOf } from './will-take-over.js';
import { isWillAtStake } from './wills.js';

/** Only these versions have the claimed name. */
function naming(claim: Claim, ...manifestIds: string[]): Claim {
  claim.changes = { covers: new Set(manifestIds) };
  return claim;
}

function toldTo(claim: Claim): string[] {
  const { versions, wills } = claim.derive();
  return unavailableBackups(claim.kind, versions, [], wills).map(({ backupId, reason }) => `${backupId} ${reason}`);
}

describe('a backup that was renewed on days 1 and 2', () => {
  const renewed = () => new Story().enrol('b').enrol('a').wait(1).renew('a').wait(1).renew('a').wait(1);
  const daysOf = (claim: Claim) =>
    claim.derive().versions.map(({ renamedAt }) => renamedAt && (renamedAt - START) / DAY);

  it.each([
    [['a1'], [1], ['a renamed']],
    [['a1', 'a2'], [null, 2], ['a renamed']],
    [['a1', 'a3'], [null, null], []],
    [['b1'], [null], []],
  ])('with %j under the claimed name was renamed on days %j', (named, days, told) => {
    const claim = naming(renewed().claim().approve(), ...named);
    expect([daysOf(claim), toldTo(claim)]).toEqual([days, told]);
  });

  it('is renamed anew by the first renewal after a version with the claimed name was recovered', () => {
    const story = renewed().recover('a', 'new');
    Object.assign(story.item('a').takeOvers[0]!, { manifestId: 'a1' });
    expect(daysOf(naming(story.claim(), 'a1'))).toEqual([1]);
    story.wait(1).renew('a').wait(1).renew('a');
    expect(daysOf(naming(story.claim(), 'a1'))).toEqual([4]);
    expect(daysOf(naming(story.claim(), 'a2'))).toEqual([2]);
  });

  it('is not renamed if its current version is only missing or damaged here', () => {
    expect(toldTo(naming(renewed().erase('a3').claim(), 'a1', 'a2'))).toEqual(['a damaged']);
    const claim = renewed().claim();
    claim.changes = { covers: new Set(['a2']), damaged: ['a3'] };
    expect(daysOf(claim)).toEqual([null]);
  });

  it('is not renamed if only a void version has the claimed name', () => {
    expect(
      daysOf(
        naming(
          renewed()
            .undatedOverride('a', 'phone', START + DAY)
            .heirs(),
          'a3',
        ),
      ),
    ).toEqual([null]);
  });

  it('is at stake once an override is signed, and then opens only the version with the claimed name', () => {
    const claim = naming(renewed().claim().approve(), 'a1');
    expect(itemsAtStake(claim.derive().versions)).toEqual([]);
    expect(itemsAtStake(claim.override('phone', START + 1).derive().versions)).toHaveLength(1);
    expect(claim.outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED' });
    claim.story.wait(7);
    expect([claim.outlook(), toldTo(claim)]).toEqual([{ a1: expect.any(Number) }, []]);
  });

  it('is shown as renamed only to an heir whom it names', () => {
    expect(toldTo(naming(renewed().heirs(), 'a1', 'b1'))).toEqual(['a renamed']);
    const stranger = renewed().claim('inheritance').approve().match(QUORUM, ['a'], 'stranger');
    expect(toldTo(naming(stranger, 'a1'))).toEqual([]);
  });

  it('stays renamed for its owner after a deletion, which heirs learn of only if they get nothing else', () => {
    const story = renewed().delete('a');
    const claims = [naming(story.claim(), 'a1'), naming(story.heirs(), 'a1'), naming(story.heirs(), 'a1', 'b1')];
    expect(claims.map(toldTo)).toEqual([['a renamed'], ['a deleted'], []]);
  });
});

describe('a renamed will', () => {
  const enrolled = () => new Story().enrol('b').enrol('w', 'phone', { inheritance: willFor().inheritance }).wait(1);
  function recoveryIn(story: Story): Claim {
    const claim = naming(story.claim().approve(), 'b1', 'w1');
    claim.changes = { ...claim.changes, wills: { matches: [], warnedAt: new Map([['w', story.now]]) } };
    story.wait(1).recover('b', 'new', claim.claimId);
    return claim;
  }
  function viewOf(claim: Claim) {
    const { state, wills } = claim.derive();
    const [will, { now }] = [wills[0]!, claim.story];
    const shown = visibleWills(state, wills, now).map(({ manifestId }) => manifestId);
    return [
      willStatusOf(state, will, now),
      followsWillTakeOver(state, will, now),
      isWillAtStake(will),
      shown,
      toldTo(claim),
    ];
  }

  it('is taken over only once an override has voided the renaming', () => {
    const claim = recoveryIn(enrolled());
    claim.story.wait(1).renew('w', willFor()).wait(30);
    expect(viewOf(claim)).toEqual(['vetoed', false, true, [], ['w renamed']]);
    claim.override('phone', START + 1).story.wait(7);
    expect(viewOf(claim)).toEqual(['ready', true, true, ['w1'], []]);
  });

  it('is at stake under a later claim only once an override is signed', () => {
    const claim = recoveryIn(enrolled().renew('w').wait(1));
    expect(viewOf(claim)).toEqual(['vetoed', false, false, [], ['w renamed']]);
    expect(viewOf(claim.override('phone', START + 1))).toEqual(['vetoed', false, true, [], ['w renamed']]);
  });

  it('stays taken over if its new key renames it', () => {
    const claim = recoveryIn(enrolled());
    claim.story.wait(30).recover('w', 'new', claim.claimId).renew('w');
    Object.assign(claim.story.item('w').takeOvers[0]!, { isUnopened: true });
    expect(viewOf(claim)).toEqual(['taken-over', false, true, ['w1'], []]);
  });
});

it('puts an item beyond an override that is dated at or after its renaming', () => {
  expect([undefined, 4, 5].map((since) => isBeyondOverride({ renamedAt: 5 }, since))).toEqual([false, false, true]);
  expect(isBeyondOverride({ renamedAt: null }, 5)).toBe(false);
});

it('finds no renaming if only a dropped renewal had the claimed name', () => {
  const story = new Story().enrol('a').wait(1).renew('a').wait(1);
  story.item('a').dropped = new Map([['a2', story.now]]);
  const { record } = naming(story.wait(1).claim(), 'a2');
  const [owner] = deriveOwners([story.item('a')], { kind: 'recovery' }, story.now);
  expect(findRenaming(owner!.items[0]!, record)).toBeNull();
});
