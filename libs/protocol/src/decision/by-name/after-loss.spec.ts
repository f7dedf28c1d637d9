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

describe('the task to override a lost key', () => {
  const beforeLoss = () => new Story().enrolByName('a').wait(0.5);

  it('waits for the last match', () => {
    const claim = stolen().renew('a').wait(1).claim().approve().matchBackup('a', 'kit', [1, 2], LOST_AT);
    expect(changeIn(claim)).toBeNull();
    expect(changeIn(claim.matchBackup('a', 'kit', [3], LOST_AT))?.toOverride).toEqual(OF_PHONE);
  });

  it.each(['unmatched', 'with a sentence'])('does not spread to her other backup that is %s', (id) => {
    const claim = matched(beforeLoss().enrolByName('unmatched').enrol('with a sentence').wait(2).renew('a').renew(id));
    expect(findChangeAfterLoss(id, claim.derive().versions, viewerOf(claim))).toBeNull();
  });

  it('arises also if the thief has added a sentence', () => {
    const story = stolen();
    story.byName.clear();
    expect(changeIn(matched(story.renew('a')))).toEqual({ toOverride: OF_PHONE, hasEarlier: true });
  });

  it('arises from the deletion of a backup that she had renewed', () => {
    const claim = matched(beforeLoss().renew('a').wait(2).delete('a').wait(8));
    expect(changeIn(claim)).toEqual({ toOverride: OF_PHONE, hasEarlier: false });
  });

  it('does not arise for a backup that she had closed herself', () => {
    expect(changeIn(matched(beforeLoss().delete('a').wait(2).change('a', { recovery: {} }).wait(8)))).toBeNull();
  });

  it('does not arise from an uncommitted renewal', () => {
    expect(changeIn(matched(stolen().stage('a', { recovery: {} })))).toBeNull();
  });

  it('promises no earlier version if her own renewal replaced it, on a node that lacks the renewal', () => {
    const story = beforeLoss().renew('a').erase('a2').wait(2).change('a', { recovery: {} });
    expect(changeIn(matched(story))).toEqual({ toOverride: OF_PHONE, hasEarlier: false });
  });

  it('promises nothing more once her last version is back, in whatever order the versions are listed', () => {
    const claim = matched(beforeLoss().renew('a').wait(2).renew('a')).override('phone', LOST_AT);
    claim.story.wait(8);
    const found = findChangeAfterLoss('a', claim.derive().versions.toReversed(), viewerOf(claim));
    expect(found).toEqual({ toOverride: null, hasEarlier: false });
  });

  it.each([
    ['at', START, LOST_AT],
    ['just after', START + 1, START + 1],
  ])('takes the earliest date that leaves her a version, if one is %s her enrolment', (_, lostAt, since) => {
    const claim = matched(stolen().renew('a')).matchBackup('a', 'member', [1], lostAt);
    expect(changeIn(claim)?.toOverride).toEqual({ ownerKey: 'phone', since });
  });

  it('ends once a report covers every act since the loss, whichever claim made it', () => {
    const story = beforeLoss().change('a', { recovery: {} }).wait(2).change('a', { recovery: {} });
    story.claim().approve().override('phone', LOST_AT);
    expect(changeIn(matched(story))).toEqual({ toOverride: null, hasEarlier: false });
  });

  it.each([
    ['ends', 'phone', null],
    ['stays', 'another key', OF_PHONE],
  ])('%s if guardians override %s from a later date', (_, key, toOverride) => {
    const claim = matched(stolen().renew('a')).override(key, START + 2.5 * DAY);
    expect(changeIn(claim)?.toOverride).toEqual(toOverride);
  });

  it('ends once her new key has renewed the backup whose conditions the thief changed', () => {
    const story = recovered(matched(stolen().change('a', { recovery: {} }))).renew('a');
    expect(changeIn(matched(story, null))).toBeNull();
  });

  it('ends with her renewal also on a node that has only its commit, and got that first', () => {
    const story = recovered(matched(stolen().renew('a')))
      .renew('a')
      .erase('a3');
    const { commits } = story.item('a');
    commits.push(...commits.splice(1, 1));
    expect(changeIn(matched(story, null))).toBeNull();
  });

  it('outlasts the take-over', () => {
    const claim = matched(stolen().renew('a'));
    recovered(claim);
    expect(changeIn(claim)?.toOverride).toEqual(OF_PHONE);
  });

  it('names the key that a claim installed only to a later claim', () => {
    const claim = matched(stolen());
    const story = recovered(claim);
    const since = story.now;
    story.wait(1).change('a', { recovery: {} });
    expect(changeIn(claim)).toBeNull();
    expect(changeIn(matched(story, since))?.toOverride).toEqual({ ownerKey: 'new', since });
  });

  it('names first the key that was misused first', () => {
    const story = recovered(matched(stolen().change('a', { recovery: {} })));
    const secondLoss = story.now;
    expect(changeIn(matched(story.wait(1).renew('a'), secondLoss))?.toOverride).toEqual(OF_PHONE);
  });

  it('gives heirs the date that t guardians recorded, and not an earlier one of fewer', () => {
    const story = recovered(matched(stolen().renew('a')).matchBackup('a', 'member', [1, 2], START + DAY / 2));
    expect(changeIn(story.heirs().matchBackup('a'))?.toOverride).toEqual(OF_PHONE);
  });

  it('does not arise for heirs if the recorded loss precedes every version', () => {
    const story = recovered(matched(stolen().renew('a'), START - DAY));
    expect(changeIn(story.heirs().matchBackup('a'))).toBeNull();
  });
});
