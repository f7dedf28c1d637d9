import { describe, expect, it } from '@jest/globals';
import { findAddress, isPublicAddress } from './ip-address.js';

describe('an IP address', () => {
  it.each([
    ['::ffff:192.0.2.1', '192.0.2.1'],
    ['::127.0.0.1', '::7f00:1'],
    ['fe80::1%eth0.100', 'fe80::1'],
    ['0x7f.1', undefined],
    ['2130706433', undefined],
  ])('%s is read as %s', (text, address) => {
    expect(findAddress(text)?.toString()).toBe(address);
  });

  it.each(['1.2.3.4', '::ffff:1.2.3.4', '2001:200::1', '2600::1'])('%s is public', (text) => {
    expect(isPublicAddress(text)).toBe(true);
  });

  // The library's table may change with its version.
  it.each(
    `0.1.1.1 10.1.1.1 100.127.1.1 127.1.1.1 169.254.1.1 172.31.1.1 192.0.0.1 192.0.2.1 192.88.99.1 192.168.1.1
    198.19.1.1 198.51.100.1 203.0.113.1 239.1.1.1 255.1.1.1 :: ::1 ::1.2.3.4 ::102:304 ::ffff:10.1.1.1 64:ff9b::1
    64:ff9b:1::1 100::1 2001:1ff::1 2001:db8::1 2002::1 3fff::1 5f00::1 fd00::1 fe80::1%eth0.100 fec0::1 ff02::1
    example.org`.split(/\s+/),
  )('%s is not public', (text) => {
    expect(isPublicAddress(text)).toBe(false);
  });
});
