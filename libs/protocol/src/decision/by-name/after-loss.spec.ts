import { describe, expect, it } from '@jest/globals';
import { goneAfterMatch } from '../../claims/unavailable-backups.js';
import { type Claim, DAY, QUORUM, START, Story } from '../story.fixture.js';
import { findChangeAfterLoss } from './after-loss.js';
import { findAgreedLoss, findRecordedLoss } from './recorded-losses.js';

const LOST_AT = START + DAY;
const OF_PHONE = { ownerKey: 'phone', since: LOST_AT };
const stolen = () => new Story().enrolByName('a').wait(2);
const matched = (story: Story, lostAt: number | null = LOST_AT) =>
  story.wait(1).claim().approve().matchBackup('a', 'kit', QUORUM, lostAt);
const viewerOf = ({ claimId, kind, story }: Claim) => ({ claimId, kind, size: story.membership.size });
const changeIn = (claim: Claim) => findChangeAfterLoss('a', claim.derive().versions, viewerOf(claim));
const recovered = (claim: Claim) => claim.story.wait(8).recover('a', 'new', claim.claimId).wait(1);
function goneIn(claim: Claim): string[] {
  const { state, versions } = claim.derive();
  return goneAfterMatch(state, versions, viewerOf(claim)).map(({ reason }) => reason);
}

describe('a change after the loss', () => {
  it('asks for an override of a renewal, until that has brought her version back', () => {
    const claim = matched(stolen().renew('a')).matchBackup('a', 'member', [1], 0);
    expect(changeIn(claim)).toEqual({ toOverride: OF_PHONE, hasEarlier: true });
    expect(changeIn(claim.override('phone', LOST_AT))).toEqual({ toOverride: null, hasEarlier: true });
    claim.story.wait(8);
    expect(changeIn(claim)).toEqual({ toOverride: null, hasEarlier: false });
  });

  it('asks for one of new conditions', () => {
    const claim = matched(stolen().change('a', { recovery: {} }));
    expect(changeIn(claim)).toEqual({ toOverride: OF_PHONE, hasEarlier: false });
    const story = recovered(claim);
    expect(changeIn(matched(story, null))?.toOverride).toEqual(OF_PHONE);
    expect(changeIn(matched(story.choose('a', { recovery: {} }), null))).toBeNull();
  });

  it('asks for one of a deletion, and tells her with the match', () => {
    const claim = stolen().delete('a').enrol('other').wait(8).claim().approve();
    expect([changeIn(claim), goneIn(claim)]).toEqual([null, []]);
    claim.matchBackup('a', 'kit', QUORUM, LOST_AT);
    expect([changeIn(claim)?.toOverride, goneIn(claim)]).toEqual([OF_PHONE, ['deleted']]);
  });

  it('asks for one of a renaming, unless that was her own', () => {
    const renamed = (lostAt: number) => {
      const claim = matched(stolen().renew('a').wait(2).renew('a'), lostAt);
      claim.changes = { covers: new Set(['a1']) };
      return [changeIn(claim)?.toOverride, goneIn(claim)];
    };
    expect(renamed(LOST_AT)).toEqual([OF_PHONE, ['renamed']]);
    expect(renamed(START + 3 * DAY)).toEqual([undefined, ['renamed']]);
  });

  it('is none if she made it before the loss, or if the backup itself is later', () => {
    const closed = matched(stolen().delete('a').enrol('other').wait(8), START + 3 * DAY);
    expect([changeIn(closed), goneIn(closed)]).toEqual([null, []]);
    expect(changeIn(matched(stolen().renew('a'), START + 3 * DAY))).toBeNull();
    expect(changeIn(matched(stolen().renew('a'), START - DAY))).toBeNull();
  });
});

describe('a loss that an earlier recovery recorded', () => {
  const afterTheft = () => recovered(matched(stolen().renew('a')));

  it('keeps the task and the reason for her next claim and for her heirs', () => {
    const story = afterTheft();
    for (const claim of [matched(story, story.now), story.heirs().matchBackup('a')])
      expect([changeIn(claim), claim.version('a2').byName?.doubt]).toEqual([
        { toOverride: OF_PHONE, hasEarlier: true },
        'after-loss',
      ]);
  });

  it('says nothing against her new key', () => {
    const claim = matched(afterTheft().renew('a'), null);
    expect([changeIn(claim), claim.version('a3').byName?.doubt]).toEqual([null, null]);
  });

  it('counts only if that claim took the backup over, under this name', () => {
    const { story } = matched(stolen().renew('a'));
    expect(changeIn(matched(story, null))).toBeNull();
    expect(findRecordedLoss({ ...afterTheft().item('a'), otherNames: new Set(['a2']) }, 'phone')).toBeNull();
  });

  it("lets heirs go back no further than t guardians' date", () => {
    const story = recovered(matched(stolen().renew('a')).matchBackup('a', 'member', [1, 2], START));
    const item = story.item('a');
    expect([findRecordedLoss(item, 'phone'), findAgreedLoss(item, 'phone', story.membership.size)]).toEqual([
      START,
      LOST_AT,
    ]);
  });
});
