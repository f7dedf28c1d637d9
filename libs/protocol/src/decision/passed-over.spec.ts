import { describe, expect, it } from '@jest/globals';
import { START, Story, willFor } from './story.fixture.js';

const claimable = (story: Story, kind: 'recovery' | 'inheritance' = 'inheritance') =>
  story
    .claim(kind)
    .derive()
    .versions.flatMap(({ isClaimable, manifestId }) => (isClaimable ? [manifestId] : []));

function takeOver(story: Story, key: string, manifestId = 'a1'): Story {
  const item = story.wait(1).item('a');
  item.takeOvers.push({ claimId: `claim of ${key}`, manifestId, ...story.act('a', key) });
  item.ownerKey = key;
  return story.wait(1);
}

describe('when an owner takes over the version before a thief’s, and does not renew it', () => {
  const recovered = (story = new Story().enrol('a')) => takeOver(story.wait(1).renew('a', willFor('thief')), 'second');
  const reaffirmed = () => recovered().change('a', willFor()).wait(40);

  it('gives her version to her executor, and not to his', () => {
    expect(reaffirmed().heirs().outlook()).toEqual({ a1: 73, a2: 'BACKUP_SUPERSEDED' });
    const his = reaffirmed().claim('inheritance').approve().match(undefined, undefined, 'thief');
    expect(his.version('a1').state.releasableAt).toBeNull();
  });

  it.each([
    ['she has signed none', () => recovered()],
    ['hers are only staged', () => recovered().stage('a', willFor())],
    ['hers are void', () => reaffirmed().undatedOverride('a', 'second', recovered().now - 1)],
    [
      'he had taken it over before',
      () => recovered(takeOver(new Story().enrol('a'), 'his').change('a', willFor('thief'))),
    ],
  ])('does not open hers under his conditions if %s', (_, story) => {
    expect(claimable(story())).toEqual(['a2']);
  });

  it('follows later take-overs, unless they are void', () => {
    expect(claimable(takeOver(reaffirmed(), 'third'))).toEqual(['a1']);
    expect(claimable(takeOver(reaffirmed(), 'third', 'a2'))).toEqual(['a2']);
    expect(claimable(takeOver(reaffirmed(), 'third', 'a2').undatedOverride('a', 'third', START))).toEqual(['a1']);
  });

  it('is replaced by a renewal of any later key, even one that is dated before the take-over', () => {
    expect(claimable(takeOver(reaffirmed(), 'third').renew('a'))).toEqual(['a3']);
    expect(claimable(reaffirmed().wait(-42).renew('a').wait(42))).toEqual(['a3']);
  });

  it('passes over his version even if he postdated its commit', () => {
    const story = reaffirmed();
    Object.assign(story.item('a').commits[1]!, { committedAt: story.now });
    expect(claimable(story)).toEqual(['a1']);
  });

  it('passes over no version that was committed only at the moment of the take-over', () => {
    const story = takeOver(new Story().enrol('a').wait(1).renew('a').wait(-1), 'second');
    expect(claimable(story.change('a', willFor()).wait(40))).toEqual(['a2']);
  });

  it('leaves both versions to a recovery, for which the override counts', () => {
    expect(claimable(reaffirmed().undatedOverride('a', 'phone'), 'recovery')).toEqual(['a1', 'a2']);
  });
});
