// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { countRows, Database } from '../../platform/database/index.js';
import { hashSetupCode, SETUP_CODE_TTL_MS } from '../../platform/keystore/setup-code.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { FakeClock } from '../../testing/fake-clock.js';
import { TestBrowser, TWO_LISTENERS } from '../../testing/test-browser.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';
import { SetupService } from './setup.service.js';

const password = 'correct horse battery';
let node: TestNode;
let clock: FakeClock;

const atConsole = async (method: string, path: string, body?: unknown) =>
  (await node.call('console', method, `/admin/v1${path}`, { body })).body;

beforeEach(async () => {
  clock = new FakeClock(Date.now());
  node = await startTestNode({ clock, file: TWO_LISTENERS });
});
afterEach(() => node.stop());

const newPhone = () => new TestBrowser(node, 'internetAdmin');
const newCode = async (query = ''): Promise<string> => (await atConsole('POST', `/setup/code${query}`)).code;
async function firstAdmin(): Promise<TestBrowser> {
  const phone = newPhone();
  expect((await phone.register({ code: node.setupCode, name: 'ann' })).status).toBe(201);
  return phone;
}
async function passwordAdmin(): Promise<TestBrowser> {
  await atConsole('POST', '/operators', { name: 'bob', role: 'admin', password });
  const laptop = new TestBrowser(node, 'admin');
  await laptop.send('POST', '/login', { name: 'bob', password, cookie: true });
  expect(await laptop.outcome('POST', '/step-up', { password })).toBe(200);
  return laptop;
}

