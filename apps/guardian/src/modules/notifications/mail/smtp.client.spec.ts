import { describe, expect, it } from '@jest/globals';
import { parseMailSender } from '@wardkeep/operator';
import { greetingOf } from './smtp.client.js';

describe('the SMTP greeting', () => {
  it.each([
    ['https://guardian.example:8443/ward', 'guardian.example'],
    ['https://bücher.example', 'xn--bcher-kva.example'],
    ['http://127.0.0.1:7000', 'localhost'],
    ['http://[::1]:7000', 'localhost'],
    ['https://192.0.2.7', '[192.0.2.7]'],
    ['https://[2001:db8::1]', '[IPv6:2001:db8::1]'],
  ])('for %s is %s', (url, name) => {
    expect(greetingOf(url)).toBe(name);
  });
});

describe('a sender', () => {
  it.each([
    ['ada@example.org', ''],
    ['Ada Byron <ada@example.org>', 'Ada Byron'],
    ['"Byron, Ada" <ada@example.org>', 'Byron, Ada'],
    ['Byron, Ada (guardian) <ada@example.org>', 'Byron, Ada (guardian)'],
    [String.raw`"Ada \"A\" Byron"<ada@example.org>`, 'Ada "A" Byron'],
  ])('is read from %s', (text, name) => {
    expect(parseMailSender(text)).toEqual({ name, address: 'ada@example.org' });
  });

  it.each(['Ada', 'a@example.org, b@example.org', 'a@example.org, B <b@example.org>', '"A\r\nBcc: b" <a@example.org>'])(
    'is not read from %j',
    (text) => {
      expect(parseMailSender(text)).toBeNull();
    },
  );
});
