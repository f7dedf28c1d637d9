import { describe, expect, it } from '@jest/globals';
import { PROTOCOL_ERROR_CODES } from '@wardkeep/protocol/internal';
import { adviceOn } from './advice.js';

describe('when a command fails', () => {
  it.each(PROTOCOL_ERROR_CODES)('says what to do about %s', (code) => {
    expect(adviceOn(code, {}).join('\n')).toMatch(/\w{3}/);
  });

  it.each([
    'UNSEAL_REFUSED',
    'UNSEAL_KEY_MALFORMED',
    'KEY_CHANGE_OVER',
    'KEY_CHANGE_PENDING',
    'KEY_FILE_TAKEN',
    'KEY_FILE_UNUSABLE',
    'PASSPHRASE_MISSING',
    'PASSPHRASE_WRONG',
    'SHARE_FILE_ALTERED',
    'SHARE_FILE_NEWER',
    'SHARE_FILE_TRUNCATED',
    'SHARE_FILE_UNKNOWN',
    'SHARE_OF_OTHER_FEDERATION',
    'SHARE_OF_OTHER_GUARDIAN',
    'SHARE_STALE',
    'SHARE_SUPERSEDED',
    'SHARE_UNFIT',
    'SHARES_ALIKE',
    'SHARES_OF_EPOCHS',
    'SHARES_OF_FEDERATIONS',
    'SHARES_TOO_FEW',
    'SHARES_WOULD_BE_LOST',
    'KEYS_WOULD_BE_LOST',
    'MEMORABLE_MISSING',
    'WRONG_MEMORABLE',
  ])('does not advise retrying or contacting a guardian for %s', (code) => {
    expect(adviceOn(code, {}).join()).not.toMatch(/try again later|quote this code/i);
  });

  it('advises retrying later only for temporary errors', () => {
    const codes = [...PROTOCOL_ERROR_CODES, 'BODY_INVALID', 'FORBIDDEN', 'INTERNAL', 'RATE_LIMITED', 'GUARDIAN_BUSY'];
    const waiting = codes.filter((code) => /try again later/i.test(adviceOn(code, {}).join()));
    expect(waiting).toEqual(['RATE_LIMITED', 'GUARDIAN_BUSY']);
  });

  it('advises quoting the code if only a guardian can help', () => {
    expect(adviceOn('STATEMENTS_CONFLICT', {})).toEqual([
      expect.stringMatching(/quote this code: STATEMENTS_CONFLICT$/),
    ]);
    expect(adviceOn('UNEXPECTED', {})).toEqual([expect.stringMatching(/quote this code: UNEXPECTED$/)]);
  });

  it.each([
    ['GUARDIAN_ABSENT', '--leaving N'],
    ['INVITATION_NOT_FOUND', 'reshare join'],
    ['INVITATION_ACCEPTED', 'another node'],
    ['EPOCH_REFUSED', 'guardian card'],
    ['ALREADY_SEALED', 'federation show'],
    ['CARD_NOT_INCLUDED', 'guardian card'],
    ['GUARDIAN_UNKNOWN', 'federation show'],
    ['RESHARE_NOT_FOUND', 'reshare show'],
    ['RESHARE_OVER', 'reshare propose'],
    ['RESHARE_PENDING', 'reshare abort'],
    ['RESHARES_TOO_MANY', 'Nothing has changed'],
    ['RESHARE_ASKS_NOTHING', 'reshare show'],
    ['FEDERATION_FROZEN', 'in a minute or two'],
  ])('gives specific reshare advice for %s', (code, words) => {
    expect(adviceOn(code, {}).join()).toContain(words);
    expect(adviceOn(code, {}).join()).not.toContain('quote this code');
  });

  it('advises a new claim for ATTEMPTS_TOO_MANY', () => {
    expect(adviceOn('ATTEMPTS_TOO_MANY', {})).toEqual([expect.stringMatching(/wardkeep claim open$/)]);
  });

  it('adds no advice to an error whose message is enough', () => {
    expect(adviceOn('FILE_EXISTS', {}, true)).toEqual([]);
  });

  it.each([
    [1, null, /^Not opened: version 3 of .*2026.* only in a\.wkshare, b\.wkshare: .* from another guardian\.$/],
    [2, 1, /^There is a newer version than 1: version 3 of .* from 2 other guardians\.$/],
  ])('names the files that hold a version, and how many more it needs (%i)', (lacking, opened, line) => {
    const createdAt = Date.UTC(2026, 5, 1);
    const incomplete = [{ backupVersion: 3, createdAt, files: ['a.wkshare', 'b.wkshare'], lacking, opened }];
    expect(adviceOn('BACKUP_INCOMPLETE', { incomplete })).toEqual([
      expect.stringMatching(line),
      expect.stringMatching(/^Too few of these files hold the backup\. .* may have the rest\.$/),
    ]);
  });

  it('explains how to correct the clock for CLOCK_SKEW', () => {
    expect(adviceOn('CLOCK_SKEW', {}).join()).toContain('date and time to automatic');
  });
});

it.each([1, 0])('advises a renewal after a wrong rehearsal that leaves %i', (guessesLeft) => {
  const text = adviceOn('WRONG_MEMORABLE', { guessesLeft, outcome: 'wrong' }).join();
  expect(text).toContain('wardkeep renew');
  expect(text).not.toContain('guardians');
  expect(text.includes('another spelling')).toBe(guessesLeft > 0);
});

it.each([
  { delayEndsAt: Date.UTC(2031, 5, 5) },
  { delayEndsAt: 1, heirs: [{ missing: 'DELAY_NOT_OVER', at: Date.UTC(2031, 5, 5) }] },
])('gives the end of the wait instead of asking for approvals: %j', (standing) => {
  const text = adviceOn('NOT_APPROVED', { standing }).join();
  expect(text).toMatch(/Not before .*2031/);
  expect(text).not.toContain('six words');
});

it.each([
  ['VERSIONS_TOO_MANY', { retryAt: Date.UTC(2030, 2, 15, 12) }, /^Try again after 1[56] Mar 2030/],
  ['VERSIONS_TOO_MANY', {}, /^Try again in 7 days/],
  ['VERSIONS_TOO_MANY', { retryAt: 1e99 }, /^Try again in 7 days/],
  ['STATEMENTS_TOO_FAST', { retryAfter: 3600 }, /^Try again in 1 hour/],
])('says when to retry after %s with %j', (code, extras, advice) => {
  expect(adviceOn(code, extras).join()).toMatch(advice);
});
