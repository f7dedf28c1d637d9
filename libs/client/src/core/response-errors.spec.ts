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
