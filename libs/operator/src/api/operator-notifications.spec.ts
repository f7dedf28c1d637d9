import { describe, expect, it } from '@jest/globals';
import { isSignInRefusal } from './mail.js';
import { ntfyRequest } from './operator-notifications.js';

const parse = (settings: object) => ntfyRequest.safeParse({ settings }).data?.settings;

describe('an ntfy topic', () => {
  it.each(['https://ntfy.example/a_B-1', 'ntfy.example/a_B-1', '\ufeff https://ntfy.example/a_B-1/\r\n'])(
    'is read from %j',
    (url) => {
      expect(parse({ url })).toEqual({ url: 'https://ntfy.example/a_B-1', language: 'en' });
    },
  );

  it.each([
    '',
    'topic',
    'https://ntfy.example/',
    'http://ntfy.example/a',
    'https://ann:secret@ntfy.example/a',
    'https://ntfy.example/a?',
    'https://ntfy.example/a b',
    'https://ntfy.example/año',
    `https://ntfy.example/${'a'.repeat(65)}`,
  ])('is not read from %j', (url) => {
    expect(parse({ url })).toBeUndefined();
  });

  it('has a trimmed token of one line', () => {
    const tokens = [' tk_1\n', 'tk_1\nx', 'tk_é'].map((token) => parse({ url: 'ntfy.example/a', token })?.token);
    expect(tokens).toEqual(['tk_1', undefined, undefined]);
  });
});

it.each([
  ['AUTH PLAIN: 535 5.7.8 Bad credentials', true],
  ['mail server: AUTH CRAM-MD5: 534 5.7.9 Use an app password', true],
  ['MAIL FROM: 530 5.7.0 Authentication required', true],
  ['MAIL FROM: 530 5.7.0 Send STARTTLS first', false],
  ['AUTH PLAIN: 454 4.7.0 Try later', false],
  ['RCPT TO: 550 5.1.1 User unknown', false],
])('counts %j as a refused sign-in: %s', (error, expected) => {
  expect(isSignInRefusal(error)).toBe(expected);
});
