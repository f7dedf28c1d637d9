import { describe, expect, it } from '@jest/globals';
import { policiesAtLoss } from '../../inheritance/plan-audience.js';
import { deriveOwners } from '../owner/owner-state.js';
import { candidatePolicies, findPolicyChoice } from '../policy-choice.js';
import { DAY, QUORUM, START, Story, willFor } from '../story.fixture.js';
import { agreedLosses, policiesWithHerContact } from './grounds.js';

const LOST_AT = START + 20 * DAY;
const [ENROLLED, HERS, THIEFS] = [willFor('ben'), willFor('cara'), willFor('thief')];

/** Policy 2 is hers. A thief signs policy 3 the day after her loss, and she claims a year later. */
const robbed = (paths: object = THIEFS) =>
  new Story().enrolByName('a', 'phone', ENROLLED).wait(10).change('a', HERS).wait(11).change('a', paths).wait(365);
const matched = (story: Story, lostAt: number | null = LOST_AT, id = 'a') =>
  story.claim().approve().matchBackup(id, 'kit', QUORUM, lostAt);
const recovered = (story: Story, lostAt: number | null = LOST_AT, key = 'new', id = 'a') => {
  const { claimId } = matched(story, lostAt, id);
  return story.wait(7).recover(id, key, claimId).wait(1);
};

const itemOf = (story: Story, id = 'a') =>
  deriveOwners([...story.items.values()], { kind: 'recovery' }, story.now)
    .flatMap(({ items }) => items)
    .find(({ record }) => record.backupId === id)!;
const numbersOf = (policies: readonly { body: { number: number } }[]) => policies.map(({ body }) => body.number);

describe('her choice after a recorded loss', () => {
  function offered(story: Story, lostAt: number | null = null) {
    const item = itemOf(story);
    const version = item.versions[0]!;
    const candidates = candidatePolicies(item, version, story.now, lostAt);
    const compared = candidates.map((each) => ({ ...each, content: JSON.stringify(each.body.paths) }));
    const choice = findPolicyChoice(compared, version);
    return choice?.offered.map(({ body, isAfterLoss }) => `${body.number}${isAfterLoss ? '?' : ''}`).join(' ');
  }

  it('is open however old the change is, until she has answered', () => {
    const story = recovered(robbed());
    expect(offered(story)).toBe('2 3?');
    expect(offered(story.choose('a', HERS))).toBeUndefined();
  });

  it('is not needed without a loss, or if nothing changed after it', () => {
    expect([offered(recovered(robbed(), null)), offered(recovered(robbed(HERS)))]).toEqual([undefined, undefined]);
  });

  it('offers her own policy, and not his copy of it', () => {
    expect(offered(recovered(robbed().change('a', HERS).wait(40)))).toBe('2 3?');
  });

  it('passes to her next recovery if she never answered', () => {
    const story = recovered(robbed()).wait(100);
    expect(offered(recovered(story, story.now, 'newer'))).toBe('2 3?');
  });

  it('follows a loss that the claim recorded for another of her backups', () => {
    expect(offered(robbed().recover('a', 'new'), LOST_AT)).toBe('2 3?');
  });
});

describe('the numbers that a later claimant can state', () => {
  const grounds = (story: Story, id = 'a') =>
    numbersOf(
      policiesWithHerContact(itemOf(story, id), null, agreedLosses([...story.items.values()], story.membership)),
    );

  it('exclude the thief’s once she has taken over, and include the one that she chooses', () => {
    const story = recovered(robbed());
    expect(grounds(story)).toEqual([1, 2]);
    expect(grounds(story.choose('a', HERS))).toEqual([1, 4]);
  });

  it('exclude one that she chose against, also without a record of the loss', () => {
    expect(grounds(recovered(robbed(), null).choose('a', HERS))).toEqual([1, 4]);
  });

  it('exclude the thief’s on her other backup', () => {
    const story = new Story().enrolByName('a').enrolByName('b').wait(21).change('b', { recovery: {} }).wait(100);
    expect(grounds(recovered(story), 'b')).toEqual([1]);
  });

  it('keep hers against an early date from too few guardians, or from a claim that took nothing over', () => {
    const story = robbed();
    matched(story, START);
    const { claimId } = matched(story).matchBackup('a', 'kit', [1, 2], START);
    expect(grounds(story.recover('a', 'new', claimId))).toEqual([1, 2]);
  });

  it('keep hers against a namesake who installs her key on his own backup', () => {
    const story = recovered(robbed().enrolByName('b', 'his'), null, 'phone', 'b');
    expect(grounds(recovered(story, START, 'his next', 'b'))).toEqual([1, 2, 3]);
  });

  it('keep the one that she enrolled, whoever takes over', () => {
    expect(grounds(recovered(robbed(), START - DAY).choose('a', THIEFS))).toEqual([1, 4]);
  });
});

describe('her address at the time of the loss', () => {
  const warned = (story: Story) =>
    numbersOf(policiesAtLoss(story.item('a'), itemOf(story).versions[0]!.policies, story.now));

  it('is warned from the first match, and for 30 days if nothing is taken over', () => {
    const story = robbed();
    expect(warned(story)).toEqual([]);
    story.claim().matchBackup('a', 'kit', [1], LOST_AT);
    expect([warned(story.wait(29)), warned(story.wait(1))]).toEqual([[2], []]);
  });

  it('is warned after a take-over, until her new key has signed a policy', () => {
    const story = recovered(robbed()).wait(100);
    expect(warned(story)).toEqual([2]);
    expect(warned(story.choose('a', HERS))).toEqual([]);
  });
});
