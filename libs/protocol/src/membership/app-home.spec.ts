import { describe, expect, it } from '@jest/globals';
import {
  buildFederation,
  EPOCHS,
  flipCharacter,
  movedFederation,
  nextGeneration,
  signAsGuardian,
  type TestFederation,
} from '@wardkeep/testing';
import { findFirstHomeAt, takesHomeVote } from '../decision/home-handover.js';
import { collectHomeVotes, findHome } from './app-home.js';

const DAY = 86_400_000;
const [OLD, NEW] = ['https://old.example', 'https://new.example'];

/** Votes by the guardians at these positions. */
const votes = (of: TestFederation, positions: readonly number[], url = OLD, number = 1, holder = 'Valley'): string[] =>
  positions.map(
    (at) =>
      signAsGuardian(of, of.guardians[at]!.index, 'app-home', { configId: of.config.id, number, url, holder }).text,
  );
const later = (of: TestFederation, days: number): TestFederation => ({ ...of, now: of.now + days * DAY });
const homeOf = ({ membership }: TestFederation, ...texts: string[][]) =>
  findHome(collectHomeVotes(texts.flat(), membership), membership);

describe.each(EPOCHS)('the home of a 3-of-5 federation in %s', (_, build) => {
  const now = build({ guardians: 5 });
  const standing = votes(now, [0, 1, 2]);

  it('needs q votes, which are its proof', () => {
    expect(homeOf(now, standing.slice(1))).toBeNull();
    const home = homeOf(now, standing);
    expect(home).toMatchObject({ url: OLD, holder: 'Valley', number: 1, epoch: now.config.epoch });
    expect(homeOf(now, [...home!.proof])).toEqual(home);
  });

  it('counts a guardian once, however often and with whichever of his keys he signs', () => {
    const restored = nextGeneration(now, now.guardians[0]!.index);
    const again = [votes(now, [0, 0, 1]), votes(later(now, 1), [0, 1]), votes(restored, [0])];
    expect(homeOf(restored, ...again)).toBeNull();
  });

  it.each([
    ['address', [NEW, 1, 'Valley']],
    ['number', [OLD, 2, 'Valley']],
    ['holder', [OLD, 1, 'Hill']],
  ] as const)('does not add up votes that differ in the %s', (__, [url, number, holder]) => {
    expect(homeOf(now, votes(now, [0, 1]), votes(now, [2, 3], url, number, holder))).toBeNull();
  });

  it('moves by q, not by fewer, and not back when old votes are replayed', () => {
    expect(homeOf(now, standing, votes(now, [3, 4], NEW, 1_000_000))?.url).toBe(OLD);
    expect(homeOf(now, votes(now, [2, 3, 4], NEW, 2), standing, votes(later(now, 1), [3, 4]))?.url).toBe(NEW);
  });

  it('takes the later of two homes under one number, in whatever order their votes arrive', () => {
    const rival = votes(later(now, 1), [2, 3, 4], NEW);
    expect([homeOf(now, standing, rival)?.url, homeOf(now, rival, standing)?.url]).toEqual([NEW, NEW]);
  });

  it('still counts the vote of a guardian who has been restored since', () => {
    expect(homeOf(nextGeneration(now, now.guardians[0]!.index), standing)?.url).toBe(OLD);
  });

  it('skips votes that are forged, malformed, foreign, or by an unacknowledged key', () => {
    const third = standing[2]!;
    const forged = flipCharacter(third, third.indexOf('"signature":"') + '"signature":"'.length);
    const foreign = votes(build({ guardians: 5, seed: 'another' }), [2]);
    const unacknowledged = votes(nextGeneration(now, now.guardians[2]!.index), [2]);
    expect(homeOf(now, standing.slice(0, 2), [forged, '{}'], foreign, unacknowledged)).toBeNull();
  });
});

describe('after a reshare', () => {
  const before = buildFederation({ guardians: 5 });
  const after = movedFederation(before);
  const quorum = [0, 1, 2, 3].slice(0, after.config.size.approvalThreshold);
  const standing = votes(before, [0, 1, 2], OLD, 7);

  it('the home stands until q new guardians have signed, and then no former ones outbid them', () => {
    expect(homeOf(after, standing, votes(after, quorum.slice(1), NEW))?.url).toBe(OLD);
    expect(homeOf(after, votes(after, quorum, NEW), standing)?.url).toBe(NEW);
  });

  it('votes of two epochs do not add up', () => {
    expect(homeOf(after, votes(before, [0, 1]), votes(after, quorum.slice(1)))).toBeNull();
  });

  it('votes count for nothing if the reshare is rolled back', () => {
    const unsettled = collectHomeVotes([...standing, ...votes(after, quorum, NEW)], after.membership);
    expect(findHome(unsettled, before.membership.with({ agreed: after.config }))?.url).toBe(OLD);
  });

  it('a former guardian’s vote is taken for two weeks, and only until the new guardians have signed', () => {
    const [vote] = collectHomeVotes(standing, after.membership);
    const takes = (known: string[], days: number) =>
      takesHomeVote(vote!, homeOf(after, known), after.membership, after.now + days * DAY);
    expect([takes([], 13), takes(standing, 13)]).toEqual([true, true]);
    expect([takes([], 15), takes(votes(after, quorum), 0)]).toEqual([false, false]);
  });

  it('the first home dates from the arrival of its q-th vote, whatever that vote says', () => {
    const all = collectHomeVotes([...votes(before, [0, 1, 2, 3]), ...votes(after, quorum)], after.membership);
    const known = all.map((vote, at) => ({ vote, knownAt: before.now + at * DAY }));
    expect(findFirstHomeAt(known.slice(0, 2), after.membership)).toBeNull();
    expect(findFirstHomeAt(known, after.membership)).toBe(before.now + 2 * DAY);
  });
});
