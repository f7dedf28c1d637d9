import { describe, expect, it } from '@jest/globals';
import { collectHomeVotes, findHome } from '../membership/app-home.js';
import {
  EPOCHS,
  type Federation,
  FIRST,
  flipBitOf,
  foundedFederation,
  guardianStatement,
  ISSUED_AT,
  restored,
  SECOND,
} from '../membership/members.fixture.js';
import { parseEnvelope } from '../statements/envelope.js';
import { findFirstHomeAt, takesHomeVote } from './home-handover.js';

const DAY = 86_400_000;
const [OLD, NEW] = ['https://old.example', 'https://new.example'];

/** Votes by the newest keys of some guardians. */
const votes = ({ config, membership }: Federation, by: readonly number[], change: object = {}): string[] =>
  by.map((index) => {
    const fields = { configId: config.id, number: 1, url: OLD, holder: 'Valley', ...change };
    return guardianStatement(config, index, 'app-home', fields, {
      generation: membership.generationOf(config.epoch, index),
    });
  });
const LATER = { issuedAt: ISSUED_AT + DAY };
const quorumOf = ({ indexes, config }: Federation): number[] => indexes.slice(0, config.size.approvalThreshold);
const homeOf = ({ membership }: Federation, ...texts: (readonly string[])[]) =>
  findHome(collectHomeVotes(texts.flat(), membership), membership);

describe.each(EPOCHS)('the home in epoch $epoch', (now) => {
  const quorum = quorumOf(now);
  const [one = 0, ...fewer] = quorum;
  const others = now.indexes.slice(-quorum.length);
  const standing = votes(now, quorum);

  it('needs q votes, which are its proof', () => {
    expect(homeOf(now, votes(now, fewer))).toBeNull();
    const home = homeOf(now, standing);
    expect(home).toMatchObject({ url: OLD, holder: 'Valley', number: 1, epoch: now.epoch });
    expect(homeOf(now, home!.proof)).toEqual(home);
  });

  it('counts a guardian once, however often and with whichever of his keys he signs', () => {
    const again = restored(now, fewer[0]!);
    expect(homeOf(again, votes(now, [...fewer, ...fewer]), votes(now, fewer, LATER), votes(again, fewer))).toBeNull();
  });

  it.each([{ url: NEW }, { number: 2 }, { holder: 'Hill' }])('does not add a vote with %j to the others', (change) => {
    expect(homeOf(now, votes(now, fewer), votes(now, [one], change))).toBeNull();
  });

  it('moves by q, not by fewer, and not back when old votes are replayed or signed anew', () => {
    expect(homeOf(now, standing, votes(now, fewer, { url: NEW, number: 1_000_000 }))?.url).toBe(OLD);
    expect(homeOf(now, votes(now, others, { url: NEW, number: 2 }), standing, votes(now, others, LATER))?.url).toBe(
      NEW,
    );
  });

  it('takes the later of two homes under one number, in whatever order their votes arrive', () => {
    const rival = votes(now, others, { url: NEW, ...LATER });
    expect([homeOf(now, standing, rival)?.url, homeOf(now, rival, standing)?.url]).toEqual([NEW, NEW]);
  });

  it('still counts the vote of a guardian who has been restored since', () => {
    expect(homeOf(restored(now, one), standing)?.url).toBe(OLD);
  });

  it('skips votes that are forged, malformed, foreign, of another config, or by an unacknowledged key', () => {
    const forged = flipBitOf(standing[0]!, parseEnvelope(standing[0]!).signatures[0]!.signature);
    const foreign = foundedFederation(5, { name: 'Another' });
    const invalid = [
      [forged, '{}'],
      votes(foreign, [one]),
      votes(now, [one], { configId: foreign.config.id }),
      votes(restored(now, one), [one]),
    ];
    expect(homeOf(now, votes(now, fewer), ...invalid)).toBeNull();
  });
});

describe('after a reshare', () => {
  const standing = votes(FIRST, quorumOf(FIRST), { number: 7 });
  const signed = votes(SECOND, quorumOf(SECOND), { url: NEW });

  it('the home stands until q new guardians have signed, and then no former ones outbid them', () => {
    expect(homeOf(SECOND, standing, signed.slice(1))?.url).toBe(OLD);
    expect(homeOf(SECOND, signed, standing)?.url).toBe(NEW);
  });

  it('votes of two epochs do not add up', () => {
    expect(homeOf(SECOND, votes(FIRST, [1, 2], { url: NEW }), signed.slice(1))).toBeNull();
  });

  it('votes count for nothing if the reshare is rolled back', () => {
    const unsettled = collectHomeVotes([...standing, ...signed], SECOND.membership);
    expect(findHome(unsettled, FIRST.membership.with({ agreed: SECOND.config }))?.url).toBe(OLD);
  });

  it('a former guardian’s vote is taken for two weeks, and only until the new guardians have signed', () => {
    const [vote] = collectHomeVotes(standing, SECOND.membership);
    const takes = (known: string[], days: number) =>
      takesHomeVote(vote!, homeOf(SECOND, known), SECOND.membership, ISSUED_AT + days * DAY);
    expect([takes([], 13), takes(standing, 13)]).toEqual([true, true]);
    expect([takes([], 15), takes(signed, 0)]).toEqual([false, false]);
  });

  it.each([
    [14 * DAY - 1, true],
    [14 * DAY, false],
  ])('a former guardian’s vote is taken %d ms after it: %s', (elapsed, isTaken) => {
    const [vote] = collectHomeVotes(standing, SECOND.membership);
    expect(takesHomeVote(vote!, null, SECOND.membership, ISSUED_AT + elapsed)).toBe(isTaken);
  });

  it('a current guardian’s vote is taken at any time, also once there is a home', () => {
    const [vote] = collectHomeVotes(signed, SECOND.membership);
    expect(takesHomeVote(vote!, homeOf(SECOND, signed), SECOND.membership, ISSUED_AT + 400 * DAY)).toBe(true);
  });

  it('the first home dates from the arrival of its q-th vote, whatever that vote says', () => {
    const all = collectHomeVotes([...votes(FIRST, [1, 2, 3, 4]), ...signed], SECOND.membership);
    const known = all.map((vote, at) => ({ vote, knownAt: ISSUED_AT + at * DAY }));
    expect(findFirstHomeAt(known.slice(0, 2), SECOND.membership)).toBeNull();
    expect(findFirstHomeAt(known, SECOND.membership)).toBe(ISSUED_AT + 2 * DAY);
  });
});
