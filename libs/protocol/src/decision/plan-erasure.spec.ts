import { expect, it } from '@jest/globals';
import { deriveOwners } from './owner/owner-state.js';
import { erasablePlans } from './plan-erasure.js';
import { START, Story, willFor } from './story.fixture.js';

const PATHS = willFor();
const enrolled = () => new Story().enrol('a').wait(1);
const erasableIn = (story: Story): number[] =>
  erasablePlans(deriveOwners([story.item('a')], { kind: 'recovery' }, story.now)[0]!.items[0]!, story.now).map((id) =>
    Number(id.at(-1)),
  );

it.each<[string, (story: Story) => Story, number[]]>([
  ['a change', (story) => story.change('a', PATHS), [1]],
  ['a renewal, once the old version is erased', (story) => story.renew('a').erase('a1'), [1]],
  ['a renewal that was committed late', (story) => story.stage('a', PATHS).wait(20).commit('a').erase('a1'), [1]],
  ['a renewal whose old version is retained', (story) => story.renew('a'), []],
  [
    'changes around a renewal whose old version is retained',
    (story) => story.change('a', PATHS).renew('a').change('a', PATHS),
    [1, 3],
  ],
  ['two renewals whose old versions are retained', (story) => story.renew('a').renew('a'), []],
  ['an uncommitted renewal', (story) => story.stage('a', PATHS), []],
  ['a change after an abandoned renewal', (story) => story.stage('a', PATHS).change('a', PATHS), [1, 2]],
  [
    'a change that an override has voided',
    (story) => story.change('a', PATHS).undatedOverride('a', 'phone', START + 1),
    [],
  ],
])('erases only unneeded plans, 120 days after %s', (_, act, numbers) => {
  const story = act(enrolled()).wait(120);
  expect(erasableIn(story)).toEqual(numbers);
  story.now -= 1;
  expect(erasableIn(story)).toEqual([]);
});

it('keeps the plan of the conditions that a will had when it was taken over unopened', () => {
  const story = enrolled().change('a', PATHS).wait(1).recover('a', 'new').change('a', PATHS).wait(120);
  expect(erasableIn(story)).toEqual([1, 2]);
  Object.assign(story.item('a').takeOvers[0]!, { isUnopened: true });
  expect(erasableIn(story)).toEqual([1]);
});
