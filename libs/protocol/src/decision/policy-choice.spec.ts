import { describe, expect, it } from '@jest/globals';
import { deriveOwners } from './owner/owner-state.js';
import { areHeirsBlocked, candidatePolicies, findPolicyChoice } from './policy-choice.js';
import { DAY, START, Story, type Unsigned, willFor } from './story.fixture.js';
import type { ClaimKind } from './votes/claim-rules.js';
import { isChoosable } from './will-take-over.js';

/** She names Ben on day 0 and Cara on day 100. It is day 200. */
const changed = () => new Story().enrol('a', 'phone', willFor('ben')).wait(100).change('a', willFor('cara')).wait(100);
const stolen = () => changed().change('a', willFor('thief')).wait(40);

function overridden(story: Story, day: number, kind: ClaimKind = 'recovery'): Story {
  story
    .claim(kind)
    .approve()
    .override('phone', START + day * DAY);
  return story;
}

function takeOver(story: Story, manifestId = 'a1', isUnopened = false): Story {
  const item = story.item('a');
  item.takeOvers.push({ claimId: 'hers', manifestId, isUnopened, ...story.act('a', 'new') });
  item.ownerKey = 'new';
  return story;
}

function view(story: Story, kind: ClaimKind = 'recovery') {
  const item = deriveOwners([...story.items.values()], { kind }, story.now)[0]!.items[0]!;
  const version = item.versions.find(({ manifestId }) => manifestId === item.record.takeOvers[0]!.manifestId)!;
  return { item, version };
}

/** The reason and the numbers of the offered policies, with `?` after void ones. */
function choiceOf(story: Story, openedAt = story.now, changes: object = {}): string | null {
  const { item, version } = view(story);
  const candidates = candidatePolicies(item, version, openedAt);
  const compared = candidates.map((each) => ({ ...each, content: JSON.stringify(each.body.paths) }));
  const choice = findPolicyChoice(compared, { ...version, ...changes });
  return (
    choice && [choice.reason, ...choice.offered.map(({ body, isVoid }) => body.number + (isVoid ? '?' : ''))].join(' ')
  );
}

