// @tier ci
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { constants, createContext, runInContext, Script } from 'node:vm';
import { describe, expect, it, jest } from '@jest/globals';
import { hashRaw } from '@node-rs/argon2';
import * as client from '@wardkeep/client';
import { memoryStore } from '@wardkeep/client/internal';
import * as native from '@wardkeep/crypto/internal';
import { encodeInvite, KDF_FLOOR } from '@wardkeep/protocol/internal';
import { build } from 'esbuild';
import { ROOT } from '#scripts/processes.mjs';
import { noteFailure } from '../support/record-codes.mjs';
import type { Json } from './embedded-client.js';
import { SCRIPT, BRIDGE } from './programs.js';

const source = readFileSync(SCRIPT, 'utf8');
const script = new Script(source);
const REQUEST = { url: 'https://guardian.example/x', path: '/x', method: 'POST', body: { a: 'é' }, timeoutMs: 60_000 };
const INVITE = encodeInvite({
  federationId: randomBytes(32),
  configHash: randomBytes(32),
  epoch: 2,
  guardianUrls: ['https://guardian.example'],
});
const coded = (code: string) => expect.objectContaining({ code });
const failureOf = (call: Promise<unknown>) => call.then(() => null, noteFailure);

const argon2id = (password: Uint8Array, salt: Uint8Array, { memoryKib, passes, parallelism, outputBytes }: Json) =>
  hashRaw(password, { salt, memoryCost: memoryKib, timeCost: passes, parallelism, outputLen: outputBytes });
const HOST = { randomBytes, setTimeout, clearTimeout, argon2id, http: () => Promise.reject(new Error('offline')) };

/** Loads the single file into a realm that has only ECMAScript, and cannot compile code. */
function load(before = ''): Json {
  const realm = createContext(constants.DONT_CONTEXTIFY, { codeGeneration: { strings: false, wasm: false } });
  Object.assign(realm, { Uint8Array, ArrayBuffer });
  runInContext(`delete globalThis.WebAssembly; delete globalThis.Intl; delete globalThis.console; ${before}`, realm);
  script.runInContext(realm);
  return realm;
}
const realm = load();
const { Wardkeep } = realm;

function contextWith(host: object, options: object = {}, build = Wardkeep): Json {
  build.setHost({ ...HOST, ...host });
  return build.clientContext({ store: memoryStore(), ...options });
}

