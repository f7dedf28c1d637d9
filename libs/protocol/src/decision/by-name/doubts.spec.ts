import { describe, expect, it } from '@jest/globals';
import { FederationSize } from '../../membership/federation-size.js';
import { deriveOwners } from '../owner/owner-state.js';
import { type Claim, DAY, QUORUM, START, Story, willFor } from '../story.fixture.js';
import { mayIdBeKnown, policiesWithHerContact } from './grounds.js';

const enrolled = () => new Story().enrolByName('a');
const doubtOf = (claim: Claim, manifestId = 'a1') => claim.version(manifestId).byName?.doubt;

describe('doubts', () => {
  it('remain until t guardians have more than a number', () => {
    const claim = enrolled().claim().approve().matchBackup('a', 'contact');
    expect(doubtOf(claim.matchBackup('a', 'kit', [1, 2]).matchBackup('a', 'member', [2, 5]))).toBe('contact-only');
    expect(doubtOf(claim.matchBackup('a', 'member', [3]))).toBeNull();
  });

  it('fall on every backup once those of several keys fit, also after she has taken both over', () => {
    const story = enrolled().enrolByName('b', 'planter');
    const claim = story.claim().approve().matchBackup('a').matchBackup('b', 'contact', [1, 2]);
    expect(doubtOf(claim)).toBeNull();
    claim.matchBackup('b', 'member', QUORUM);
    expect([doubtOf(claim), doubtOf(claim, 'b1')]).toEqual(['several-keys', 'several-keys']);
    story.wait(1).recover('a', 'new', claim.claimId).recover('b', 'new', claim.claimId);
    expect([doubtOf(claim), doubtOf(claim, 'b1')]).toEqual(['several-keys', 'several-keys']);
  });

  it('do not arise from two backups of one key', () => {
    const claim = enrolled().enrolByName('b').claim().approve().matchBackup('a').matchBackup('b');
    expect([doubtOf(claim), doubtOf(claim, 'b1')]).toEqual([null, null]);
  });

  it('fall on a version from after the earliest date of the loss, until an override brings hers back', () => {
    const story = enrolled().wait(2).renew('a').wait(1);
    const claim = story
      .claim()
      .approve()
      .matchBackup('a', 'kit', [1, 2], START + 3 * DAY);
    claim.matchBackup('a', 'kit', [3], START + DAY);
    expect(doubtOf(claim, 'a2')).toBe('after-loss');
    claim.override('phone', START + DAY).story.wait(8);
    expect([doubtOf(claim), doubtOf(claim, 'a2')]).toEqual([null, 'after-loss']);
    expect(claim.version('a1')).toMatchObject({ isClaimable: true, state: { status: 'releasable' } });
  });

  it('fall on a version from after the match, although she still had her phone then', () => {
    const story = enrolled().wait(1).renew('a');
    const claim = story.claim().approve().matchBackup('a');
    expect(doubtOf(claim, 'a2')).toBeNull();
    story.wait(1).renew('a');
    expect(doubtOf(claim, 'a3')).toBe('after-loss');
  });

  it('outlast the claim, unless she renews what it took over', () => {
    const story = enrolled().wait(1).recover('a', 'new').wait(1);
    expect(doubtOf(story.claim().approve().matchBackup('a'))).toBe('unrenewed');
    expect(doubtOf(story.renew('a').wait(1).claim().approve().matchBackup('a'), 'a2')).toBeNull();
  });
});

describe('the doubt of one version', () => {
  it('arises beside a backup with a sentence, which has none', () => {
    const claim = enrolled().enrol('b').claim().approve().matchBackup('a', 'contact');
    expect([doubtOf(claim), claim.version('b1').byName]).toEqual(['contact-only', null]);
  });

  it('is not lifted by the sentence of an earlier version', () => {
    const story = new Story().enrol('a').wait(1);
    story.byName.add('a');
    expect(doubtOf(story.renew('a').wait(8).claim().approve().matchBackup('a', 'contact'), 'a2')).toBe('contact-only');
  });

  it('follows from a report, although no match names a loss', () => {
    const claim = enrolled().wait(2).renew('a').wait(1).claim().approve().matchBackup('a');
    expect(doubtOf(claim.override('phone', START + DAY), 'a2')).toBe('after-loss');
  });

  it('does not follow from this claim’s own take-over', () => {
    const claim = enrolled().claim().approve().matchBackup('a');
    claim.story.wait(1).recover('a', 'new', claim.claimId);
    expect(doubtOf(claim)).toBeNull();
  });

  it('does not follow from a lower quorum', () => {
    const claim = enrolled().claim().approve().matchBackup('a');
    claim.story.reshare({ size: FederationSize.of(3, 2, 2) });
    expect(doubtOf(claim)).toBeNull();
  });
});