describe('the conditions on offer after a take-over', () => {
  it.each([0, 7])('are the last standing policy and all later ones, %i days after an override', (days) => {
    expect(choiceOf(takeOver(overridden(stolen(), 150).wait(days)))).toBe('void 2 3?');
    expect(choiceOf(takeOver(overridden(stolen(), 50).wait(days)))).toBe('void 1 2? 3?');
    expect(choiceOf(takeOver(overridden(stolen(), -1).wait(days)))).toBe('void 1? 2? 3?');
    expect(choiceOf(takeOver(overridden(stolen(), 150, 'inheritance').wait(days)))).toBe('void 2 3?');
    expect(choiceOf(takeOver(stolen().undatedOverride('a', 'phone', null, 7).wait(days)))).toBe('void 1 2? 3?');
  });

  it('are the same after the claim that reported the theft was rejected', () => {
    const story = stolen();
    story
      .claim()
      .approve()
      .override('phone', START + 150 * DAY)
      .reject(1, 2, 3)
      .settle();
    expect(choiceOf(takeOver(story.wait(60)))).toBe('void 2 3?');
  });

  it('are offered to a later recovery, if an earlier one carried the thief’s over before the report', () => {
    const story = takeOver(stolen()).change('a', willFor('thief')).wait(50);
    overridden(story, 150).wait(50).item('a').ownerKey = 'newer';
    expect(choiceOf(story)).toBe('void 2 3?');
    expect(choiceOf(story.choose('a', willFor('cara')).wait(40))).toBeNull();
    story.item('a').ownerKey = 'newest';
    expect(choiceOf(story)).toBeNull();
  });

  it('are offered although the key signed more while its undated override was pending', () => {
    const story = stolen().undatedOverride('a', 'phone', null, 7).wait(1).change('a', willFor('dora'));
    expect(choiceOf(takeOver(story))).toBe('void 1 2? 3? 4?');
  });

  it.each([
    ['thief', 'void 2 3?'],
    ['dora', 'void 2 3? 4'],
  ])('are offered again if an override follows her own policy for %s, until she chooses', (heir, expected) => {
    const story = takeOver(stolen()).change('a', willFor(heir)).wait(5);
    expect(choiceOf(story)).toBeNull();
    expect(choiceOf(overridden(story, 220))).toBeNull();
    expect(choiceOf(overridden(story, 150))).toBe(expected);
    expect(choiceOf(story.choose('a', willFor('cara')))).toBeNull();
  });

  it('are none if an override covers no change', () => {
    expect(choiceOf(takeOver(overridden(changed(), 150)))).toBeNull();
    expect(choiceOf(takeOver(overridden(changed().change('a', willFor('cara')), 150)))).toBeNull();
    expect(choiceOf(takeOver(new Story().enrol('a').undatedOverride('a', 'phone')))).toBeNull();
  });

  it('are the last of several equal ones if all are void', () => {
    const story = new Story().enrol('a').change('a', willFor()).change('a', willFor());
    expect(choiceOf(takeOver(overridden(story, -1)))).toBe('void 3?');
  });

  it('start with the oldest version under an undated override, in any order of arrival', () => {
    const renewed = (days = 0) => changed().renew('a', willFor('dora')).undatedOverride('a', 'phone', null, days);
    const reversed = renewed();
    reversed.item('a').versions.reverse();
    reversed.item('a').policies.reverse();
    for (const story of [renewed(), reversed]) expect(choiceOf(takeOver(story, 'a2'))).toBe('void 1 2? 3?');
    expect(choiceOf(takeOver(renewed(7), 'a2'))).toBe('void 1 2? 3?');
    expect(choiceOf(takeOver(renewed().erase('a1'), 'a2'))).toBeNull();
  });

  it('include those replaced less than 30 days before the claim opened, or since', () => {
    const story = takeOver(stolen());
    expect(choiceOf(story, START + 230 * DAY)).toBeNull();
    expect(choiceOf(story, START + 230 * DAY - 1)).toBe('changed 2 3');
    expect(choiceOf(story, START)).toBe('changed 1 2 3');
  });

  it('leave out an uncommitted renewal, and other paths than the version has', () => {
    expect(choiceOf(takeOver(changed().stage('a', willFor('thief'))))).toBeNull();
    expect(choiceOf(takeOver(changed().renew('a', { recovery: {} }), 'a2'))).toBe('changed 3');
    const story = takeOver(overridden(changed().renew('a', { recovery: {} }), 150).wait(7));
    expect(choiceOf(story)).toBe('void 2');
    expect(choiceOf(story, story.now, { paths: {} })).toBeNull();
    expect(choiceOf(story, story.now, { fallback: { closedPaths: [] } })).toBe('void 2');
    expect(choiceOf(story, story.now, { fallback: { closedPaths: ['inheritance'] } })).toBeNull();
  });

  it('stay on offer until her new key has signed her choice', () => {
    const story = takeOver(overridden(stolen(), 150));
    expect(choiceOf(story.wait(400).stage('a', willFor('dora')))).toBe('void 2 3?');
    expect(choiceOf(story.change('a', willFor('dora')))).toBe('void 2 3? 5');
    expect(choiceOf(story.choose('a', willFor('dora')))).toBeNull();
  });

  it('keep hers and the newest if a thief signs many', () => {
    const story = changed();
    for (let count = 0; count < 38; count++) story.change('a', willFor(`thief ${count}`));
    expect(choiceOf(takeOver(overridden(story, 50)))).toMatch(/^void 1 2\? .* 24\? 33\? .* 40\?$/);
  });
});