describe('the internet listener', () => {
  it('creates the first admin without a password, and sets only __Host- cookies', async () => {
    const phone = newPhone();
    expect((await phone.send('GET', '/setup')).body).toMatchObject({ needsOperator: true, passkeyOnly: true });
    const { headers, body } = await phone.register({ code: node.setupCode, name: 'Ann' });
    const cookie = expect.stringMatching(
      /^__Host-[^;]+; Max-Age=\d+; Path=\/; Expires=[^;]+; HttpOnly; Secure; SameSite=Strict$/,
    );
    expect([headers['set-cookie'], body.token]).toEqual([[cookie, cookie], undefined]);
    expect(await phone.outcome('POST', '/logout')).toBe(204);
    expect(await phone.logInByPasskey()).toBe(200);
    expect((await phone.send('GET', '/me')).body).toMatchObject({ name: 'ann', role: 'admin', passkeyOnly: true });
    for (const typed of ['', 'no account has this password'])
      expect(await new TestBrowser(node, 'admin').outcome('POST', '/login', { name: 'ann', password: typed })).toBe(
        'LOGIN_REFUSED',
      );
  });

  it('throws PASSKEY_REQUIRED for every password and bearer login', async () => {
    const phone = newPhone();
    const login = { name: 'bob', password };
    expect(await phone.outcome('POST', '/setup', { code: node.setupCode, ...login })).toBe('PASSKEY_REQUIRED');
    const { token } = (await (await passwordAdmin()).send('POST', '/login', login)).body;
    await phone.register({ code: await newCode() });
    expect([
      await phone.outcome('POST', '/login', { ...login, cookie: true }),
      await phone.outcome('POST', '/step-up', { password }),
      await phone.outcome('PUT', '/me/password', { current: password, password }),
      await phone.outcome('POST', '/login/passkey', await phone.proof('/login/passkey')),
      await phone.outcome('GET', '/me', undefined, { authorization: `Bearer ${token}` }),
    ]).toEqual(Array(5).fill('PASSKEY_REQUIRED'));
  });

  it('shares no login with the admin listener, even under the right cookie name', async () => {
    const [phone, laptop] = [await firstAdmin(), await passwordAdmin()];
    for (const [name, value] of laptop.cookies) {
      laptop.cookies.set(name, phone.cookies.get(`__Host-${name}`)!);
      phone.cookies.set(`__Host-${name}`, value);
    }
    for (const each of [phone, laptop]) expect(await each.outcome('GET', '/me')).toBe('UNAUTHENTICATED');
  });

  it('throws PASSKEY_BY_PASSWORD for a key that a password registered on the admin listener', async () => {
    const [phone, laptop] = [newPhone(), await passwordAdmin()];
    await laptop.register();
    phone.key = laptop.key;
    phone.key.origin = TWO_LISTENERS.internetAdmin.url;
    expect(await phone.logInByPasskey()).toBe('PASSKEY_BY_PASSWORD');
  });

  it('serves only its own host and origin, and no console route', async () => {
    const phone = await firstAdmin();
    for (const host of ['guardian.example', 'localhost:1234', `127.0.0.1:${node.running.ports.internetAdmin}`])
      expect(await phone.outcome('GET', '/me', undefined, { host })).toBe('HOST_REFUSED');
    for (const origin of ['https://guardian.example', 'http://admin.guardian.example'])
      expect(await phone.outcome('POST', '/logout', undefined, { origin })).toBe('CSRF_REFUSED');
    expect(await phone.outcome('POST', '/setup/code')).toBe('NOT_FOUND');
    const misrouted = { host: 'admin.guardian.example' };
    expect(await new TestBrowser(node, 'admin').outcome('GET', '/setup', undefined, misrouted)).toBe('HOST_REFUSED');
  });

  it('stores no unanswered challenge, and accepts an answer once, also from a passkey without a counter', async () => {
    const phone = await firstAdmin();
    phone.key.hasCounter = false;
    const stored = () => node.running.app.get(Database).scalar(countRows('passkey_challenges'));
    const before = await stored();
    const login = { ...(await phone.proof('/login/passkey')), cookie: true };
    const { challengeId } = (await phone.send('POST', '/login/passkey/options', {})).body;
    expect(await stored()).toBe(before);
    const both = await Promise.all([1, 2].map(() => phone.outcome('POST', '/login/passkey', login)));
    expect(both.toSorted()).toEqual([200, 'PASSKEY_REFUSED']);
    for (const other of [challengeId, 'AAAA'])
      expect(await phone.outcome('POST', '/login/passkey', { ...login, challengeId: other })).toBe('PASSKEY_REFUSED');
  });

  it('accepts the tokens of a restore', async () => {
    const phone = newPhone();
    const bearer = (token: string) => ({ authorization: `Bearer ${token}` });
    const { body } = await phone.send(
      'POST',
      '/setup/restore',
      { size: 1000, passphrase: null },
      bearer(node.setupCode),
    );
    expect(await phone.outcome('DELETE', '/setup/restore', undefined, bearer(body.token))).toBe(204);
  });
});

