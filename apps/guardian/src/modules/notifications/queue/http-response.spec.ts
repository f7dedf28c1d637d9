import { describe, expect, it } from '@jest/globals';
import { findPauseEnd, isPermanentFailure, MAX_RETRY_AFTER_MS } from './http-response.js';

const NOW = Date.UTC(2031, 0, 5, 12);

describe('the pause that an endpoint asks for', () => {
  it.each([
    [503, '120', 120_000],
    [429, ' 7 ', 7000],
    [503, 'Sun, 05 Jan 2031 13:00:00 GMT', 3_600_000],
    [503, 'Sunday, 05-Jan-31 13:00:00 GMT', 3_600_000],
    [503, 'Sun Jan  5 13:00:00 2031', 3_600_000],
    [503, '9'.repeat(400), MAX_RETRY_AFTER_MS],
    [503, 'Fri, 31 Dec 9999 23:59:59 GMT', MAX_RETRY_AFTER_MS],
    [429, undefined, 60_000],
    [502, 'soon', 60_000],
  ])('after %i with %s lasts %i ms', (status, retryAfter, ms) => {
    expect(findPauseEnd({ status, retryAfter }, NOW)).toBe(NOW + ms);
  });

  it.each([
    undefined,
    '',
    '0',
    '-5',
    '1.5',
    '2040-01-01',
    'Sun, 05 Jan 2031 11:00:00 GMT',
    'Sun, 99 Foo 2031 13:00:00 GMT',
  ])('is none for %j', (retryAfter) => {
    expect(findPauseEnd({ status: 503, retryAfter }, NOW)).toBeNull();
  });
});

describe('a failure', () => {
  it('is permanent if the request itself is at fault', () => {
    const statuses = [301, 302, 307, 308, 400, 401, 403, 404, 408, 409, 410, 413, 425, 429, 500, 503];
    expect(statuses.filter((status) => isPermanentFailure({ status }))).toEqual([
      301, 308, 400, 401, 403, 404, 410, 413,
    ]);
  });
});
