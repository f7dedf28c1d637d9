import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { NodeConfig, NodeFile } from '../config/node-config.js';
import { RateLimitService } from './rate-limit.service.js';

function limits(publicUrl = 'http://127.0.0.1'): RateLimitService {
  const listener = { host: '127.0.0.1', port: 0 };
  const file = NodeFile.parse({
    name: 'a',
    publicUrl,
    public: listener,
    admin: listener,
    rateLimits: { small: { perMinute: 60, burst: 2 } },
    loopbackRateFactor: 2,
  });
  return new RateLimitService(new NodeConfig(file, { folder: '/nowhere' }));
}

let now = 1000;
beforeEach(() => {
  jest.spyOn(performance, 'now').mockImplementation(() => now);
});
afterEach(() => {
  jest.restoreAllMocks();
});

const limited = expect.objectContaining({ code: 'RATE_LIMITED', extras: { retryAfter: 1 } });

describe('RateLimits', () => {
  it('throws RATE_LIMITED after a burst, and allows one request per refilled token', () => {
    const rates = limits();
    rates.take('small', '192.0.2.1');
    rates.take('small', '192.0.2.1');
    expect(() => rates.take('small', '192.0.2.1')).toThrow(limited);
    now += 1000;
    rates.take('small', '192.0.2.1');
    expect(() => rates.take('small', '192.0.2.1')).toThrow(limited);
  });

  it.each([
    ['login', 10],
    ['unseal', 20],
    ['claim-place', 20],
    ['default', 2 * 60],
    ['peer', 2 * 1000],
  ])('gives loopback on a public node, which may be a tunnel, a %s burst of %i', (bucket, burst) => {
    const rates = limits('https://guardian.example');
    for (let taken = 0; taken < burst; taken++) rates.take(bucket, '127.0.0.1');
    expect(() => rates.take(bucket, '127.0.0.1')).toThrow('too many requests');
  });

  it('takes nothing from one bucket if another is empty', () => {
    const rates = limits();
    for (let i = 0; i < 2; i++) rates.take('small', 'network');
    const charges = ['address', 'network'].map((payer) => ({ bucket: 'small', payer }));
    for (let i = 0; i < 2; i++) expect(() => rates.takeAll(charges)).toThrow(limited);
    expect(rates.canTakeAll(charges.slice(0, 1))).toBe(true);
  });

  it('counts each address and bucket separately', () => {
    const rates = limits();
    for (const address of ['192.0.2.1', '192.0.2.2']) for (let i = 0; i < 2; i++) rates.take('small', address);
    expect(() => rates.take('small', '192.0.2.1')).toThrow(limited);
    expect(() => rates.take('small', '192.0.2.2')).toThrow(limited);
    expect(() => rates.take('other', '192.0.2.1')).not.toThrow();
  });

  it('keeps one bucket’s counts when another bucket is flooded', () => {
    const rates = limits();
    for (let i = 0; i < 2; i++) rates.take('small', '192.0.2.1');
    for (let i = 0; i <= 50_000; i++) rates.take('other', `2001:db8:0:${i.toString(16)}::/64`);
    expect(() => rates.take('small', '192.0.2.1')).toThrow(limited);
  });

  it('gives loopback a higher limit', () => {
    const rates = limits();
    for (let i = 0; i < 4; i++) rates.take('small', '127.0.0.1');
    expect(() => rates.take('small', '127.0.0.1')).toThrow(limited);
  });

  it('refills regardless of the wall clock', () => {
    const rates = limits();
    rates.take('small', '192.0.2.1');
    rates.take('small', '192.0.2.1');
    jest.spyOn(Date, 'now').mockReturnValue(0);
    expect(() => rates.take('small', '192.0.2.1')).toThrow(limited);
    now += 1000;
    rates.take('small', '192.0.2.1');
  });
});
