// @tier full
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { FakeClock } from '../../testing/fake-clock.js';
import { TestBrowser, TWO_LISTENERS } from '../../testing/test-browser.js';
import { startTestNode, type TestNode } from '../../testing/test-node.js';
import { ShareFileWriterService } from '../share-files/share-file-writer.service.js';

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

const secret = 'the passphrase of this very node';
let laptop: TestBrowser;
let phone: TestBrowser;

async function protect(next: object = { kind: 'passphrase', passphrase: secret }): Promise<string[]> {
  const { change, unsealKeys } = await atConsole('POST', '/key-source', { next });
  for (const each of unsealKeys.length > 0 ? unsealKeys : [secret])
    await atConsole('POST', '/key-source/verify', { nonce: change.nonce, secret: each });
  return unsealKeys;
}
const download = (browser: TestBrowser, proof = {}, headers = {}) =>
  browser.outcome('POST', '/share-file', { passphrase: null, ...proof }, headers);
const lastAudited = async () => (await atConsole('GET', '/audit')).entries.at(-1);

beforeEach(async () => {
  await atConsole('POST', '/operators', { name: 'ann', role: 'admin', password });
  [laptop, phone] = [new TestBrowser(node, 'admin'), new TestBrowser(node, 'internetAdmin')];
  await laptop.send('POST', '/login', { name: 'ann', password, cookie: true });
  await laptop.send('POST', '/step-up', { password });
  await phone.register({ code: (await atConsole('POST', '/setup/code')).code });
});

describe('downloading a share file', () => {
  it('needs the passphrase of the node, also with a bearer login, but not at the console', async () => {
    await protect();
    const { token } = (await laptop.send('POST', '/login', { name: 'ann', password })).body;
    for (const headers of [{}, { authorization: `Bearer ${token}` }]) {
      expect(await download(laptop, {}, headers)).toBe('KEY_PROOF_REQUIRED');
      expect(await download(laptop, { passphrase: password }, headers)).toBe('KEY_PROOF_REQUIRED');
      expect(await download(laptop, { present: [password] }, headers)).toBe('UNSEAL_REFUSED');
      expect(await lastAudited()).toMatchObject({ action: 'node.share-file-refused', subject: 'UNSEAL_REFUSED' });
      expect(await download(laptop, { present: [secret] }, headers)).toBe(200);
    }
    expect(await atConsole('POST', '/share-file', { passphrase: null })).toContain('"share-file"');
    expect(node.lines.join('')).not.toContain(secret);
  });

  it('needs a threshold of distinct unseal keys', async () => {
    const [first, , third] = await protect({ kind: 'unseal-keys', needed: 2, count: 3 });
    for (const present of [[first], [first, first]]) expect(await download(laptop, { present })).toBe('UNSEAL_REFUSED');
    expect(await download(laptop, { present: [first, third] })).toBe(200);
  });

  it('accepts a passkey once instead, unless the password was enough to add it', async () => {
    await protect();
    const passkey = await phone.proof('/step-up');
    expect([await download(phone, { passkey }), await download(phone, { passkey })]).toEqual([200, 'PASSKEY_REFUSED']);
    await laptop.register();
    expect(await download(laptop, { passkey: await laptop.proof('/step-up') })).toBe('PASSKEY_BY_PASSWORD');
  });

  it('is audited before its first byte', async () => {
    const writer = node.running.app.get(ShareFileWriterService);
    const make = writer.make.bind(writer);
    let before: unknown;
    writer.make = async (...parameters) => {
      before = await lastAudited();
      return make(...parameters);
    };
    expect(await download(laptop)).toBe(200);
    expect(before).toMatchObject({ who: 'ann', action: 'node.share-file', subject: 'not encrypted' });
  });
});

describe('unsealing on the internet listener', () => {
  it('checks a passphrase only together with a passkey', async () => {
    await protect();
    expect(await phone.outcome('POST', '/seal')).toBe(204);
    const unseal = async (browser: TestBrowser, typed: string) =>
      browser.outcome('POST', '/unseal', { secret: typed, passkey: await browser.proof('/login/passkey') });
    expect(await phone.outcome('POST', '/unseal', { secret })).toBe('PASSKEY_REQUIRED');
    expect(await unseal(new TestBrowser(node, 'internetAdmin'), secret)).toBe('PASSKEY_REFUSED');
    expect(await unseal(phone, password)).toBe('UNSEAL_REFUSED');
    expect([await unseal(phone, secret), await phone.logInByPasskey()]).toEqual([200, 200]);
  });

  it('accepts unseal keys from holders without an account', async () => {
    const keys = await protect({ kind: 'unseal-keys', needed: 2, count: 2 });
    await phone.send('POST', '/seal');
    for (const key of keys) {
      expect(await phone.outcome('GET', '/me')).toBe('SEALED');
      await new TestBrowser(node, 'internetAdmin').send('POST', '/unseal', { secret: key });
    }
    expect(await phone.outcome('GET', '/me')).toBe(200);
  });
});
