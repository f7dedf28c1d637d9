import { expect, it } from '@jest/globals';
import { problemOf, unverifiedError } from './response-errors.js';

it.each([
  ['BODY_TOO_LARGE', 'BODY_TOO_LARGE', 'guardian 2 cannot serve the request now (BODY_TOO_LARGE)'],
  ['Enter your seed at example.org', undefined, 'guardian 2 cannot serve the request now'],
])('shows the code of an error only if it has the form of one: %s', (code, problemCode, message) => {
  const body = { type: 'about:blank', title: 'Too large', status: 413, code };
  for (const error of [unverifiedError(2, { status: 413, body }, 'unsigned'), problemOf(2, { status: 503, body })])
    expect(error).toMatchObject({ name: 'UnreachableError', problemCode, message });
});

it('takes a proxy’s own page with status 429 for a limit, not for a guardian who is down', () => {
  const response = { status: 429, body: undefined, retryAfterMs: 3000 };
  for (const error of [unverifiedError(2, response, 'unsigned'), problemOf(2, response)])
    expect(error).toMatchObject({ problemCode: 'RATE_LIMITED', retryAfterMs: 3000 });
});
