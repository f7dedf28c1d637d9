import { describe, expect, it } from '@jest/globals';
import { BACKUP, ballotsWith, matchBy, NOTARY, TERMS } from '../decision/heirs/heirs.fixture.js';
import { isDeclined } from './declined.js';

const [ballot] = ballotsWith([]);
const { guardians: n, rejectionsToClose: blocking } = ballot.config.size;
const leftOutBy = (count: number) => Array.from({ length: count }, (_, at) => matchBy(at + 1, { backups: [] }));

function declined(matches: ReturnType<typeof leftOutBy>, changes: Partial<Parameters<typeof isDeclined>[0]> = {}) {
  const matchedAt = new Map(matches.map(({ id }) => [id, 10]));
  return isDeclined({ backupId: BACKUP, terms: TERMS, ballot, matches, matchedAt, foundAt: 10, ...changes });
}

describe('an item that guardians leave out of their matches', () => {
  it('is declined once the others are too few to certify it', () => {
    expect([0, blocking - 1, blocking].map((count) => declined(leftOutBy(count)))).toEqual([false, false, true]);
  });

  it('counts each guardian once, by its last match', () => {
    expect(declined([...leftOutBy(blocking - 1), matchBy(1, { backups: [], number: 2 })])).toBe(false);
    expect(declined([...leftOutBy(blocking), matchBy(1, { number: 2 })])).toBe(false);
  });

  it('is not declined by matches from before it was found, or from before guardians had to sign again', () => {
    expect(declined(leftOutBy(n), { foundAt: 11 })).toBe(false);
    expect(declined(leftOutBy(n), { ballot: { ...ballot, since: { epoch: 2, at: 0 } } })).toBe(false);
  });

  it('follows the owner’s number of approvals, and does not wait for a guardian who is an heir', () => {
    expect(declined(leftOutBy(1), { terms: { ...TERMS, approvals: n } })).toBe(true);
    const terms = { ...TERMS, named: [{ digest: NOTARY, guardianIndex: n }] };
    expect([declined([], { terms }), declined(leftOutBy(blocking - 1), { terms })]).toEqual([false, true]);
  });
});
