import { describe, expect, it, jest } from '@jest/globals';
import { matchProxies, trustProxy } from './trusted-proxies.js';

const NEARBY = ['127.0.0.1', '::1', '::ffff:172.18.0.2', '192.168.1.4', 'fd00::2'];
const ALL = [...NEARBY, '203.0.113.8', '::ffff:203.0.113.8', '203.0.113.9', '2001:db8::1', undefined];

describe('trusted proxies', () => {
  it.each([
    [{ behindProxy: false }, []],
    [{ behindProxy: true }, NEARBY],
    [{ behindProxy: true, trustedProxies: [] }, []],
    [
      { behindProxy: true, trustedProxies: ['203.0.113.8', '2001:db8::/32'] },
      ['203.0.113.8', '::ffff:203.0.113.8', '2001:db8::1'],
    ],
  ])('of %j are %j', (settings, trusted) => {
    expect(ALL.filter(matchProxies(settings))).toEqual(trusted);
  });

  it('are trusted for one hop, and an unlisted one is logged once', () => {
    const warn = jest.fn();
    const trusts = trustProxy({ behindProxy: true }, { warn } as never);
    expect([trusts('127.0.0.1', 0), trusts('127.0.0.1', 1)]).toEqual([true, false]);
    expect(warn).not.toHaveBeenCalled();
    expect([trusts('203.0.113.8', 0), trusts('203.0.113.9', 0)]).toEqual([false, false]);
    expect(warn).toHaveBeenCalledTimes(1);
  });
});
