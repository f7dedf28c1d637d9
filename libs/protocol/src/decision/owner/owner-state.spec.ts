import { describe, expect, it } from '@jest/globals';
import { DAY, START, Story, willFor } from '../story.fixture.js';
import { deriveOwners } from './owner-state.js';

const stateOf = (story: Story) => deriveOwners([story.item('a')], { kind: 'recovery' }, story.now)[0]!.items[0]!;

describe('the state of an item', () => {
  it('dates its enrolment under a new name from the renaming, and keeps the first date', () => {
    const story = new Story().enrol('a').wait(5).renew('a').wait(1).renew('a');
    story.item('a').renamedAfter = 1;
    expect(stateOf(story)).toMatchObject({ enrolledAt: START + 5 * DAY, firstEnrolledAt: START });
  });

  it('counts a policy and a commit as signs of life, unless they were unattended', () => {
    const story = new Story().enrol('a').wait(1).stage('a', willFor()).wait(1).commit('a').wait(1).renew('a');
    const { commits, policies } = story.item('a');
    Object.assign(commits[2]!, { isUnattended: true });
    Object.assign(policies[2]!.body, { isUnattended: true });
    expect(new Set(stateOf(story).signsOfLife())).toEqual(new Set([START, START + DAY, START + 2 * DAY]));
  });

  it("ignores a policy that lacks one of a version's paths, even under the number of the version's own", () => {
    const story = new Story().enrol('a').wait(1).change('a', { recovery: {} });
    Object.assign(story.item('a').policies[1]!.body, { number: 1 });
    expect(stateOf(story).versions[0]!.policies.map(({ id }) => id)).toEqual(['a policy 1']);
  });
});
