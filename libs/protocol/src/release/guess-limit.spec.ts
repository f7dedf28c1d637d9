import { describe, expect, it } from '@jest/globals';
import { EPOCHS, FIRST, guardianStatement, SECOND } from '../membership/members.fixture.js';
import { MANIFEST_ID } from './attempts.fixture.js';
import { guessesLeft, isUnlockFor, limitInForce, verifyUnlock } from './guess-limit.js';

describe.each(EPOCHS)('when guardians unlock in epoch $epoch', ({ config, membership, indexes }) => {
  const unlock = (nth: number, limit: number) => {
    const fields = { manifestId: MANIFEST_ID, path: 'recovery', limit };
    return verifyUnlock(guardianStatement(config, indexes[nth - 1]!, 'unlock', fields), membership);
  };
  const q = config.size.approvalThreshold;
  const limit = (...unlocks: ReturnType<typeof unlock>[]) => limitInForce(10, unlocks, membership);
  const fewer = Array.from({ length: q - 1 }, (_, at) => unlock(at + 1, 20));

  it('raises the guess limit to the highest value that q distinct guardians allow', () => {
    expect(limit()).toBe(10);
    expect(limit(...fewer)).toBe(10);
    expect(limit(...fewer, unlock(1, 30))).toBe(10);
    expect(limit(...fewer, unlock(1, 30), unlock(q, 15))).toBe(15);
    expect(limit(...fewer, unlock(1, 30), unlock(q, 15), unlock(q, 30))).toBe(20);
    expect(limit(...indexes.map((_, at) => unlock(at + 1, 5)))).toBe(10);
    expect(guessesLeft(15, 11)).toBe(4);
    expect(guessesLeft(10, 12)).toBe(0);
  });
});

describe('when unlocks span two configs', () => {
  const unlock = (index: number, { config } = FIRST) => {
    const fields = { manifestId: MANIFEST_ID, path: 'recovery', limit: 20 };
    return verifyUnlock(guardianStatement(config, index, 'unlock', fields), SECOND.membership);
  };

  it('keeps a limit agreed within one config, and ignores a quorum that mixes two', () => {
    expect(
      limitInForce(
        10,
        [1, 2, 3].map((index) => unlock(index)),
        SECOND.membership,
      ),
    ).toBe(20);
    const mixed = [unlock(1), unlock(2), unlock(6, SECOND), unlock(7, SECOND), unlock(4, SECOND)];
    expect(limitInForce(10, mixed, SECOND.membership)).toBe(10);
  });
});

describe('the guesses that an unlock adds', () => {
  const [SISTER, BROTHER] = [FIRST.config.id, SECOND.config.id];
  const servedBy = (more: object) => {
    const fields = { manifestId: MANIFEST_ID, path: 'inheritance', limit: 20, ...more };
    const unlock = verifyUnlock(guardianStatement(FIRST.config, 1, 'unlock', fields), FIRST.membership);
    return [SISTER, BROTHER, null].filter((claimId) => isUnlockFor(unlock, claimId));
  };

  it('serve only the claim that it names', () => {
    expect(servedBy({ claimId: SISTER })).toEqual([SISTER]);
  });

  it('serve every claim if it names none', () => {
    expect(servedBy({})).toEqual([SISTER, BROTHER, null]);
  });
});
