import { describe, expect, it } from '@jest/globals';
import { unavailableBackups } from '../../claims/unavailable-backups.js';
import { FederationSize } from '../../membership/federation-size.js';
import { foundedFederation } from '../../membership/members.fixture.js';
import { hasUnmatched, visibleVersions } from '../claim-views.js';
import { deriveOwners } from '../owner/owner-state.js';
import { type Claim, DAY, QUORUM, START, Story, willFor } from '../story.fixture.js';
import { findMatchedAt } from './backup-match.js';

const enrolled = (paths?: object) => new Story().enrolByName('a', 'phone', paths);

function shownTo(claim: Claim) {
  const { state, versions } = claim.derive();
  return {
    ids: visibleVersions(state, versions, claim.story.now).map(({ manifestId }) => manifestId),
    lost: unavailableBackups(claim.kind, versions, []).map(({ reason }) => reason),
    hasUnmatched: hasUnmatched(state, versions),
  };
}

describe('a recovery of a backup that is locked by a name', () => {
  it('gets nothing on papers alone, and learns only that something is unmatched', () => {
    const claim = enrolled().claim().approve([1, 2]);
    expect(shownTo(claim).hasUnmatched).toBe(false);
    claim.approve([3]).story.wait(5);
    expect(claim.outlook()).toEqual({ a1: 'NOT_APPROVED' });
    expect(shownTo(claim)).toEqual({ ids: [], lost: [], hasUnmatched: true });
  });

  it('waits from the last match that it needs, and outlasts that wait', () => {
    const claim = enrolled().claim().approve().matchBackup('a', 'kit', [1, 2]);
    claim.story.wait(30);
    expect(claim.matchBackup('a', 'member', [3]).outlook()).toEqual({ a1: 31 });
    expect(shownTo(claim)).toEqual({ ids: ['a1'], lost: [], hasUnmatched: false });
    claim.story.wait(30);
    expect(claim.outlook()).toEqual({ a1: 31 });
  });

  it.each<[string, (claim: Claim) => unknown]>([
    ['one guardian fewer', (claim) => claim.matchBackup('a', 'kit', [1, 2])],
    ['two grounds of one guardian', (claim) => claim.matchBackup('a', 'kit', [1, 2]).matchBackup('a', 'member', [2])],
    ['a guardian who has not approved', (claim) => claim.matchBackup('a', 'kit', [1, 2, 5])],
    ['a guardian who has since rejected', (claim) => claim.matchBackup('a').reject(3)],
    ['matches of another backup', (claim) => claim.matchBackup('b')],
    [
      'matches from before a theft',
      (claim) => [claim.matchBackup('a').story.reshare({ afterTheft: true }), claim.approve()],
    ],
    [
      'too few matches, once the quorum is lowered',
      (claim) => [
        claim.matchBackup('a', 'kit', [1, 2]).story.reshare({ size: FederationSize.of(3, 2, 2) }),
        claim.approve([1, 2]),
      ],
    ],
  ])('stays closed with %s', (_, act) => {
    const claim = enrolled().claim().approve([1, 2, 3, 4]);
    act(claim);
    claim.story.wait(5);
    expect(claim.outlook()).toEqual({ a1: 'NOT_APPROVED' });
    expect(shownTo(claim).ids).toEqual([]);
  });

  it('needs as many matches as she asked for approvals', () => {
    const claim = enrolled({ recovery: { approvals: 4 } })
      .claim()
      .approve([1, 2, 3, 4])
      .matchBackup('a');
    expect(shownTo(claim)).toMatchObject({ ids: [], hasUnmatched: true });
    expect(claim.matchBackup('a', 'kit', [4]).outlook()).toEqual({ a1: 1 });
  });

  it('keeps complete matches through an ordinary reshare', () => {
    const claim = enrolled().claim().approve().matchBackup('a');
    claim.story.reshare();
    expect(claim.outlook()).toEqual({ a1: 1 });
  });

  it('can be vetoed before it is matched', () => {
    const claim = enrolled().claim().approve().veto('a').matchBackup('a');
    expect(claim.outlook()).toEqual({ a1: 'CLAIM_VETOED' });
  });

  it('learns of a deletion only after the matches', () => {
    const claim = enrolled().wait(1).delete('a').wait(10).claim().approve();
    expect(shownTo(claim)).toEqual({ ids: [], lost: [], hasUnmatched: true });
    expect(shownTo(claim.matchBackup('a'))).toEqual({ ids: [], lost: ['deleted'], hasUnmatched: false });
  });

  it('waits seven days outside a trial, whatever she chose', () => {
    const story = new Story();
    story.membership = foundedFederation(5).membership;
    const hasty = { recovery: { delaySeconds: 0 } };
    const claim = story.enrolByName('a', 'phone', hasty).enrol('b', 'phone', hasty).claim().approve().matchBackup('a');
    expect(claim.outlook()).toEqual({ a1: 7, b1: 0 });
  });
});

