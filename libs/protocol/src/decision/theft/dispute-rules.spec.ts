import { describe, expect, it } from '@jest/globals';
import { Story, willFor } from '../story.fixture.js';
import { copiesOf, mixedPolicies } from './choice.js';
import { stopsForHeirs, unsettledPolicies } from './dispute.js';
import { asSeenBy } from './reach.js';
import { day, divorced, heir, onlyWill, report, robbed, takeOverWill } from './theft.fixture.js';

const seen = (story: Story) => story.seenBy('inheritance')[0]!;
const naming = (names: string[], more: object = {}) =>
  willFor('', { executors: names.map((digest) => ({ digest })), ...more });

describe('a policy that her new key signed before the report', () => {
  /** The numbers of her policies that stop heirs. Her first is number 1, the thief's is 2, and her new key's follow. */
  function mixed(hers: object, his: object, ...later: object[]): number[] {
    const story = new Story().enrol('a', 'phone', hers).wait(21).change('a', his).wait(39).recover('a', 'new');
    for (const paths of later) story.renew('a', paths);
    const item = seen(report(story.wait(5)).story);
    return mixedPolicies(item, unsettledPolicies(item)).map(({ body }) => body.number);
  }

  it('stops heirs if it keeps a condition that he loosened, although it adds an heir of her own', () => {
    const strict = { silenceSeconds: 86_400 };
    expect(mixed(naming(['cara'], strict), naming(['cara']), naming(['cara', 'gina']))).toEqual([3]);
    expect(mixed(naming(['cara'], strict), naming(['cara']), naming(['cara', 'gina'], strict))).toEqual([]);
  });

  it('stops heirs if it keeps his leave for an heir to vote on her own claim', () => {
    const barred = willFor('', { executors: [{ digest: 'cara', guardianIndex: 2 }] });
    expect(mixed(barred, naming(['cara']), naming(['cara'], { silenceSeconds: 86_400 }))).toEqual([3]);
  });

  it('stands if it drops the path for heirs that he changed', () => {
    expect(mixed(naming(['cara']), naming(['cara', 'thief']), { recovery: {} })).toEqual([]);
  });

  it('stops nobody once a newer one has removed him', () => {
    const [hers, his, both] = [naming(['cara']), naming(['cara', 'thief']), naming(['cara', 'thief', 'gina'])];
    expect(mixed(hers, his, both)).toEqual([3]);
    expect(mixed(hers, his, both, naming(['cara', 'gina']))).toEqual([]);
  });

  it.each([
    [20, ['a policy 4']],
    [-1, []],
  ])('is disregarded as a copy only if she had conditions before the theft (day %i)', (since, copies) => {
    const story = robbed().recover('a', 'new').change('a', willFor('thief')).wait(5);
    expect([...copiesOf(seen(report(story, since).story)).keys()]).toEqual(copies);
  });

  it.each([
    [23, ['phone', 'phone']],
    [20, ['phone', 'phone', 'new']],
  ])('objects only once a permission has voided all his policies (from day %i)', (since, keys) => {
    const story = divorced()
      .change('a', naming(['thief']))
      .wait(4)
      .change('a', naming(['cara', 'thief']));
    story
      .wait(35)
      .recover('a', 'new')
      .change('a', naming(['cara', 'thief', 'gina']));
    const { claimId } = heir(report(story.wait(5)).story).override('phone', day(since));
    const [item] = asSeenBy([story.wait(90).item('a')], { kind: 'inheritance', claimIds: [claimId] });
    expect(stopsForHeirs(item!, [], story.now).map(({ by }) => by)).toEqual(keys);
  });
});

describe('her choice for a will', () => {
  const renewed = () => takeOverWill(report(robbed(onlyWill)).story.wait(90), 'a', 'new').renew('a', onlyWill('cara'));

  it('ends the dispute if the same key has renewed the will before', () => {
    const story = renewed().wait(1);
    expect(unsettledPolicies(seen(story))).toHaveLength(1);
    expect(unsettledPolicies(seen(story.choose('a', onlyWill('cara'))))).toEqual([]);
  });

  it.each([0, 1])('does not end it with the renewal of an earlier key, %i days before', (days) => {
    const story = takeOverWill(renewed().wait(days), 'a', 'ben', 'his').choose('a', onlyWill('ben'));
    expect(unsettledPolicies(seen(story))).toHaveLength(1);
  });
});

describe('a dispute', () => {
  it('objects from the report of its own key, and not from that of another', () => {
    const story = robbed();
    story.claim().approve().override('laptop', day(20));
    report(story.wait(5));
    expect(stopsForHeirs(seen(story), [], story.now)).toMatchObject([{ by: 'phone', receivedAt: day(65) }]);
  });

  it('does not bring back a delay that she had shortened before the theft', () => {
    const delay = (days: number) => ({ recovery: { delaySeconds: days * 86_400 } });
    const story = new Story().enrol('a', 'phone', delay(20)).wait(1).change('a', delay(10));
    story.wait(59).change('a', delay(2)).wait(40);
    report(story, 50);
    expect(story.claim().approve().outlook()).toEqual({ a1: 110 });
  });
});
