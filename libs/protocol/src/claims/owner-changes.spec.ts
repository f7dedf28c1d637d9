import { describe, expect, it } from '@jest/globals';
import { Story, willFor } from '../decision/story.fixture.js';
import { findReplacedPolicy, isAnnouncedLoosening, isAnnouncedReplacement } from './owner-changes.js';

describe('isAnnouncedReplacement', () => {
  const recovered = () => new Story().enrol('a').wait(9).recover('a', 'new');

  it.each([
    ['an enrolment', () => new Story().enrol('a'), false],
    ['a renewal', () => new Story().enrol('a').renew('a'), true],
    ['a recovery’s own renewal', () => recovered().wait(1).renew('a'), false],
    ['the next renewal by its key', () => recovered().renew('a').renew('a'), true],
    ['its key’s first renewal after more than a day', () => recovered().wait(1.001).renew('a'), true],
  ])('judges %s', (_, tell, isAnnounced) => {
    const item = tell().item('a');
    expect(isAnnouncedReplacement(item, item.commits.at(-1)!)).toBe(isAnnounced);
  });

  it('announces the replacement of a will that was taken over unopened', () => {
    const item = recovered().renew('a').item('a');
    const takeOvers = item.takeOvers.map((each) => ({ ...each, isUnopened: true }));
    expect(isAnnouncedReplacement({ ...item, takeOvers }, item.commits[1]!)).toBe(true);
  });
});

describe('isAnnouncedLoosening', () => {
  const recovery = (conditions: object) => ({ recovery: conditions });

  it.each([
    ['the same conditions', willFor(), willFor(), false],
    ['a longer delay', recovery({ delaySeconds: 5 }), recovery({ delaySeconds: 6 }), false],
    ['a shorter delay', recovery({ delaySeconds: 5 }), recovery({ delaySeconds: 4 }), true],
    ['fewer approvals', recovery({ approvals: 5 }), recovery({}), true],
    ['admitting heirs', recovery({ heirs: false }), recovery({}), true],
    ['a new path', recovery({}), willFor('', { executors: [] }), true],
    ['another beneficiary', willFor(), willFor('thief'), true],
    ['a first beneficiary', willFor('', { executors: [] }), willFor('thief'), true],
    ['a stand-in', willFor(), willFor('notary', { standIn: true }), true],
  ])('judges %s, whatever was staged in between', (_, before, after, isAnnounced) => {
    const story = new Story().enrol('a', 'phone', before).stage('a', after).change('a', after);
    const policy = story.item('a').policies.at(-1)!;
    expect(isAnnouncedLoosening(policy, findReplacedPolicy(story.item('a'), policy)!, story.membership)).toBe(
      isAnnounced,
    );
  });
});

describe('findReplacedPolicy', () => {
  it('does not let two policies with one number hide each other', () => {
    const item = new Story().enrol('a').change('a', willFor('thief')).item('a');
    item.policies.push({ ...item.policies[1]!, id: 'twin' });
    expect(item.policies.map((each) => findReplacedPolicy(item, each)?.id)).toEqual([
      undefined,
      'a policy 1',
      'a policy 2',
    ]);
  });
});
