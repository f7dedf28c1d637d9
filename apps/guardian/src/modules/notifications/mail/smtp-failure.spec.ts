import { describe, expect, it } from '@jest/globals';
import { describeFailure, isMailboxRejection } from './smtp-failure.js';

const failure = (command: string, response: string) => Object.assign(new Error('failed'), { command, response });

describe('an SMTP failure', () => {
  it.each([
    '550 5.1.1 User unknown',
    '550 5.1.1 <sender.of.spam@example.org>: User unknown in relay recipient table',
    '550-5.1.1 No such account.\n550 5.1.1 See https://example.org/policy',
    '501 5.1.3 Bad recipient address syntax',
    '551 5.1.6 User has moved',
    '556 5.1.10 Domain has a null MX',
  ])('is final for %j at RCPT TO, and at no other step', (response) => {
    const steps = ['RCPT TO', 'MAIL FROM', 'DATA', 'AUTH PLAIN', 'CONN'];
    expect(steps.filter((step) => isMailboxRejection(failure(step, response)))).toEqual(['RCPT TO']);
  });

  it.each([
    '530 5.7.0 Authentication required',
    '554 5.7.1 Relay access denied',
    '550 5.4.5 Sending limit exceeded',
    '552 5.2.2 Mailbox full',
    '550 5.1.0 Address rejected',
    '550 5.1.2 Host not found',
    '553 5.1.8 Domain does not exist',
    '550 5.1.1 <node@example.org>: Sender address rejected: User unknown',
    '550 5.1.11 Something new',
    '450 4.1.1 User unknown',
    '450 5.1.1 User unknown',
    '550 Mailbox unavailable',
    '550 Host 5.1.1.9 is not welcome',
  ])('is not final for %j at RCPT TO', (response) => {
    expect(isMailboxRejection(failure('RCPT TO', response))).toBe(false);
  });

  it('is not final without a reply, and is then described by its message', () => {
    const error = new Error('connect ECONNREFUSED 127.0.0.1:25');
    expect([isMailboxRejection(error), describeFailure(error, new Map())]).toEqual([false, error.message]);
  });

  it('names each address and blocked ports if a host with several addresses times out', () => {
    const attempts = ['connect ENETUNREACH 2001:db8::1:465', 'connect ETIMEDOUT 192.0.2.1:465'];
    const error = new AggregateError(attempts.map((message) => new Error(message)));
    expect(describeFailure(error, new Map())).toMatch(/often block mail ports.*ENETUNREACH.*ETIMEDOUT/);
  });

  it('is described in one bounded line without control characters or hidden texts', () => {
    const hidden = new Map([
      ['a+b@example.org', '[recipient]'],
      ['', '[password]'],
    ]);
    const described = (response: string) => describeFailure(failure('RCPT TO', response), hidden);
    expect(described('550-<A+B@Example.org>\n550 no\u001b[2J')).toBe('RCPT TO: 550-<[recipient]> 550 no [2J');
    expect(described('5'.repeat(5000))).toHaveLength(400);
  });
});
