import { describe, expect, it } from '@jest/globals';
import { parseMailAddress } from './mail-address.js';

describe('when an email address is read', () => {
  it.each([
    ["O'Neil+will@Example.org", "O'Neil+will@Example.org"],
    [' <anna@example.org>\u200e\n', 'anna@example.org'],
    ['mailto:anna@example.org', 'anna@example.org'],
    ['anna@Bücher.example', 'anna@xn--bcher-kva.example'],
    ['jose\u0301@example.org', 'josé@example.org'],
    ['用户＠例子。测试', '用户@xn--fsqu00a.xn--0zwm56d'],
  ])('reads %j', (text, address) => {
    expect(parseMailAddress(text)).toBe(address);
    expect(parseMailAddress(address)).toBe(address);
  });

  it.each([
    'anna',
    'anna@example',
    'anna..b@example.org',
    'an na@example.org',
    'a@example.org, b@example.org',
    'anna@example.org\r\nBcc: x',
    'anna@bücher.example/path',
    'anna@bücher.example:25',
    `${'a'.repeat(250)}@example.org`,
  ])('rejects %j', (text) => {
    expect(parseMailAddress(text)).toBeNull();
  });
});
