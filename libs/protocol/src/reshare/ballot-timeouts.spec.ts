// @tier ci
import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { ballotToPromise, type BallotState } from './ballot-timeouts.js';

const MINUTE = 60_000;
const HOURS = 60;
const QUORUM = 3;
const INITIAL_STATE: BallotState = {
  promised: 0,
  callSeenAt: null,
  isCalledOff: false,
  promisedByQuorum: 0,
  quorumSince: null,
  isForbidden: false,
};

/** The highest ballot that q of them have promised, or a later one. */
const byQuorum = (ballots: readonly number[]): number => ballots.toSorted((a, b) => b - a)[QUORUM - 1] ?? 0;

/** Simulates, minute by minute, q honest guardians that see the freeze call at different times, and two liars. */
function* simulateMinutes(seenAt: readonly number[], lies: readonly number[]): Generator<readonly number[]> {
  let all = seenAt.map((at): BallotState => ({ ...INITIAL_STATE, callSeenAt: at * MINUTE }));
  for (let minute = 0; ; minute++) {
    const now = minute * MINUTE;
    const lie = lies[minute % lies.length]!;
    const promisedByQuorum = byQuorum([...all.map(({ promised }) => promised), lie, lie]);
    all = all.map((one) => {
      if (now < one.callSeenAt!) return one;
      const promised = ballotToPromise({ ...one, promisedByQuorum }, now);
      const next = promised === null ? one : { ...one, promised, quorumSince: null };
      const hasQuorum = promisedByQuorum >= next.promised;
      return { ...next, quorumSince: hasQuorum ? (next.quorumSince ?? now) : null };
    });
    yield all.map(({ promised }) => promised);
  }
}

describe('ballot timeouts', () => {
  it('converge honest guardians on a ballot of either parity, despite late starts and liars', async () => {
    const late = fc.array(fc.nat({ max: 5 * HOURS }), { minLength: QUORUM, maxLength: QUORUM });
    const lies = fc.array(fc.constantFrom(0, 1, 2, 5, 1000), { minLength: 1, maxLength: 50 });
    await fc.assert(
      fc.property(late, lies, fc.constantFrom(0, 1), (seenAt, lying, parity) => {
        let minute = 0;
        for (const ballots of simulateMinutes(seenAt, lying)) {
          const [first = 0] = ballots;
          if (first > 0 && first % 2 === parity && ballots.every((ballot) => ballot === first)) return;
          expect(minute++).toBeLessThan(Math.max(...seenAt) + 5 * HOURS);
        }
      }),
    );
  });

  it('leave ballot 0 after ten minutes, or at once if the reshare is called off', () => {
    const seen = { ...INITIAL_STATE, callSeenAt: 0 };
    expect([ballotToPromise(seen, 10 * MINUTE - 1), ballotToPromise(seen, 10 * MINUTE)]).toEqual([null, 1]);
    expect(ballotToPromise({ ...INITIAL_STATE, isCalledOff: true }, 0)).toBe(1);
    expect(ballotToPromise(INITIAL_STATE, 1000 * MINUTE)).toBeNull();
  });

  it.each([
    [1, 2],
    [3, 8],
    [9, 60],
  ])(
    'leave ballot %d %d minutes after q guardians have promised it, or at once if it cannot decide',
    (promised, wait) => {
      const standing = { ...INITIAL_STATE, promised, promisedByQuorum: promised, quorumSince: 0 };
      expect(ballotToPromise(standing, wait * MINUTE - 1)).toBeNull();
      expect(ballotToPromise(standing, wait * MINUTE)).toBe(promised + 1);
      expect(ballotToPromise({ ...standing, isForbidden: true }, 0)).toBe(promised + 1);
      expect(ballotToPromise({ ...standing, quorumSince: null }, 1000 * MINUTE)).toBeNull();
    },
  );

  it('jump at once to a higher ballot that q guardians have promised', () => {
    expect(ballotToPromise({ ...INITIAL_STATE, promised: 2, promisedByQuorum: 7 }, 0)).toBe(7);
  });
});