describe('the single file', () => {
  it('has every export of the main entry point, and defines no web global', () => {
    expect(Object.keys(Wardkeep)).toEqual(expect.arrayContaining(Object.keys(client)));
    for (const name of ['URL', 'TextDecoder', 'AbortSignal', 'crypto', 'setTimeout']) expect(name in realm).toBe(false);
  });

  it('offers the other spellings of a name, which a host cannot import from the protocol package', () => {
    const typed = { surname: 'Uddin', givenNames: 'Md.Jamal', dateOfBirth: '1979-03-04' };
    expect(Wardkeep.otherSpellings(typed, Date.now())).toEqual([{ ...typed, givenNames: 'Md. Jamal' }]);
  });

  it('is ASCII, and names no WebAssembly instance, worker or Node.js module', () => {
    expect(source.match(/[^\0-~]|WebAssembly\.(inst|comp)|new Worker|["']node:\w|\bimport\(/g)).toBeNull();
  });

  it.each(['react-native', 'portable'])('is what the export condition %s selects', async (condition) => {
    const stdin = { contents: `export * from '@wardkeep/client'; export * from '@wardkeep/crypto';`, resolveDir: ROOT };
    const options = { stdin, absWorkingDir: ROOT, bundle: true, write: false, conditions: [condition] };
    const { inputs } = (await build({ ...options, platform: 'neutral', metafile: true })).metafile;
    expect(Object.keys(inputs).sort()).toEqual([
      '<stdin>',
      'libs/client/dist/portable/bundle.js',
      'libs/crypto/dist/portable/bundle.js',
    ]);
  });
});

describe('the portable primitives', () => {
  const portable: Promise<typeof native> = import(join(ROOT, 'libs/crypto/dist/portable/bundle.js'));

  it("agree with libsodium's X-Wing, also on altered ciphertexts", async () => {
    (await portable).setCryptoHost(HOST);
    const results = [];
    const inputs = Array.from({ length: 8 }, () => [randomBytes(32), randomBytes(64)] as const);
    for (const { cryptoReady, X_WING_KEM: kem } of [native, await portable]) {
      await cryptoReady();
      const outputs = inputs.map(async ([seed, randomness]) => {
        const key = kem.publicKeyOf(seed);
        const { enc, secret } = await kem.encapsulate(key, randomness);
        const received = [-1, 5, 1100].map((flipped) => enc.map((byte, at) => (at === flipped ? ~byte : byte)));
        return [key, enc, secret, ...(await Promise.all(received.map((each) => kem.decapsulate(each, seed, key))))];
      });
      results.push((await Promise.all(outputs)).flat().map(native.encodeHex));
    }
    expect(results[1]).toEqual(results[0]);
  });

  it("agree with WebCrypto's PBKDF2 and AES-GCM", async () => {
    const { openAesGcm, pbkdf2Sha256 } = await portable;
    const [text, iv] = [native.utf8('vault'), randomBytes(12)];
    const key = await pbkdf2Sha256(text, iv, 3);
    expect(key).toEqual(await native.pbkdf2Sha256(text, iv, 3));
    const imported = await crypto.subtle.importKey('raw', key, 'AES-GCM', false, ['encrypt']);
    const sealed = new Uint8Array(await crypto.subtle.encrypt({ name: 'AES-GCM', iv }, imported, text));
    expect(await openAesGcm(key, iv, sealed)).toEqual(text);
    await expect(openAesGcm(key, iv, sealed.reverse())).rejects.toEqual(coded('AEAD_FAILED'));
  });
});

describe('a faulty host', () => {
  it('gets NOT_READY before setHost, and HOST_INVALID on an engine without Unicode data', () => {
    const bare = load('String.prototype.normalize = function () { return String(this) }').Wardkeep;
    expect(() => bare.setHost(HOST)).toThrow(coded('HOST_INVALID'));
    expect(() => bare.clientContext({ store: memoryStore() })).toThrow(coded('NOT_READY'));
    expect(() => bare.generateSecretPhrase()).toThrow(coded('NOT_READY'));
  });

  const fixed = randomBytes(32);
  it.each([
    ['a missing function', { http: undefined }],
    ['asynchronous randomness', { randomBytes: async (length: number) => randomBytes(length) }],
    ['short randomness', { randomBytes: () => randomBytes(16) }],
    ['a wrong primitive', { primitives: { sha256: () => new Uint8Array(32) } }],
    ['zeros', { randomBytes: (length: number) => new Uint8Array(length) }],
    ['one buffer that it never refills', { randomBytes: () => fixed }],
  ])('is refused for %s', (_, host) => {
    expect(() => contextWith(host)).toThrow(coded('HOST_INVALID'));
  });

  it.each<[string, (...args: Parameters<typeof argon2id>) => Promise<unknown>]>([
    ['has one lane', (password, salt, params) => argon2id(password, salt, { ...params, parallelism: 1 })],
    [
      'reads the salt as text',
      (password, salt, params) => argon2id(password, native.utf8(Buffer.from(salt).toString()), params),
    ],
    [
      'caps its memory',
      (password, salt, params) =>
        argon2id(password, salt, { ...params, memoryKib: Math.min(params.memoryKib, KDF_FLOOR.memoryKib - 16) }),
    ],
    ['returns hexadecimal', async (...args) => (await argon2id(...args)).toString('hex')],
  ])('encrypts nothing if its Argon2id %s', async (_, faulty) => {
    expect(await failureOf(Wardkeep.exportState(contextWith({ argon2id: faulty }), 'a passphrase'))).toEqual(
      coded('HOST_INVALID'),
    );
  });

  it('has its Argon2id tested once at the cost of a backup, and not by the check at start', async () => {
    const counted = jest.fn(argon2id);
    const context = contextWith({ argon2id: counted });
    await Wardkeep.checkWallets(context, []);
    expect(counted).not.toHaveBeenCalled();
    await Promise.all([1, 2].map(() => Wardkeep.exportState(context, 'a passphrase')));
    const full = counted.mock.calls.map((call) => call[2]).filter(({ memoryKib }) => memoryKib > 64);
    expect(full).toMatchObject([KDF_FLOOR, KDF_FLOOR, KDF_FLOOR]);
  });

  it('works again after its Argon2id has run out of memory in the test', async () => {
    const context = contextWith({ argon2id: jest.fn(argon2id).mockRejectedValueOnce(new Error('out of memory')) });
    await expect(Wardkeep.exportState(context, 'a passphrase')).rejects.toThrow('out of memory');
    expect(await Wardkeep.exportState(context, 'a passphrase')).toMatch(/^wardkeep/i);
  });

  it('encrypts nothing under a passphrase that its engine cannot normalise', async () => {
    const old = load(`const { normalize } = String.prototype;
      String.prototype.normalize = function (form) { return this.includes('\u32ff') ? String(this) : normalize.call(this, form) }`).Wardkeep;
    const context = contextWith({}, {}, old);
    expect(await failureOf(old.exportState(context, 'a passphrase \u32ff'))).toEqual(coded('PASSPHRASE_UNSUPPORTED'));
    expect(await old.exportState(context, 'a passphrase')).toMatch(/^wardkeep/i);
  });
});

describe("the host's HTTP", () => {
  it('gets bytes, and may return headers in any case', async () => {
    const http = async ({ body }: Json) => ({ status: 429, headers: { 'Retry-After': '2' }, body });
    expect(await contextWith({ http }).transport.send(REQUEST)).toEqual({
      status: 429,
      body: { a: 'é' },
      retryAfterMs: 2000,
    });
  });

  it('is cancelled at the timeout', async () => {
    let cancelled = 0;
    const http = ({ onCancel }: Json) => new Promise(() => onCancel(() => cancelled++));
    await expect(contextWith({ http }).transport.send({ ...REQUEST, timeoutMs: 5 })).rejects.toMatchObject({
      kind: 'timeout',
    });
    expect(cancelled).toBe(1);
  });

  it('may not return an oversized body', async () => {
    const http = async ({ maxResponseBytes }: Json) => ({
      status: 200,
      headers: {},
      body: new Uint8Array(maxResponseBytes + 1),
    });
    await expect(contextWith({ http }).transport.send(REQUEST)).rejects.toMatchObject({ kind: 'failed' });
  });

  it('fails only that request if it returns text, and names the cause', async () => {
    const context = contextWith({ http: async () => ({ status: 200, headers: {}, body: '{}' }) });
    await expect(context.transport.send(REQUEST)).rejects.toMatchObject({
      kind: 'failed',
      cause: { code: 'HOST_INVALID' },
    });
  });

  it("stops for a signal without a reason, like React Native's", async () => {
    const signal = Object.assign(new EventTarget(), { aborted: false });
    const http = () => new Promise(() => Object.assign(signal, { aborted: true }).dispatchEvent(new Event('abort')));
    await expect(Wardkeep.join(contextWith({ http }, { signal }), INVITE)).rejects.toMatchObject({
      name: 'AbortError',
    });
  });
});

describe('the example bridge', () => {
  const bridged = Object.assign(load(), {
    nativeRandom: (length: number) => randomBytes(length).toString('base64url'),
  });
  runInContext(readFileSync(BRIDGE, 'utf8'), bridged);
  const send = (message: object) => bridged.receive(JSON.stringify(message));

  /** Replies like a program whose structs have every member. Only short timers fire. */
  const call = (name: string, args: unknown[], replies: Json = {}) =>
    new Promise<Json>((resolve) => {
      bridged.nativePost = (json: string) => {
        const { id, need, input, ...rest } = JSON.parse(json);
        const reply = { id, call: null, output: null, error: null, ...replies[need] };
        if (need === undefined && id === 0) resolve(rest);
        else if (need !== undefined && !(input.ms > 1000)) setImmediate(() => send(reply));
      };
      send({ id: 0, call: name, args });
    });

  it('accepts null members in a reply', async () => {
    expect(await call('checkWallets', [[]])).toEqual({ result: [] });
  });

  it.each([
    ['HOST_INVALID', 'exportState', { argon2id: { output: { $bytes: 'AA==' } } }],
    ['HOST_INVALID', 'noSuchCall', {}],
    ['HOST_FAILED', 'readState', { load: { error: 'the key store is locked' } }],
  ])('reports %s for %s', async (code, name, replies) => {
    expect(await call(name, ['a passphrase'], replies)).toMatchObject({ error: { code } });
  });

  it("keeps an error's name and the host's cause", async () => {
    const { error } = await call('join', [INVITE], { http: { error: 'no permission' } });
    expect(error.name).toBe('TooFewGuardiansError');
    expect(JSON.stringify(error.outcomes)).toContain('http: no permission');
  });
});
