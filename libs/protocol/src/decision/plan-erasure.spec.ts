import { expect, it } from '@jest/globals';
import { deriveOwners } from './owner/owner-state.js';
import { erasablePlans } from './plan-erasure.js';
import { START, Story, willFor } from './story.fixture.js';

/** Conditions that name no heir. */
const PATHS = willFor('nobody', { executors: [] });
const enrolled = (paths: object = PATHS) => new Story().enrol('a', 'phone', paths).wait(1);
const erasableIn = (story: Story): number[] =>
  erasablePlans(deriveOwners([story.item('a')], { kind: 'recovery' }, story.now)[0]!.items[0]!, story.now).map((id) =>
    Number(id.at(-1)),
  );

it.each<[string, (story: Story) => Story, number[]]>([
  ['a change', (story) => story.change('a', PATHS), [1]],
  ['a renewal, once the old version is erased', (story) => story.renew('a', PATHS).erase('a1'), [1]],
  ['a renewal that was committed late', (story) => story.stage('a', PATHS).wait(20).commit('a').erase('a1'), [1]],
  ['a renewal whose old version is retained', (story) => story.renew('a', PATHS), []],
  [
    'changes around a renewal whose old version is retained',
    (story) => story.change('a', PATHS).renew('a', PATHS).change('a', PATHS),
    [1, 3],
  ],
  ['two renewals whose old versions are retained', (story) => story.renew('a', PATHS).renew('a', PATHS), []],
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

it('keeps the names of former heirs until the version that was left to them is erased', () => {
  const story = enrolled(willFor('Ben')).change('a', PATHS).change('a', willFor('Cara')).change('a', willFor('Thief'));
  expect(erasableIn(story.wait(900))).toEqual([2]);
  story.renew('a', willFor('Dina')).change('a', PATHS);
  expect(erasableIn(story.wait(900))).toEqual([2]);
  expect(erasableIn(story.erase('a1'))).toEqual([1, 2, 3, 4]);
});

it('keeps her former numbers until the version that is locked by her name is erased', () => {
  const paths = { recovery: {} };
  const story = new Story().enrolByName('a').change('a', paths).change('a', paths).renew('a').wait(900);
  expect(erasableIn(story)).toEqual([]);
  expect(erasableIn(story.erase('a1'))).toEqual([1, 2, 3]);
});

it('erases a plan that has no path for heirs, or whose renewal was abandoned', () => {
  const story = enrolled({ recovery: {} }).stage('a', willFor('Ben')).change('a', { recovery: {} });
  expect(erasableIn(story.wait(120))).toEqual([1, 2]);
});

it('keeps all names while it lacks the policy that a version was enrolled with', () => {
  const story = enrolled(willFor('Ben')).renew('a', PATHS).erase('a1').change('a', PATHS).wait(120);
  expect(erasableIn(story)).toEqual([1, 2]);
  story.item('a').policies.splice(1, 1);
  expect(erasableIn(story)).toEqual([]);
});

it('keeps the plan of a staged renewal while no policy has a higher number', () => {
  const story = enrolled().stage('a', PATHS).change('a', PATHS).wait(400);
  // Her other device did not know of the renewal, and gave its change the same number.
  Object.assign(story.item('a').policies.at(-1)!.body, { number: 2 });
  expect(erasableIn(story)).toEqual([1]);
});
