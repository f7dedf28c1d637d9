import { describe, expect, it } from '@jest/globals';
import { type Memory, WHOLE_MEMORY } from '../membership/memory.js';
import { recoveryVersionState } from './recovery-version.js';
import { deriveOwners } from './owner/owner-state.js';
import { type Claim, DAY, START, Story } from './story.fixture.js';

const STOOD_STILL = { standstills: [{ from: START + 20 * DAY, to: START + 41 * DAY }] };
const WITHOUT_HOME = { withoutHome: { from: 0, to: null } };

/** A recovery of one backup that waits one day, opened on day 0. */
function recoveryOn(memory: Partial<Memory>): Claim {
  const story = new Story().enrol('a');
  story.membership = story.membership.with({
    own: { ...story.membership.own, memory: { ...WHOLE_MEMORY, ...memory } },
  });
  return story.claim();
}

function stateOf({ story: { items, membership, now }, record }: Claim) {
  const item = deriveOwners([...items.values()], { kind: 'recovery' }, now)[0]!.items[0]!;
  const version = item.versions[0]!;
  const facts = { released: false, needsMatch: false, waitsFrom: null, uncorrected: null };
  const target = { item, version, on: 'recovery', path: version.paths.recovery!, ...facts } as const;
  return recoveryVersionState(target, record, { membership, self: null, now }).state;
}

describe('the time that a recovery has to open a backup', () => {
  it('is not extended in the ordinary course', () => {
    expect(stateOf(recoveryOn({}).approve())).not.toHaveProperty('extendedUntil');
  });

  it('does not pass while the node stands still', () => {
    const claim = recoveryOn(STOOD_STILL).approve();
    claim.story.wait(45);
    expect(stateOf(claim).extendedUntil).toBe(START + 52 * DAY);
  });

  it('does not end while the federation has no home', () => {
    const claim = recoveryOn(WITHOUT_HOME).approve();
    claim.story.wait(100);
    expect(claim.outlook()).toEqual({ a1: 1 });
  });

  it.each([
    ['after a standstill', STOOD_STILL],
    ['without a home', WITHOUT_HOME],
  ])('has no end %s while its wait has not begun', (_, memory) => {
    const claim = recoveryOn(memory).approve([1, 2]);
    claim.story.wait(45);
    expect(stateOf(claim)).not.toHaveProperty('extendedUntil');
  });
});
