import { describe, expect, it } from '@jest/globals';
import { RefusedError, UnreachableError } from './guardian-errors.js';
import type { Outcome } from './outcome.js';
import { quorumError } from './rejections.js';

type Answer = (index: number) => Outcome<null>;
const ok: Answer = (index) => ({ index, kind: 'ok', value: null });
const down: Answer = (index) => ({
  index,
  kind: 'unreachable',
  error: new UnreachableError(index, 'GUARDIAN_TIMEOUT'),
});
const busy =
  (problemCode: string, retryAfterMs?: number): Answer =>
  (index) => ({
    index,
    kind: 'unreachable',
    error: new UnreachableError(index, 'GUARDIAN_BUSY', { problemCode, retryAfterMs }),
  });
const refused =
  (code: string): Answer =>
  (index) => ({ index, kind: 'refused', error: new RefusedError(index, code, 409, 'no') });
const errorOf = (needed: number, answers: readonly Answer[], step = 'carry') =>
  quorumError(
    step,
    needed,
    answers.map((answer, at) => answer(at + 1)),
  );

const limited = busy('RATE_LIMITED');
const closing = refused('FEDERATION_WINDING_DOWN');

describe('when too few guardians serve a request', () => {
  it.each<[string, number, Answer[], string]>([
    ['all ask to wait', 3, [limited, limited, limited, limited], 'RATE_LIMITED'],
    ['those who ask to wait would have been enough', 3, [ok, ok, limited, down], 'RATE_LIMITED'],
    ['they ask to wait for different reasons', 3, [busy('OVERLOADED'), limited, limited, down], 'RATE_LIMITED'],
    ['waiting would not make a quorum', 3, [limited, limited, down, down], 'TOO_FEW_GUARDIANS'],
    ['a proxy names a final reason', 1, [busy('CLAIM_VETOED'), busy('CLAIM_VETOED')], 'TOO_FEW_GUARDIANS'],
    [
      'most reject it, and the silent one could accept',
      1,
      [closing, closing, closing, down],
      'FEDERATION_WINDING_DOWN',
    ],
    ['only half reject it', 1, [closing, closing, down, down], 'TOO_FEW_GUARDIANS'],
  ])('stays retryable, and names the cause, if %s', (_, needed, answers, code) => {
    expect(errorOf(needed, answers)).toMatchObject({ name: 'TooFewGuardiansError', code });
  });

  it('is final only if the rejections rule out a quorum', () => {
    expect(errorOf(3, [closing, closing, limited, limited])).toBeInstanceOf(RefusedError);
  });

  it('names the wait after which enough guardians serve it, however long another one asks for', () => {
    const waits = [9e12, 1000, 5000].map((ms) => busy('RATE_LIMITED', ms));
    expect(errorOf(3, [ok, ...waits])).toMatchObject({
      retryAfterMs: 5000,
      message: expect.stringContaining('RATE_LIMITED, wait 5 seconds'),
    });
  });

  it('offers an admission code only for a new claim that a limit keeps out', () => {
    const offers = (step: string, code: string) => 'acceptsAdmissionCode' in errorOf(1, [busy(code)], step);
    expect([offers('open-claim', 'CLAIMS_FULL'), offers('open-claim', 'RATE_LIMITED')]).toEqual([true, true]);
    expect([offers('open-claim', 'SEALED'), offers('query-claim', 'RATE_LIMITED')]).toEqual([false, false]);
  });
});
