// @tier ci
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { encodeBech32m, systemRng } from '@wardkeep/crypto/internal';
import { initNode } from '../../node/init-node.js';
import { type RunningNode, startNode } from '../../node/start-node.js';
import { AuditRepository } from '../../platform/audit/audit.repository.js';
import { loadConfig } from '../../platform/config/node-config.js';
import type { ListenerName } from '../../platform/http/request-context.js';
import { KeySource, Keystore } from '../../platform/keystore/index.js';
import { createLog } from '../../platform/logging/logger.js';
import { eventually } from '../../testing/test-federation.js';
import { type TestResponse, call } from '../../testing/test-node.js';

const log = createLog('silent');
const PASSPHRASE = 'nine herons over the old mill';
/** A well-formed unseal key that belongs to no node. */
const FOREIGN_KEY = encodeBech32m('wu', new Uint8Array(33).fill(7));

let folder: string;
let node: RunningNode;
/** The current unseal keys. */
let keys: string[];
const keyFile = (): string => join(folder, 'root.key');
let ownKey: Buffer;

const start = async (): Promise<void> => {
  node = await startNode(await loadConfig({ folder }), { log });
};
const restart = async (): Promise<void> => {
  await node.stop();
  await start();
};
const ask = (listener: ListenerName, method: string, path: string, body?: unknown): Promise<TestResponse> =>
  call(
    listener === 'console' ? { socketPath: join(folder, 'node.sock') } : { port: node.ports[listener] },
    method,
    path,
    body === undefined ? {} : { body },
  );
const atConsole = async (method: string, path: string, body?: unknown) =>
  (await ask('console', method, `/admin/v1${path}`, body)).body;
const unseal = async (secret: string) => (await ask('admin', 'POST', '/admin/v1/unseal', { secret })).body;
const change = (next: object, present: readonly string[] = []) => atConsole('POST', '/key-source', { present, next });

/** Changes to new unseal keys, and verifies each of them. */
async function useKeys(needed: number, count: number, present: readonly string[] = []): Promise<string[]> {
  const { unsealKeys, change: begun } = await change({ kind: 'unseal-keys', needed, count }, present);
  for (const secret of unsealKeys) await atConsole('POST', '/key-source/verify', { nonce: begun.nonce, secret });
  return unsealKeys;
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wardkeep-seal-'));
  const anyPort = { host: '127.0.0.1', port: 0 };
  await initNode({ folder, file: { name: 'Ada', publicUrl: 'http://127.0.0.1:1', public: anyPort, admin: anyPort } });
  ownKey = await readFile(keyFile());
  await start();
});
afterAll(async () => {
  await node.stop();
  await rm(folder, { recursive: true });
});

describe('when a node with a key file is sealed', () => {
  let card: unknown;

  it('serves health checks, hello and its card, and rejects other routes with SEALED', async () => {
    card = await atConsole('GET', '/card');
    const keystore = node.app.get(Keystore);
    const signature = keystore.signingKey(1).sign(new Uint8Array(1));
    expect((await ask('console', 'POST', '/admin/v1/seal', {})).status).toBe(204);
    expect(signature).toHaveLength(64);
    for (const use of [() => keystore.signingKey(1), () => keystore.encryptAtRest(1, 'x', signature)]) {
      expect(use).toThrow(expect.objectContaining({ code: 'SEALED' }));
    }
    expect((await ask('public', 'GET', '/health/live')).status).toBe(200);
    expect(await ask('public', 'GET', '/health/ready')).toMatchObject({
      status: 503,
      body: { checks: { unsealed: false } },
    });
    expect((await ask('public', 'GET', '/peer/v1/hello')).body).toMatchObject({ sealed: true, configId: null });
    expect((await ask('admin', 'GET', '/admin/v1/card')).body).toEqual(card);
    for (const [listener, path] of [
      ['public', '/v1/federation'],
      ['public', '/'],
      ['admin', '/admin/v1/me'],
      ['console', '/admin/v1/operators'],
      ['admin', '/openapi.json'],
    ] as const) {
      const { status, body } = await ask(listener, 'GET', path);
      expect([path, status, body.code]).toEqual([path, 503, 'SEALED']);
    }
  });

  it('stays sealed after a restart, and can be unsealed only at the console', async () => {
    await restart();
    const opening = { kind: 'file', needed: 0, given: 0, nodeName: 'Ada', opensAtStart: false };
    expect((await ask('admin', 'GET', '/admin/v1/seal')).body).toEqual({ opening });
    expect(await unseal('anything')).toMatchObject({ code: 'FORBIDDEN' });
    expect(await atConsole('POST', '/unseal', {})).toEqual({ opening: null });
    expect(await atConsole('GET', '/card')).toEqual(card);
    expect((await ask('admin', 'GET', '/admin/v1/seal')).body).toEqual({ opening: null });
    await restart();
    expect(await unseal('anything')).toEqual({ opening: null });
  });
});

