import { describe, expect, it } from '@jest/globals';
import { unavailableBackups } from '../../claims/unavailable-backups.js';
import { deriveOwners } from '../owner/owner-state.js';
import { type Claim, DAY, QUORUM, START, Story } from '../story.fixture.js';
import { hasLaterClaim } from './later-claim.js';

const LOST_AT = START + DAY;
const matched = (story: Story, guardians = QUORUM, lostAt: number | null = LOST_AT) =>
  story.wait(1).claim().approve().matchBackup('a', 'kit', guardians, lostAt);
const firstClaim = () => matched(new Story().enrolByName('a').wait(1));
const fateIn = (claim: Claim) => claim.derive().versions.map(({ unclaimable }) => unclaimable);

describe('when she loses the device of her recovery, and claims again', () => {
  it('opens only to the later claim, and tells the earlier one that it needs a new claim', () => {
    const first = firstClaim();
    const second = matched(first.story);
    first.story.wait(8);
    expect([fateIn(first), fateIn(second)]).toEqual([['later-claim'], [null]]);
    expect(unavailableBackups('recovery', first.derive().versions, [])).toEqual([{ backupId: 'a', reason: 'expired' }]);
  });

  it('does not open again what the earlier claim has taken over', () => {
    const first = firstClaim();
    first.story.wait(8).recover('a', 'new', first.claimId);
    expect(fateIn(first)).toEqual([null]);
    matched(first.story);
    expect(fateIn(first)).toEqual(['later-claim']);
  });

  it('takes q different guardians of one claim, who heard of a loss', () => {
    const first = firstClaim();
    const [one, ...others] = QUORUM;
    matched(first.story, others).matchBackup('a', 'member', others, LOST_AT);
    matched(first.story, [one!]);
    matched(first.story, QUORUM, null);
    expect(fateIn(first)).toEqual([null]);
  });

  it('leaves two claims open that guardians matched side by side', () => {
    const story = new Story().enrolByName('a').wait(2);
    const claims = [story.claim().approve(), story.claim().approve()];
    for (const index of QUORUM)
      for (const claim of claims) claim.matchBackup('a', 'kit', [index], LOST_AT).story.wait(0.1);
    expect(claims.map(fateIn)).toEqual([[null], [null]]);
  });

  it('leaves a backup with a sentence to both', () => {
    const first = matched(new Story().enrol('a').wait(1));
    matched(first.story);
    expect(fateIn(first)).toEqual([null]);
  });

  it('is not ended by its own further matches', () => {
    const first = firstClaim();
    first.story.wait(1);
    expect(fateIn(first.matchBackup('a', 'member', QUORUM, LOST_AT))).toEqual([null]);
  });

  it('leaves a claim open that has not had its matches yet', () => {
    const first = matched(new Story().enrolByName('a').wait(1), [1, 2]);
    matched(first.story);
    expect(fateIn(first)).toEqual([null]);
  });

  it.each([
    [0, null],
    [1, 'later-claim'],
  ])('counts only matches after those of the first claim: %i ms later', (ms, fate) => {
    const first = firstClaim();
    first.story.now += ms;
    first.story.claim().approve().matchBackup('a', 'kit', QUORUM, LOST_AT);
    expect(fateIn(first)).toEqual([fate]);
  });

  it.each([true, false])('takes a renamed backup only from a claim that has opened it: %s', (isOpened) => {
    const { story, record } = matched(new Story().enrolByName('a').wait(0.5).renew('a').wait(1));
    matched(story);
    const renamed = { ...story.item('a'), otherNames: new Set(['a1']) };
    const item = deriveOwners([renamed], { kind: 'recovery' }, story.now)[0]!.items[0]!;
    const opening = { size: story.membership.size, isOpened };
    expect(hasLaterClaim({ item, version: item.versions[1]! }, record, opening)).toBe(isOpened);
  });
});