describe.each([
  ['an appointed executor', { recovery: {} }],
  ['a named heir', willFor()],
])('%s', (_, paths) => {
  it('needs the matches too, and waits from them without a cap on guesses', () => {
    const [claim, atOnce] = [enrolled(paths).heirs(), enrolled(paths).heirs().matchBackup('a').warn()];
    expect(claim.outlook()).toEqual({ a1: 'NOT_MATCHED' });
    claim.story.wait(10);
    expect(claim.matchBackup('a', 'contact', [1, 2]).outlook()).toEqual({ a1: 'NOT_MATCHED' });
    claim.matchBackup('a', 'contact', [3]).warn();
    expect(shownTo(claim)).toMatchObject({ ids: [], hasUnmatched: false });
    expect(claim.outlook()).toEqual({ a1: Number(atOnce.outlook()['a1']) + 10 });
    expect(claim.version('a1').guessCap).toBeNull();
  });

  it('keeps the time waited in a continuation, once that is matched as well', () => {
    const first = enrolled(paths).heirs().matchBackup('a').warn();
    const second = first.story.wait(3).heirs(first);
    expect(second.outlook()).toEqual({ a1: 'NOT_MATCHED' });
    const [inherited, own] = [second.matchBackup('a').warn(), first].map(
      (each) => each.version('a1').state.heirs?.since,
    );
    expect(inherited).toBe(own);
  });
});