describe('the policies that may be her last', () => {
  function candidates(story: Story, lostOn?: number) {
    const { item, version } = view(story);
    return candidatePolicies(item, version, story.now, lostOn === undefined ? null : START + lostOn * DAY);
  }
  const numbers = (policies: readonly { body: { number: number } }[]) => policies.map(({ body }) => body.number);

  it('are only the newest if it has stood for 30 days', () => {
    expect(numbers(candidates(takeOver(stolen())))).toEqual([3]);
  });

  it('are all of them, each once, if an override covers her first and her new key has not chosen', () => {
    const story = takeOver(overridden(stolen(), -1)).change('a', willFor('dora'));
    expect(numbers(candidates(story))).toEqual([1, 2, 3, 4]);
  });

  it('are marked as from after the loss only if a former key signed them', () => {
    const story = takeOver(overridden(stolen(), 150)).change('a', willFor('dora'));
    expect(candidates(story, 150).map(({ isAfterLoss }) => isAfterLoss)).toEqual([false, true, false]);
  });

  it('are offered as the last of several equal ones if all are from after the loss', () => {
    const story = takeOver(stolen().change('a', willFor('thief')).change('a', willFor('thief')));
    const compared = candidates(story, 150).map((each) => ({ ...each, content: JSON.stringify(each.body.paths) }));
    expect(numbers(findPolicyChoice(compared, view(story).version)!.offered)).toEqual([2, 5]);
  });
});

describe('the heirs of an item that was taken over', () => {
  const isBlocked = (story: Story, changes: object = {}) =>
    areHeirsBlocked({ ...view(story).version, ...changes }, view(story, 'inheritance'), story.membership, story.now);

  it("are blocked by a thief's policy until she signs hers", () => {
    const story = takeOver(overridden(stolen(), 150).wait(7));
    expect(isBlocked(story)).toBe(true);
    expect([isBlocked(story, { policies: [] }), isBlocked(story, { paths: {} })]).toEqual([false, false]);
    expect(isBlocked(story.choose('a', willFor('cara')))).toBe(false);
  });

  it('stay blocked after that if it was not opened', () => {
    expect(isBlocked(takeOver(overridden(stolen(), 150).wait(7), 'a1', true).choose('a', willFor('cara')))).toBe(true);
  });

  it.each(['a1', 'a2'])("are blocked by a thief's version if she takes over %s", (manifestId) => {
    expect(isBlocked(takeOver(overridden(changed().renew('a', willFor('cara')), 150).wait(7), manifestId))).toBe(true);
  });

  it.each<[string, (story: Story) => Story]>([
    ['exclusion of heirs', (story) => story.change('a', { recovery: { heirs: false } })],
    ['version', (story) => story.renew('a')],
  ])("are blocked by a thief's %s that is void only for recoveries", (_, steal) => {
    const story = takeOver(steal(new Story().enrol('a', 'phone', { recovery: {} }).wait(2)).wait(7));
    const forHeirs = view(story, 'inheritance');
    const { version } = view(story.undatedOverride('a', 'phone'));
    expect(areHeirsBlocked(version, forHeirs, story.membership, story.now)).toBe(true);
  });

  it('are not blocked by an override that covers no change', () => {
    expect(isBlocked(takeOver(overridden(changed(), 150), 'a1', true))).toBe(false);
  });

  it.each([true, false])('are blocked on the recovery path only if she allowed them (%s)', (heirs) => {
    const story = new Story().enrol('a', 'phone', { recovery: { heirs } }).wait(2);
    expect(isBlocked(takeOver(overridden(story.change('a', { recovery: { heirs: false } }), 1)))).toBe(heirs);
  });
});

it("lets a will's new owner return to former conditions once, and then only keep them", () => {
  const story = takeOver(stolen().stage('a', willFor('dora')), 'a1', true);
  const allowed = (more = {}) =>
    ['ben', 'cara', 'dora'].filter((heir) =>
      isChoosable(
        willFor(heir, more).inheritance as Unsigned,
        story.item('a'),
        view(story).version,
        story.membership.current,
      ),
    );
  expect(allowed()).toEqual(['ben', 'cara']);
  expect(allowed({ approvals: 4 })).toEqual([]);
  story.change('a', willFor('ben')).change('a', willFor('cara'));
  expect([allowed(), allowed({ approvals: 4 })]).toEqual([['cara'], ['cara']]);
});
