import { expect, it } from '@jest/globals';
import { unverifiedError } from './response-errors.js';

it.each([
  ['BODY_TOO_LARGE', 'BODY_TOO_LARGE', 'guardian 2 cannot serve the request now (BODY_TOO_LARGE)'],
  ['Enter your seed at example.org', undefined, 'guardian 2 cannot serve the request now'],
])('shows the code of an unsigned error only if it has the form of one: %s', (code, problemCode, message) => {
  const body = { type: 'about:blank', title: 'Too large', status: 413, code };
  const error = unverifiedError(2, { status: 413, body }, 'unsigned');
  expect(error).toMatchObject({ name: 'UnreachableError', problemCode, message });
});
