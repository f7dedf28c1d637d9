// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { ADMIN_API, type AdminRoute } from '@wardkeep/operator';
import { FakeClock } from '../../testing/fake-clock.js';
import { TestBrowser, TWO_LISTENERS } from '../../testing/test-browser.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';
import { FREE_FAILURES, FREE_FAILURES_OF_STRANGERS } from './login-throttle.service.js';
import { LOGIN_IDLE_MS } from './logins.service.js';
import { MAX_STRANGERS } from './password-proof.service.js';
import { PasswordService } from './password.service.js';

const password = 'correct horse battery';
let node: TestNode;
let clock: FakeClock;

const atConsole = async (method: string, path: string, body?: unknown) =>
  (await node.call('console', method, `/admin/v1${path}`, { body })).body;

beforeEach(async () => {
  clock = new FakeClock(Date.now());
  node = await startTestNode({
    clock,
    file: { ...TWO_LISTENERS, rateLimits: { login: { perMinute: 0.001, burst: 10 } } },
  });
});
afterEach(() => node.stop());

const from = (host: number) => new TestBrowser(node, 'admin', `192.0.2.${host}`);
const logIn = (browser: TestBrowser, typed = password, name = 'ann') =>
  browser.outcome('POST', '/login', { name, password: typed, cookie: true });
async function repeat<T>(times: number, attempt: (at: number) => Promise<T>): Promise<T[]> {
  const outcomes: T[] = [];
  for (let at = 0; at < times; at++) outcomes.push(await attempt(at));
  return outcomes;
}

let laptop: TestBrowser;
beforeEach(async () => {
  await atConsole('POST', '/operators', { name: 'ann', role: 'admin', password });
  laptop = from(1);
  await logIn(laptop);
});

describe('wrong passwords', () => {
  it('lock only their address, until the console resets the account', async () => {
    await repeat(FREE_FAILURES, () => logIn(from(2), 'wrong'));
    expect([await logIn(from(3)), await logIn(from(2))]).toEqual([200, 'LOGIN_LOCKED']);
    await atConsole('POST', '/operators/ann/reset', { password });
    expect(await logIn(from(2))).toBe(200);
  });

  it('from the operator’s own address stop neither a known device nor a step-up', async () => {
    const outcomes = await repeat(10, () => logIn(from(1), 'wrong'));
    expect([...new Set(outcomes)]).toEqual(['LOGIN_REFUSED', 'LOGIN_LOCKED', 'RATE_LIMITED']);
    expect([await laptop.outcome('POST', '/step-up', { password }), await logIn(laptop)]).toEqual([200, 200]);
    for (const [name, value] of laptop.cookies) laptop.cookies.set(name, value.slice(0, -1));
    expect(await logIn(laptop)).toBe('RATE_LIMITED');
  });

  it.each(['ann', 'nobody'])('for %s from many addresses lock all but the known ones', async (name) => {
    const outcomes = await repeat(FREE_FAILURES_OF_STRANGERS + 1, (at) => logIn(from(10 + at), 'wrong', name));
    expect(outcomes).toEqual([...Array(FREE_FAILURES_OF_STRANGERS).fill('LOGIN_REFUSED'), 'LOGIN_LOCKED']);
    expect(await from(1).outcome('POST', '/login', { name: 'ann', password })).toBe(200);
    expect(await logIn(from(200), password, name)).toBe('LOGIN_LOCKED');
  });

  it('from a known device, or in a step-up, lock only that device or login', async () => {
    await repeat(FREE_FAILURES, () => laptop.outcome('POST', '/step-up', { password: 'wrong' }));
    await repeat(FREE_FAILURES, () => logIn(laptop, 'wrong'));
    const other = from(1);
    expect([await logIn(other), await other.outcome('POST', '/step-up', { password })]).toEqual([200, 200]);
    expect([await logIn(laptop), await laptop.outcome('POST', '/step-up', { password })]).toEqual([
      'LOGIN_LOCKED',
      'LOGIN_LOCKED',
    ]);
  });

  it('wait in a bounded queue, which a known device passes', async () => {
    const passwords = node.running.app.get(PasswordService);
    const verify = passwords.verify.bind(passwords);
    let release = (): void => undefined;
    const held = new Promise<boolean>((resolve) => (release = () => resolve(false)));
    passwords.verify = (stored, typed, isUrgent) => (isUrgent ? verify(stored, typed, isUrgent) : held);
    const attempts = Array.from({ length: MAX_STRANGERS + 1 }, (_, at) => logIn(from(10 + at), 'wrong', `name${at}`));
    expect(await Promise.race(attempts)).toBe('LOGIN_LOCKED');
    expect(await logIn(laptop)).toBe(200);
    passwords.verify = verify;
    release();
    expect((await Promise.all(attempts)).filter((each) => each === 'LOGIN_REFUSED')).toHaveLength(MAX_STRANGERS);
    expect(await logIn(from(2))).toBe(200);
  });

  it('are audited with their address, and unknown names only as an hourly count', async () => {
    await logIn(from(2), 'wrong');
    await laptop.send('POST', '/step-up', { password: 'wrong' });
    await repeat(3, () => logIn(from(3), 'wrong', password));
    clock.time += 3_600_000;
    await logIn(from(3), 'wrong', password);
    expect((await atConsole('GET', '/audit?newest=true&limit=4')).entries).toMatchObject([
      { who: 'ann', action: 'login.refused', subject: '192.0.2.2' },
      { who: 'ann', action: 'login.step-up-refused', subject: '192.0.2.1' },
      { who: '?', action: 'login.unknown-names', subject: '1' },
      { who: '?', action: 'login.unknown-names', subject: '3' },
    ]);
    expect(node.lines.join('')).not.toContain(password);
  });
});

describe('a cookie login', () => {
  it('needs a step-up for settings, addresses, founding and accounts, and a bearer login does not', async () => {
    const names: AdminRoute[] = [
      'setMail',
      'setWebhook',
      'setOwnMail',
      'setNode',
      'setUrls',
      'propose',
      'sign',
      'abandon',
      'disableOperator',
      'setOperatorRole',
      'revokeLogin',
      'changeKeySource',
      'makeShareFile',
      'scheduleShareFiles',
    ];
    const asking = async (headers = {}): Promise<AdminRoute[]> => {
      const outcomes = await Promise.all(
        [...names, 'createInvite' as const].map(async (name) => {
          const { method, path } = ADMIN_API[name];
          const outcome = await laptop.outcome(method, path.replace('/admin/v1', '').replace(/:\w+/, 'x'), {}, headers);
          return outcome === 'STEP_UP_REQUIRED' ? [name] : [];
        }),
      );
      return outcomes.flat();
    };
    expect(await asking()).toEqual(names);
    expect(await laptop.outcome('POST', '/seal')).toBe('STEP_UP_REQUIRED');
    const { token } = (await laptop.send('POST', '/login', { name: 'ann', password })).body;
    expect(await asking({ authorization: `Bearer ${token}` })).toEqual([]);
    await laptop.send('POST', '/step-up', { password });
    expect(await asking()).toEqual([]);
  });

  it('stays alive while the operator is active, but not by polling', async () => {
    const poll = (headers = {}) => {
      clock.time += LOGIN_IDLE_MS / 2;
      return laptop.outcome('GET', '/me', undefined, headers);
    };
    expect(await repeat(3, () => poll({ 'wardkeep-active': '1' }))).toEqual([200, 200, 200]);
    expect(await repeat(2, () => poll())).toEqual([200, 'UNAUTHENTICATED']);
  });
});