describe('dropping a sentence', () => {
  function dropped() {
    const story = new Story().enrol('a', 'phone', { recovery: {} }).wait(10);
    story.byName.add('a');
    return story.renew('a');
  }

  it('leaves an earlier claim the version with the sentence, for good', () => {
    const claim = dropped().wait(6.9).claim().approve();
    expect(claim.outlook()).toEqual({ a1: 'NOT_APPROVED', a2: 'BACKUP_SUPERSEDED' });
    claim.matchBackup('a', 'contact').story.wait(20);
    expect(claim.outlook()).toEqual({ a1: 17.9, a2: 'BACKUP_SUPERSEDED' });
    expect(claim.version('a1')).toMatchObject({ claimAgainAt: START + 17 * DAY, byName: { doubt: null } });
    expect(shownTo(claim)).toMatchObject({ ids: ['a1'], lost: [] });
  });

  it('takes effect for claims that open seven days later, however often she renews', () => {
    const claim = dropped().wait(6).renew('a').wait(1).claim().approve().matchBackup('a');
    expect(claim.outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED', a2: 'BACKUP_SUPERSEDED', a3: 18 });
  });

  it('brings back no older sentence because another claim has reported the last one', () => {
    const story = new Story().enrol('a', 'phone', { recovery: {} }).wait(2).renew('a').wait(1);
    story
      .claim()
      .approve()
      .override('phone', START + DAY);
    story.wait(1).recover('a', 'new').byName.add('a');
    const claim = story.wait(1).renew('a').wait(1).claim().approve().matchBackup('a');
    expect(claim.version('a1').isClaimable).toBe(false);
  });

  it('takes thirty days for heirs', () => {
    const claimable = (days: number) =>
      dropped()
        .wait(days)
        .heirs()
        .derive()
        .versions.flatMap((each) => (each.isClaimable ? each.manifestId : []));
    expect([claimable(29.9), claimable(30)]).toEqual([['a1'], ['a2']]);
  });

  it('gives nothing more to a claim that has opened the earlier version', () => {
    const story = new Story().enrol('a', 'phone', { recovery: {} });
    const claim = story.claim().approve();
    story.wait(1);
    claim.open('a1');
    story.byName.add('a');
    story.wait(1).renew('a');
    expect(claim.matchBackup('a').outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED', a2: 'BACKUP_SUPERSEDED' });
  });
});

describe('adding a sentence', () => {
  it('closes the earlier version, which an override brings back only with matches', () => {
    const story = enrolled().wait(1);
    story.byName.delete('a');
    const claim = story.renew('a').wait(1).claim().approve();
    expect(claim.outlook()).toEqual({ a1: 'BACKUP_SUPERSEDED', a2: 3 });
    claim.override('phone', START + DAY / 2).story.wait(8);
    expect(claim.outlook()['a1']).toBe('NOT_APPROVED');
    expect(claim.matchBackup('a', 'member', QUORUM).outlook()['a1']).toBe(11);
    expect(claim.version('a2').alongside).toEqual([]);
  });
});

describe('the progress of matching', () => {
  const progressOf = (claim: Claim) => claim.version('a1').byName;
  const lowerQuorum = ({ story }: Claim) => story.reshare({ size: FederationSize.of(3, 2, 2) });

  it('names each guardian who has matched, until a lower quorum starts it anew', () => {
    const claim = enrolled().claim().approve().matchBackup('a', 'kit', [1, 2]);
    expect(progressOf(claim)).toMatchObject({ isMatched: false, matchedBy: [1, 2] });
    lowerQuorum(claim);
    expect(progressOf(claim)).toMatchObject({ isMatched: false, matchedBy: [] });
  });

  it.each(['recovery', 'inheritance'] as const)('stays complete when the quorum is lowered (%s)', (kind) => {
    const claim = enrolled().claim(kind).approve().matchBackup('a');
    lowerQuorum(claim);
    expect(progressOf(claim)).toMatchObject({ isMatched: true, matchedBy: QUORUM });
  });

  it('stays complete after a release, although a theft has since cut the matches off', () => {
    const claim = enrolled().claim().approve().matchBackup('a');
    claim.story.wait(2);
    claim.open('a1').story.reshare({ afterTheft: true });
    expect(progressOf(claim)).toMatchObject({ isMatched: true, matches: [] });
  });

  it.each([
    [[1, 2], false],
    [[1, 2, 3], true],
    [[1, 2, 4], false],
    [[1, 2, 3, 4], true],
  ])('is complete for heirs with q guardians other than the executor, guardian 4: %j', (guardians, isMatched) => {
    const paths = willFor('notary', { executors: [{ digest: 'notary', guardianIndex: 4 }] });
    const claim = enrolled(paths).claim('inheritance').approve([1, 2, 3, 4]).matchBackup('a', 'kit', guardians);
    expect(progressOf(claim)?.isMatched).toBe(isMatched);
  });
});

describe('the earliest time at which any node can have had q matches', () => {
  function matchedAt(last: { issuedAt: number; knownAt: number }, needsMatch = true) {
    const { story, record, backupMatches } = enrolled().claim().approve().matchBackup('a');
    backupMatches.push({ ...backupMatches.pop()!, ...last });
    const item = deriveOwners([story.item('a')], { kind: 'recovery' }, story.now)[0]!.items[0]!;
    return findMatchedAt({ item, needsMatch }, record);
  }

  it.each([
    ['its signing, if it arrived late', { issuedAt: START + DAY, knownAt: START + 5 * DAY }],
    ['its arrival, if its signer’s clock is ahead', { issuedAt: START + 5 * DAY, knownAt: START + DAY }],
  ])('dates the last match from %s', (_, last) => {
    expect(matchedAt(last)).toBe(START + DAY);
  });

  it('does not exist for a version that needs no match', () => {
    expect(matchedAt({ issuedAt: START, knownAt: START }, false)).toBeNull();
  });
});