describe('a setup code', () => {
  it('survives a refused passkey, and then works for only one of two browsers', async () => {
    const setup = { code: node.setupCode, name: 'ann' };
    const wrong = newPhone();
    wrong.key.origin = 'https://guardian.example';
    expect((await wrong.register(setup)).body.code).toBe('PASSKEY_REFUSED');
    const both = await Promise.all([newPhone().register(setup), newPhone().register(setup)]);
    expect(both.map(({ status }) => status).toSorted()).toEqual([201, 403]);
    expect((await atConsole('GET', '/operators')).operators).toMatchObject([{ name: 'ann', passkeys: 1 }]);
  });

  it.each(['the console', 'an earlier release'])('from %s expires after a day, for every use', async (source) => {
    const code = await newCode();
    if (source === 'an earlier release') {
      const { app } = node.running;
      await app.get(Database).write((tx) => SettingsRepository.saveIn(tx, 'setup-code', hashSetupCode(code)));
      await app.get(SetupService).onModuleInit();
    }
    const laptop = new TestBrowser(node, 'admin');
    clock.time += SETUP_CODE_TTL_MS - 1;
    expect(await laptop.outcome('POST', '/setup/passkey/options', { code, name: 'ann' })).toBe(200);
    clock.time += 1;
    expect([
      await laptop.outcome('POST', '/setup/passkey/options', { code, name: 'ann' }),
      await laptop.outcome('POST', '/setup', { code, name: 'ann', password }),
      await laptop.outcome('POST', '/setup/restore', {}, { authorization: `Bearer ${code}` }),
    ]).toEqual(Array(3).fill('SETUP_REFUSED'));
  });

  it('from init is void once the console has created an operator', async () => {
    await passwordAdmin();
    expect((await newPhone().register({ code: node.setupCode })).body.code).toBe('SETUP_REFUSED');
  });

  it('lets the only admin back in, and creates no account for a mistyped name', async () => {
    await firstAdmin();
    const { code, url } = await atConsole('POST', '/setup/code');
    expect(url).toBe(TWO_LISTENERS.internetAdmin.url);
    expect((await newPhone().register({ code, name: 'anne' })).body.code).toBe('SETUP_NAME_REFUSED');
    expect((await newPhone().register({ code })).body).toMatchObject({ name: 'ann', role: 'admin' });
    expect(node.lines.join('')).not.toContain(code);
  });

  it('creates a new admin if all are disabled', async () => {
    const phone = await firstAdmin();
    await atConsole('POST', '/operators/ann/disable');
    expect(await phone.logInByPasskey()).toBe('LOGIN_REFUSED');
    const code = await newCode();
    expect((await newPhone().register({ code, name: 'ann' })).body.code).toBe('SETUP_NAME_REFUSED');
    expect((await newPhone().register({ code, name: 'eva' })).body).toMatchObject({ name: 'eva', role: 'admin' });
  });

  it('for a further operator opens only that account, until it is reset or disabled', async () => {
    await firstAdmin();
    const codeFor = (name: string) => newCode(`?operator=${name}&role=viewer`);
    const [code, reset, disabled] = [await codeFor('vic'), await codeFor('rob'), await codeFor('dee')];
    expect((await newPhone().register({ code, name: 'ann' })).body.code).toBe('SETUP_NAME_REFUSED');
    expect((await newPhone().register({ code })).body).toMatchObject({ name: 'vic', role: 'viewer' });
    await atConsole('POST', '/operators/rob/reset', { password });
    await atConsole('POST', '/operators/dee/disable');
    for (const each of [code, reset, disabled])
      expect((await newPhone().register({ code: each })).body.code).toBe('SETUP_REFUSED');
    expect([await codeFor('ann'), await newCode('?operator=eve'), await newCode('?role=admin')]).toEqual([
      'OPERATOR_EXISTS',
      'OPERATOR_NOT_FOUND',
      'PARAMETER_INVALID',
    ]);
  });
});

describe('the last admin', () => {
  it('cannot be disabled by a login (LAST_ADMIN), even when two leave at once', async () => {
    const laptop = await passwordAdmin();
    expect(await laptop.outcome('POST', '/operators/bob/disable')).toBe('LAST_ADMIN');
    const code = await newCode('?operator=eva&role=admin');
    expect(await laptop.outcome('POST', '/operators/bob/disable')).toBe('LAST_ADMIN');
    const other = new TestBrowser(node, 'admin');
    await other.register({ code });
    const both = await Promise.all([
      laptop.outcome('POST', '/operators/bob/disable'),
      other.outcome('POST', '/operators/eva/disable'),
    ]);
    expect(both.toSorted()).toEqual([204, 'LAST_ADMIN']);
  });

  it('keeps a passkey for the internet listener, although another admin has a password', async () => {
    const phone = await firstAdmin();
    await passwordAdmin();
    const path = `/passkeys/${phone.key.id.toString('base64url')}`;
    expect(await phone.outcome('DELETE', path)).toBe('LAST_ADMIN');
    phone.key = newPhone().key;
    await phone.register();
    expect([await phone.outcome('DELETE', path), await phone.logInByPasskey()]).toEqual([204, 200]);
  });
});