describe('the doubt about several keys', () => {
  const bothMatched = (story: Story) => story.wait(1).claim().approve().matchBackup('a').matchBackup('b');

  it('needs backups that t guardians have matched', () => {
    const claim = enrolled().enrolByName('b', 'planter').claim().approve();
    expect(doubtOf(claim.matchBackup('a', 'kit', [1, 2]).matchBackup('b', 'kit', [1, 2]))).toBe('contact-only');
  });

  it('does not arise from a namesake’s backup with a sentence', () => {
    expect(doubtOf(bothMatched(enrolled().enrol('b', 'namesake')))).toBeNull();
  });

  it.each([
    ['phone', 'new'],
    ['new', 'phone'],
  ])('does not arise between the keys %s and %s, which a recovery with a sentence links', (first, second) => {
    const story = new Story().enrolByName('a', first).enrolByName('b', second).enrol('link').wait(1);
    const claim = bothMatched(story.recover('link', 'new'));
    expect([doubtOf(claim), doubtOf(claim, 'b1')]).toEqual([null, null]);
  });

  it('does not arise from the former key of a backup that she has recovered and renewed', () => {
    const story = enrolled().wait(1).recover('a', 'new').wait(1).renew('a').enrolByName('b', 'new');
    expect(doubtOf(bothMatched(story), 'b1')).toBeNull();
  });

  it('stays if a recovery with a sentence links only the planter’s keys', () => {
    const story = enrolled().enrolByName('b', 'planter').enrol('his', 'planter').wait(1).recover('his', 'his next');
    expect(doubtOf(bothMatched(story))).toBe('several-keys');
  });

  it('stays if this claim itself installs one key on backups with a sentence of both', () => {
    const story = enrolled().enrolByName('b', 'planter').enrol('hers').enrol('his', 'planter');
    const claim = bothMatched(story);
    story.wait(1).recover('hers', 'new', claim.claimId).recover('his', 'new', claim.claimId);
    expect(doubtOf(claim)).toBe('several-keys');
  });

  it('stays when the quorum is lowered', () => {
    const claim = bothMatched(enrolled().enrolByName('b', 'planter'));
    claim.story.reshare({ size: FederationSize.of(3, 2, 2) });
    expect(doubtOf(claim)).toBe('several-keys');
  });
});

describe('a take-over by name', () => {
  const WILL = { inheritance: willFor().inheritance };

  it('proves no will', () => {
    const story = enrolled().enrol('w', 'phone', WILL);
    const claim = story.claim().approve().matchBackup('a');
    story.wait(1).recover('a', 'new', claim.claimId);
    expect(claim.derive().wills).toMatchObject([{ link: null, hasBackup: false }]);
  });

  it('is no link to a will, even once its version is erased', () => {
    const story = enrolled().enrol('w', 'phone', WILL).wait(1).recover('a', 'new');
    story.item('a').takeOvers = story.item('a').takeOvers.map((each) => ({ ...each, isByName: true }));
    story.byName.clear();
    const claim = story.renew('a').erase('a1').wait(1).claim().approve();
    story.wait(1).recover('a', 'third', claim.claimId);
    expect(claim.derive().wills).toMatchObject([{ link: null }]);
  });

  it('gives the planter no veto over her old or her new backups', () => {
    const story = new Story().enrol('old').enrolByName('a', 'planter').enrolByName('b', 'planter');
    story.enrol('left').wait(1).recover('old', 'new').recover('a', 'new').wait(1).enrol('fresh', 'new');
    const claim = story.wait(1).recover('b', 'accomplice').enrol('c', 'planter').wait(1).claim().approve();
    expect(claim.veto('b').veto('c').outlook()).toMatchObject({ old1: 5, left1: 5, fresh1: 5, b1: 'CLAIM_VETOED' });
  });

  it('keeps her vetoes, from before and after it', () => {
    const story = enrolled().enrol('left');
    const earlier = story.claim().approve().veto('left');
    const later = story.wait(1).recover('a', 'new').enrol('fresh', 'new').wait(1).claim().approve().veto('a');
    expect([earlier.outlook()['fresh1'], later.outlook()['left1']]).toEqual(['CLAIM_VETOED', 'CLAIM_VETOED']);
  });
});

const itemOf = (story: Story) => deriveOwners([story.item('a')], { kind: 'recovery' }, story.now)[0]!.items[0]!;

describe('an unattended update', () => {
  function unattended(story: Story): Story {
    const { commits, policies } = story.item('a');
    commits.push({ ...commits.pop()!, isUnattended: true });
    policies.at(-1)!.body.isUnattended = true;
    return story;
  }

  it('is no sign of life', () => {
    const item = itemOf(unattended(enrolled().wait(5).renew('a')));
    expect([item.signsOfLife().at(-1), item.lastTrustedSign(START + 9 * DAY)]).toEqual([START, START]);
  });

  it('does not waive her silence by being all that her key has signed', () => {
    const story = new Story().enrolByName('a', 'phone', willFor('notary', { silenceSeconds: 150 * 86_400 }));
    expect(unattended(story).heirs().matchBackup('a').warn().outlook()).toEqual({ a1: 150 });
  });
});

describe('grounds', () => {
  it('compare her former numbers, but none from after the loss', () => {
    const item = itemOf(enrolled().wait(1).renew('a').wait(1).change('a', { recovery: {} }));
    const numbers = (lostAt: number | null) =>
      policiesWithHerContact(item, lostAt, new Map()).map(({ body }) => body.number);
    expect([numbers(null), numbers(START + 2 * DAY), numbers(START - DAY)]).toEqual([[1, 2, 3], [1, 2], [1]]);
  });

  it('exclude an id that a claim may have seen while the backup had a sentence', () => {
    const story = new Story().enrol('a').wait(10);
    story.byName.add('a');
    const claimOn = (day: number) => [{ claimId: 'x', approvedAt: START + day * DAY, expiresAt: START + 40 * DAY }];
    const item = story.renew('a').item('a');
    expect([mayIdBeKnown(item, claimOn(9)), mayIdBeKnown(item, claimOn(10))]).toEqual([true, false]);
    expect(mayIdBeKnown(story.recover('a', 'new', 'x').item('a'), claimOn(9))).toBe(false);
  });
});
