import { describe, expect, it } from '@jest/globals';
import { ignoreCodes, waitFor } from './wait.js';

const coded = (code: string): Error => Object.assign(new Error(code), { code });

/** A look that gives these outcomes in turn, and rejects with those that are errors. */
const lookOf = (outcomes: unknown[]) => async (): Promise<unknown> => {
  const outcome = outcomes.shift();
  if (outcome instanceof Error) throw outcome;
  return outcome;
};

describe('when a test waits for a condition', () => {
  it('returns the first value that is not undefined, null or false', async () => {
    expect(await waitFor('a number', lookOf([undefined, null, false, 0, 1]))).toBe(0);
  });

  it('throws the first error, and does not look again', async () => {
    const error = coded('INTERNAL');
    const outcomes = [false, error, true];
    await expect(waitFor('nothing', lookOf(outcomes))).rejects.toBe(error);
    expect(outcomes).toEqual([true]);
  });

  it('says what it waited for when the time is up', async () => {
    await expect(waitFor('the vote', () => false, 1)).rejects.toThrow('waited 1 ms for the vote');
  });

  it('goes on after an error whose code is named, also as the cause of a failed fetch', async () => {
    const look = lookOf([coded('NOT_ACTING'), new TypeError('fetch failed', { cause: coded('ECONNREFUSED') }), 'up']);
    expect(await waitFor('the node', () => look().catch(ignoreCodes('NOT_ACTING', 'ECONNREFUSED')))).toBe('up');
  });

  it.each([
    ['another code', coded('INTERNAL')],
    ['no code', new TypeError('NOT_ACTING')],
    ['another code and a named cause', Object.assign(coded('INTERNAL'), { cause: coded('NOT_ACTING') })],
  ])('throws an error with %s', async (_, error) => {
    const look = lookOf([error, true]);
    await expect(waitFor('the node', () => look().catch(ignoreCodes('NOT_ACTING')))).rejects.toBe(error);
  });
});
