import { describe, expect, it } from '@jest/globals';
import { networkOf, subscriberOf } from './client-address.js';

describe('when a client address is parsed', () => {
  it.each([
    ['203.0.113.8', '203.0.113.8'],
    ['203.0.113.8:4711', '203.0.113.8'],
    ['::ffff:203.0.113.8', '203.0.113.8'],
    ['::ffff:cb00:7108', '203.0.113.8'],
    ['[::ffff:203.0.113.8]:443', '203.0.113.8'],
    ['127.0.0.1', '127.0.0.1'],
    ['::1', '127.0.0.1'],
    ['::ffff:127.0.0.1', '127.0.0.1'],
    ['2001:db8::1', '2001:db8:0:0::/64'],
    ['[2001:db8::1]', '2001:db8:0:0::/64'],
    ['[2001:db8::1]:4711', '2001:db8:0:0::/64'],
    ['2001:0DB8:0000:0000:ffff::2', '2001:db8:0:0::/64'],
    ['2001:db8:0:1::3', '2001:db8:0:1::/64'],
    ['fe80::1%eth0', 'fe80:0:0:0::/64'],
    ['64:ff9b::203.0.113.8', '64:ff9b:0:0::/64'],
    ['::', '0:0:0:0::/64'],
  ])('%s is %s', (text, subscriber) => {
    expect(subscriberOf(text)).toBe(subscriber);
  });

  it.each([
    '',
    'unknown',
    '_hidden',
    '203.0.113',
    '203.0.113.999',
    '203.0.113.8:x',
    '[2001:db8::1',
    '1::2::3',
    'a.example',
  ])('%j is not an address', (text) => {
    expect(subscriberOf(text)).toBeNull();
  });

  it.each([
    ['203.0.113.8', '203.0.113.0'],
    ['127.0.0.1', '127.0.0.0'],
    ['2001:db8:1:ff00::/64', '2001:db8:1::/48'],
    ['behind 203.0.113.8', 'behind 203.0.113.8'],
  ])('subscriber %s is in network %s', (subscriber, network) => {
    expect(networkOf(subscriber)).toBe(network);
  });
});
