import { describe, expect, it } from '@jest/globals';
import { mailRequest } from './mail.js';
import { loginRequest, operatorName } from './operators.js';

describe('operator names', () => {
  it.each(['Ada', ' ada ', 'ADA'])('normalises %j to ada, also in a login request', (name) => {
    expect(operatorName.parse(name)).toBe('ada');
    expect(loginRequest.parse({ name, password: 'Ada ' })).toMatchObject({ name: 'ada', password: 'Ada ' });
  });

  it.each(['', 'Ada Byron', '1ada', 'Console', 'ádá', 'a'.repeat(33)])('rejects %j', (name) => {
    expect(operatorName.safeParse(name).success).toBe(false);
  });
});

describe('the sender address in mail settings', () => {
  const accepts = (from: string): boolean => {
    const server = { host: 'mail.example', port: 465, security: 'tls', user: '' };
    return mailRequest.safeParse({ settings: { ...server, from } }).success;
  };

  it.each(['ada@example.org', 'Ada <ada@example.org>', "Ada's guardian <ada@example.org>", '<ada@example.org>'])(
    'accepts %s',
    (from) => {
      expect(accepts(from)).toBe(true);
    },
  );

  it.each([
    ['a name alone', 'Ada'],
    ['two addresses', 'eve@example.org, Ada <ada@example.org>'],
    ['two addresses in angle brackets', 'Ada <ada@example.org> <eve@example.org>'],
    ['a line break that injects a header', 'Ada\r\nBcc: eve@example.org <ada@example.org>'],
    ['an address without a domain', 'Ada <ada>'],
    ['an empty string', ''],
  ])('rejects %s', (_, from) => {
    expect(accepts(from)).toBe(false);
  });
});
