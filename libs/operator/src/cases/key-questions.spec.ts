import { describe, expect, it } from '@jest/globals';
import { datedOverridesOf, type KeyOverride } from '@wardkeep/protocol/internal';
import { willFor, type Claim } from '../../../protocol/src/decision/story.fixture.js';
import { day, divorced, heir, report, robbed } from '../../../protocol/src/decision/theft/theft.fixture.js';
import { questionsOnItems, questionsOnUnusedReports, taskOfQuestion } from './key-questions.js';

const questionsOf = (claim: Claim, elsewhere: KeyOverride[] = []) => {
  const { versions, wills } = claim.derive();
  return questionsOnItems(claim.record, [...versions, ...wills], elsewhere);
};
const kindsOf = (...args: Parameters<typeof questionsOf>) => questionsOf(...args).map(({ kind }) => kind);

describe('a dispute', () => {
  it('is asked once for each key, until the claim has its own override', () => {
    const story = robbed().enrol('b').change('b', willFor('thief')).wait(5);
    const { claimId } = report(story);
    report(story, 20.5);
    const claim = heir(story);
    expect(questionsOf(claim)).toMatchObject([
      { kind: 'dispute', ownerKey: 'phone', backupIds: ['a', 'b'], since: day(20), claimId, proposesAdoption: false },
    ]);
    expect(kindsOf(claim.override('phone', day(20)))).toEqual([]);
  });

  it('proposes the date of a report whose recovery opened a backup, and only to heirs', () => {
    const story = robbed().enrol('b', 'phone', willFor('cara'));
    report(story, 5);
    const { claimId } = report(story);
    story.wait(7).recover('b', 'new', claimId).wait(5);
    expect(questionsOf(heir(story))).toMatchObject([{ claimId, since: day(20), proposesAdoption: true }]);
    expect(questionsOf(story.claim().approve())).toMatchObject([{ kind: 'dispute', proposesAdoption: false }]);
  });

  it('is asked for a covered veto or deletion, and not for a report that covers nothing or was revoked', () => {
    const story = divorced();
    const first = report(story);
    const claim = story.claim().approve();
    expect(kindsOf(claim)).toEqual([]);
    expect(kindsOf(story.claim().approve().veto('a'))).toEqual(['dispute']);
    story.delete('a');
    expect(kindsOf(claim)).toEqual(['dispute']);
    first.revoke();
    expect(kindsOf(claim)).toEqual([]);
  });
});

it('asks about each new change after the certified death, until an override covers it', () => {
  const story = divorced();
  story.diedAt = day(21);
  const claim = heir(story.wait(5));
  expect(kindsOf(claim)).toEqual([]);
  story.renew('a', willFor('cara'));
  const [first] = questionsOf(claim);
  expect(first).toMatchObject({ kind: 'late-change', ownerKey: 'phone', claimId: null });
  story.wait(1).delete('a');
  expect(taskOfQuestion(questionsOf(claim)[0]!).occasion).not.toBe(taskOfQuestion(first!).occasion);
  expect([kindsOf(story.claim().approve()), kindsOf(claim.override('phone', day(21)))]).toEqual([[], []]);
});

it('warns of a report under another name only if the key has changed the item since its date', () => {
  const elsewhere = (since: number) =>
    report(divorced(), since)
      .story.item('a')
      .overrides.map((each) => ({ ...each, claimId: 'other' }));
  const claim = heir(robbed());
  expect([kindsOf(claim, elsewhere(20)), kindsOf(claim, elsewhere(22))]).toEqual([['other-name'], []]);
});

it('asks whether to revoke the standing reports of a claim that opened nothing', () => {
  const claim = report(divorced().enrol('b'));
  const tasks = () => questionsOnUnusedReports(datedOverridesOf(claim, claim.story.membership)).map(taskOfQuestion);
  expect(tasks()).toMatchObject([{ kind: 'question', question: 'unused-report', backupIds: ['a', 'b'] }]);
  claim.revoke();
  expect(tasks()).toEqual([]);
});