describe('when a node with a full disk is sealed', () => {
  it('seals, reports that a restart would unseal it, and persists the seal once it can write', async () => {
    const fault = Object.assign(new Error('no room'), { code: 'ENOSPC' });
    const marking = jest.spyOn(KeySource.prototype, 'markSealed').mockRejectedValue(fault);
    const recording = jest.spyOn(AuditRepository.prototype, 'record').mockRejectedValue(fault);
    expect((await ask('console', 'POST', '/admin/v1/seal', {})).status).toBe(204);
    const status = async () => (await ask('admin', 'GET', '/admin/v1/seal')).body;
    expect(await status()).toMatchObject({ opening: { kind: 'file', opensAtStart: true } });
    for (const spy of [marking, recording]) spy.mockRestore();
    await eventually(async () => (await status()).opening.opensAtStart === false);
    await restart();
    expect(await status()).toMatchObject({ opening: { kind: 'file', opensAtStart: false } });
    expect(await atConsole('POST', '/unseal', {})).toEqual({ opening: null });
  });
});

describe('when a sealed node has never been unsealed', () => {
  const secret = PASSPHRASE;
  let place: string;
  let fresh: RunningNode;

  // As after the restore of a share file from before its first start.
  beforeAll(async () => {
    place = await mkdtemp(join(tmpdir(), 'wardkeep-never-open-'));
    const anyPort = { host: '127.0.0.1', port: 0 };
    const file = { name: 'Bruno', publicUrl: 'http://127.0.0.1:1', public: anyPort, admin: anyPort };
    await initNode({ folder: place, file });
    const config = await loadConfig({ folder: place });
    const source = new KeySource(config, systemRng);
    await source.change([], { kind: 'passphrase', passphrase: secret });
    await source.verify({ nonce: (await source.describe()).change?.nonce ?? '', secret });
    fresh = await startNode(config, { log });
  });
  afterAll(async () => {
    await fresh.stop();
    await rm(place, { recursive: true });
  });

  it('reports its key source, and throws SEALED for its card', async () => {
    const askFresh = (method: string, path: string, body?: object) =>
      call({ port: fresh.ports.admin }, method, `/admin/v1${path}`, body === undefined ? {} : { body });
    expect((await askFresh('GET', '/seal')).body).toMatchObject({ opening: { kind: 'passphrase', nodeName: 'Bruno' } });
    expect(await askFresh('GET', '/card')).toMatchObject({ status: 503, body: { code: 'SEALED' } });
    expect((await askFresh('POST', '/unseal', { secret })).body).toEqual({ opening: null });
  });
});

describe('when the root key is split into unseal keys', () => {
  it('keeps the key file until every new unseal key is verified', async () => {
    const begun = await change({ kind: 'unseal-keys', needed: 2, count: 3 });
    expect(begun).toMatchObject({ kind: 'file', change: { kind: 'unseal-keys', needed: 2, count: 3, verified: 0 } });
    keys = begun.unsealKeys;
    const { nonce } = begun.change;
    const verify = (secret: string, meant = nonce) => atConsole('POST', '/key-source/verify', { nonce: meant, secret });
    expect(await change({ kind: 'file' })).toMatchObject({ code: 'KEY_CHANGE_PENDING' });
    expect(await verify(keys[0]!, 'another')).toMatchObject({ code: 'KEY_CHANGE_OVER' });
    expect(await verify(`${keys[0]!.slice(0, -1)}b`)).toMatchObject({ code: 'UNSEAL_KEY_MALFORMED' });
    expect(await verify(FOREIGN_KEY)).toMatchObject({ code: 'UNSEAL_REFUSED' });
    expect(await verify(keys[0]!)).toMatchObject({ kind: 'file', change: { verified: 1 } });
    expect(await verify(keys[0]!)).toMatchObject({ kind: 'file', change: { verified: 1 } });
    await restart();
    expect(await atConsole('GET', '/key-source')).toMatchObject({ kind: 'file', change: { nonce, verified: 1 } });
    expect(await verify(keys[1]!.toUpperCase().replace(/(.{4})/g, '$1 '))).toMatchObject({ change: { verified: 2 } });
    expect(existsSync(keyFile())).toBe(true);
    expect(await verify(keys[2]!)).toEqual({
      kind: 'unseal-keys',
      needed: 2,
      count: 3,
      keyFileLeft: false,
      change: null,
    });
    expect(existsSync(keyFile())).toBe(false);
  });

  it('starts sealed, and silently ignores wrong and repeated unseal keys', async () => {
    await restart();
    const first = await unseal(keys[2]!);
    const opening = { kind: 'unseal-keys', needed: 2, given: 1, nodeName: 'Ada', opensAtStart: false };
    expect(first).toEqual({ opening });
    expect(await unseal(FOREIGN_KEY)).toEqual(first);
    expect(await unseal(keys[2]!)).toEqual(first);
    expect(await unseal('wu1')).toMatchObject({ code: 'UNSEAL_KEY_MALFORMED' });
    expect(await unseal(keys[0]!)).toEqual({ opening: null });
    expect(await atConsole('GET', '/me')).toMatchObject({ name: 'console' });
  });

  it('unseals once for 50 concurrent requests with right and wrong keys', async () => {
    const openings = async (): Promise<number> =>
      (await atConsole('GET', '/audit?limit=500')).entries.filter(
        ({ action }: { action: string }) => action === 'node.unseal',
      ).length;
    const before = await openings();
    await atConsole('POST', '/seal', {});
    const secrets = Array.from({ length: 50 }, (_, at) => (at % 5 === 0 ? keys[at % 3]! : FOREIGN_KEY));
    const answers = await Promise.all(secrets.map((secret) => ask('admin', 'POST', '/admin/v1/unseal', { secret })));
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
    expect((await ask('admin', 'GET', '/admin/v1/seal')).body).toEqual({ opening: null });
    expect(await openings()).toBe(before + 1);
  });

  it('requires the current keys for a change, and voids them only once the new ones are verified', async () => {
    expect(await change({ kind: 'unseal-keys', needed: 2, count: 2 }, [keys[0]!, FOREIGN_KEY])).toMatchObject({
      code: 'UNSEAL_REFUSED',
    });
    const begun = await change({ kind: 'unseal-keys', needed: 2, count: 2 }, keys.slice(0, 2));
    const { nonce } = begun.change;
    expect(await atConsole('POST', '/key-source/cancel', { nonce })).toMatchObject({ change: null });
    expect(await atConsole('POST', '/key-source/cancel', { nonce })).toMatchObject({ code: 'KEY_CHANGE_OVER' });
    const former = keys;
    keys = await useKeys(2, 4, former.slice(1));
    await restart();
    for (const key of [...former, ...begun.unsealKeys])
      expect(await unseal(key)).toMatchObject({ opening: { given: 0 } });
    await unseal(keys[3]!);
    expect(await unseal(keys[1]!)).toEqual({ opening: null });
  });
});

