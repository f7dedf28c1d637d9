import { describe, expect, it } from '@jest/globals';
import { DAY, QUORUM, Story, type Claim, type Unsigned } from '../story.fixture.js';
import { findCorrection, findLastDay } from './after-death.js';
import { signedDate } from './override-signatures.js';
import { day, divorced } from './theft.fixture.js';

const HOUR = DAY / 24;
const dateOf = (days: number) => new Date(day(days)).toISOString().slice(0, 10);
const startOf = (days: number) => Date.parse(dateOf(days));
const endOf = (days: number) => startOf(days) + 36 * HOUR;

/** An heir's claim without votes, on day 80. She replaced Ben with Cara on day 10. */
const opened = () => divorced().wait(59).claim('inheritance');

/** A day later, guardians approve with a day of death, or correct the one that they gave. */
function certify(claim: Claim, diedOn: number, guardians = QUORUM): Claim {
  claim.story.wait(1).diedAt = day(diedOn);
  for (const guardian of guardians) {
    const replaces = claim.votes.findLast(({ vote }) => vote.guardian === guardian)?.vote.statement.id;
    const { vote }: Unsigned = claim.approve([guardian]).votes.at(-1);
    vote.statement.body.replaces = replaces;
  }
  return claim;
}

describe('the date that a signature for heirs counts for', () => {
  const dateOfFirst = (claim: Claim) => signedDate(claim.overrides[0], claim, claim.story.membership);

  it.each([
    ['moves with the day of death from the moment at which that began anywhere', 0, true],
    ['stays if it is from before the day of death began anywhere', -1, false],
  ])('%s', (_, offset, moves) => {
    const since = startOf(5) - 14 * HOUR + offset;
    const claim = certify(certify(opened(), 5).override('phone', since), 79);
    expect(dateOfFirst(claim)).toBe(moves ? endOf(79) : since);
  });

  it('stays at the earliest start of a day that nobody corrects', () => {
    const since = startOf(5) - 14 * HOUR;
    expect(dateOfFirst(certify(opened(), 5).override('phone', since))).toBe(since);
  });

  it('moves although another guardian has rejected the claim', () => {
    const claim = certify(opened(), 5).override('phone', day(5)).reject(4);
    expect(dateOfFirst(certify(claim, 79))).toBe(endOf(79));
  });

  it('does not rest on the day that other guardians gave', () => {
    const claim = certify(certify(opened(), 79, [1]), 2, [2, 3]).override('phone', day(5));
    expect(dateOfFirst(certify(claim, 79, [2, 3]))).toBe(day(5));
  });

  it('does not rest on a day that its guardian gave only afterwards', () => {
    const corrected = certify(opened(), 79, [1, 2, 3, 4]).override('phone', day(5));
    expect(dateOfFirst(certify(corrected, 2, [1]))).toBe(day(5));
    const approvedLater = certify(opened(), 79, [2, 3, 4]).override('phone', day(5));
    expect(dateOfFirst(certify(approvedLater, 2, [1]))).toBe(day(5));
  });

  it('is gone after a revocation, whatever the day of death', () => {
    const claim = certify(opened(), 5).override('phone', day(5)).revoke();
    expect(dateOfFirst(claim)).toBeNull();
    expect(dateOfFirst(certify(claim, 79))).toBeNull();
  });

  it('moves when the correction arrives, and keeps the delay that has run', () => {
    const claim = certify(certify(opened(), 5).override('phone', day(5)), 79).settle();
    expect(claim.story.item('a').overrides).toMatchObject([
      { since: day(5), signedAt: day(81), endedAt: day(82) },
      { since: endOf(79), signedAt: day(81), endedAt: null },
    ]);
  });
});

describe('a correction that puts a policy back into her lifetime', () => {
  const correctionIn = ({ story, record }: Claim) => findCorrection(story.seenBy('inheritance')[0]!, record);

  it('restarts the wait when it arrives, and not again with a further guardian’s approval', () => {
    const claim = certify(certify(certify(opened(), 5), 79), 79, [4]);
    expect(correctionIn(claim)).toEqual({ at: day(82), formerDay: startOf(5) });
  });

  it('keeps the wait of the earliest day that guardians gave, even if that was not their first', () => {
    const claim = certify(certify(certify(opened(), 78), 5), 79);
    expect(correctionIn(claim)).toEqual({ at: day(83), formerDay: startOf(5) });
  });
});

it('finds no day of death in the approvals of a recovery', () => {
  expect(findLastDay(new Story().claim().approve().record)).toBeNull();
});