describe('when the key source changes to a passphrase and back to a file', () => {
  it('unseals only with the passphrase', async () => {
    const { change: begun } = await change({ kind: 'passphrase', passphrase: PASSPHRASE }, keys.slice(2));
    const verify = (secret: string) => atConsole('POST', '/key-source/verify', { nonce: begun.nonce, secret });
    expect(await verify('nine herons over the new mill')).toMatchObject({ code: 'UNSEAL_REFUSED' });
    expect(await verify(PASSPHRASE)).toMatchObject({ kind: 'passphrase', change: null });
    await restart();
    const guesses = await Promise.all(Array.from({ length: 70 }, (_, at) => unseal(`guess ${String(at)}`)));
    expect(new Set(guesses.map(({ code }) => code))).toEqual(new Set(['UNSEAL_REFUSED', 'OVERLOADED']));
    expect(await unseal(PASSPHRASE)).toEqual({ opening: null });
    const stored = await readFile(join(folder, 'key-source.json'), 'utf8');
    expect(stored).not.toContain('heron');
  });

  it('reports a leftover key file with its root key, and removes it on unsealing', async () => {
    await writeFile(keyFile(), ownKey);
    expect(await atConsole('GET', '/key-source')).toMatchObject({ kind: 'passphrase', keyFileLeft: true });
    await atConsole('POST', '/seal', {});
    await unseal(PASSPHRASE);
    expect(existsSync(keyFile())).toBe(false);
  });

  it('throws KEY_FILE_TAKEN if the key file holds another key, and leaves it unchanged', async () => {
    const other = Buffer.alloc(32, 9);
    await writeFile(keyFile(), other);
    expect(await atConsole('GET', '/key-source')).toMatchObject({ kind: 'passphrase', keyFileLeft: false });
    const refused = await change({ kind: 'file' }, [PASSPHRASE]);
    expect(refused).toMatchObject({ code: 'KEY_FILE_TAKEN', detail: expect.stringContaining(keyFile()) });
    expect(await readFile(keyFile())).toEqual(other);
    await rm(keyFile());
  });

  it('throws KEY_FILE_UNUSABLE if the key file’s path is a folder, and still unseals', async () => {
    await mkdir(keyFile());
    const refused = await change({ kind: 'file' }, [PASSPHRASE]);
    expect(refused).toMatchObject({ code: 'KEY_FILE_UNUSABLE', detail: expect.stringContaining(keyFile()) });
    await atConsole('POST', '/seal', {});
    expect(await unseal(PASSPHRASE)).toEqual({ opening: null });
    await rm(keyFile(), { recursive: true });
  });

  it('switches back to a key file at once, and then starts unsealed', async () => {
    expect(await change({ kind: 'file' }, ['a guess'])).toMatchObject({ code: 'UNSEAL_REFUSED' });
    expect(await change({ kind: 'file' }, [PASSPHRASE])).toMatchObject({ kind: 'file', change: null, unsealKeys: [] });
    await restart();
    expect(await atConsole('GET', '/me')).toMatchObject({ name: 'console' });
  });
});
