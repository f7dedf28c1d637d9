// @tier full
import { afterAll, beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { type argon2id, decodeBase64url, type SecretBytes, type utf8 } from '@wardkeep/crypto/internal';
import { decodeFrame, encodeBodyWhole, encodeInvite, PUBLIC_API } from '@wardkeep/protocol/internal';
import { buildFederation, guardianAt, inMemoryNodes } from '@wardkeep/testing';
import type { DeviceState } from '@wardkeep/client';
import type { BrowserClient } from '@wardkeep/client/browser';
import type { browserSupport, isModernBrowser, requestPersistence } from '@wardkeep/client/internal';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { noteFailure } from '../support/record-codes.mjs';
import { launchChromium } from './harness/chromium.js';
import { serveClientPage, type ClientPage } from './harness/client-page.js';

// Globals of the page under test, for the functions that run there.
declare const client: BrowserClient;
declare const support: typeof browserSupport;
declare const isModern: typeof isModernBrowser;
declare const persist: typeof requestPersistence;
declare const Secret: typeof SecretBytes;
declare const encode: typeof utf8;
declare const stretch: typeof argon2id;
declare const violations: readonly string[];
declare const change: (by: (state: DeviceState) => DeviceState) => Promise<DeviceState>;
declare const read: () => Promise<DeviceState>;
declare const failureOf: (
  promise: Promise<unknown>,
) => Promise<{ readonly name: string; readonly code: string } | null>;

const federation = buildFederation({ guardians: 5 });
const invite = encodeInvite({
  federationId: decodeBase64url(federation.config.federationId),
  epoch: 1,
  configHash: decodeBase64url(federation.config.id),
  guardianUrls: [1, 2, 3].map((index) => guardianAt(federation, index).url),
  enrolmentToken: new Uint8Array(16).fill(9),
});

let site: ClientPage;
let browser: Browser;
let context: BrowserContext;
let page: Page;

beforeAll(async () => {
  site = await serveClientPage();
  browser = await launchChromium(['--host-resolver-rules=MAP plain.example 127.0.0.1']);
});
afterAll(async () => {
  await browser.close();
  await site.close();
});

beforeEach(async () => {
  await context?.close();
  context = await browser.newContext();
  const { transport } = inMemoryNodes(federation);
  await context.route(/^https:/, async (route) => {
    const request = route.request();
    const path = Object.values(PUBLIC_API).find((each) => request.url().endsWith(each.path))?.path ?? '';
    const headers = { 'access-control-allow-origin': '*', 'access-control-allow-headers': 'content-type' };
    const posted = request.postDataBuffer();
    const isFrame = path === PUBLIC_API.stage.path;
    const body =
      posted === null ? null : isFrame ? decodeFrame(posted) : (JSON.parse(posted.toString('utf8')) as unknown);
    const sent = { url: request.url(), path, method: body === null ? 'GET' : 'POST', body, timeoutMs: 1000 } as const;
    if (!transport.nodes.has(request.url().slice(0, -path.length))) return route.abort();
    const answer = await transport.send(body === null ? { ...sent, body: undefined } : sent);
    const { type, bytes } = encodeBodyWhole(answer.body);
    return route.fulfill({
      status: answer.status,
      contentType: type,
      body: Buffer.from(bytes),
      headers,
    });
  });
  page = await openPage();
});

async function openPage(url = `http://127.0.0.1:${site.port}/`): Promise<Page> {
  const opened = await context.newPage();
  opened.on('pageerror', (error) => process.stderr.write(`page: ${String(error)}\n`));
  await opened.goto(url);
  return opened;
}

const joinIn = (target: Page, text: string) => target.evaluate((each) => client.join(each), text);

describe('when a page runs the client in a worker', () => {
  it('enrols with five guardians, keeps its state across a reload, and passes a check-up', async () => {
    const result = await page.evaluate(async (text) => {
      const steps: string[] = [];
      const secret = Secret.from(encode('legal winner thank year'));
      const enrolled = await client.joinAndEnrol(
        {
          invite: text,
          secrets: [{ label: 'wallet', kind: 'bip39', bytes: secret }],
          identity: { surname: 'Müller', givenNames: 'Anna', dateOfBirth: '1980-02-03' },
          memorable: 'third oven on the left',
        },
        { onProgress: ({ step, state }) => steps.push(`${step} ${state}`) },
      );
      return { enrolled, steps, kept: secret.length };
    }, invite);
    expect(result.enrolled).toMatchObject({ holders: [1, 2, 3, 4, 5], isUnderHeld: false });
    expect(result.steps).toEqual(expect.arrayContaining(['seal-parts begun', 'stage answered', 'commit done']));
    await page.reload();
    const overview = await page.evaluate(() => client.overview());
    expect(overview.backups).toMatchObject([{ label: 'wallet', holders: [1, 2, 3, 4, 5], guardians: 5 }]);
    const health = await page.evaluate(async () => {
      const { backups } = await client.checkUp();
      return backups.map(({ guardians }) => [...guardians.values()]);
    });
    expect(health).toEqual([['healthy', 'healthy', 'healthy', 'healthy', 'healthy']]);
    expect(await page.evaluate(() => violations)).toEqual([]);
  });

  it('passes errors from the worker with their class name and code', async () => {
    const codes = await page.evaluate(() =>
      Promise.all([
        failureOf(client.join('nonsense')),
        failureOf(client.checkUp()),
        failureOf(client.findFederation('https://nobody.example')),
      ]),
    );
    expect(codes).toEqual([
      { name: 'ProtocolError', code: 'INVITE_PREFIX' },
      { name: 'InputError', code: 'NOT_JOINED' },
      { name: 'UnreachableError', code: 'GUARDIAN_UNREACHABLE' },
    ]);
  });

  it('aborts a call through its AbortSignal', async () => {
    const name = await page.evaluate((text) => {
      const controller = new AbortController();
      const joining = client.join(text, { signal: controller.signal });
      controller.abort();
      return joining.then(
        () => 'none',
        (error: unknown) => (error as Error).name,
      );
    }, invite);
    expect(name).toBe('AbortError');
  });
});

describe('when a browser stores the state of a device', () => {
  it('encrypts it under a non-extractable key', async () => {
    await joinIn(page, invite);
    const found = await page.evaluate(async () => {
      const open = indexedDB.open('wardkeep');
      await new Promise((resolve) => (open.onsuccess = resolve));
      const records = open.result.transaction('device').objectStore('device');
      const read = (key: string): Promise<unknown> =>
        new Promise((resolve) => {
          const request = records.get(key);
          request.onsuccess = () => {
            resolve(request.result);
          };
        });
      const [key, state] = (await Promise.all([read('key'), read('state')])) as [
        CryptoKey,
        { ciphertext: ArrayBuffer; nonce: Uint8Array },
      ];
      const taken = await crypto.subtle.exportKey('raw', key).then(
        () => 'taken',
        (error: unknown) => (error as Error).name,
      );
      const text = new TextDecoder('latin1').decode(state.ciphertext);
      return { extractable: key.extractable, usages: key.usages, taken, text, nonce: state.nonce.length };
    });
    expect(found).toMatchObject({ extractable: false, taken: 'InvalidAccessError', nonce: 12 });
    expect(found.text).not.toContain('federations');
    expect(found.text.length).toBeGreaterThan(1000);
  });

  it('loses no concurrent update from two tabs, and notifies the other tab', async () => {
    await joinIn(page, invite);
    const second = await openPage();
    const raise = (tab: Page) =>
      tab.evaluate(() =>
        Promise.all(
          Array.from({ length: 10 }, () =>
            change((state) => ({
              ...state,
              federations: state.federations.map((each) => ({ ...each, highestEpoch: each.highestEpoch + 1 })),
            })),
          ),
        ).then(() => 'done'),
      );
    const heard = second.evaluate(() => new Promise((resolve) => client.onStateChange(() => resolve('changed'))));
    await Promise.all([raise(page), raise(second)]);
    expect(await heard).toBe('changed');
    const epochs = await second.evaluate(async () =>
      (await read()).federations.map(({ highestEpoch }) => highestEpoch),
    );
    expect(epochs).toEqual([21]);
  });

  it('throws STATE_BUSY while another tab holds the operation lock', async () => {
    const second = await openPage();
    await second.evaluate(
      () =>
        new Promise((held) => void navigator.locks.request('wardkeep-operation', () => new Promise(() => held(true)))),
    );
    expect(await page.evaluate(() => failureOf(client.forgetDevice()))).toEqual({
      name: 'InputError',
      code: 'STATE_BUSY',
    });
    await second.close();
    // The lock of a closed tab is released a moment later.
    await page.evaluate(() => navigator.locks.request('wardkeep-operation', () => undefined));
    expect(await page.evaluate(() => failureOf(client.forgetDevice()))).toBeNull();
  });

  it('throws STORAGE_DAMAGED when the key was replaced, until the device state is erased', async () => {
    await joinIn(page, invite);
    await page.evaluate(async () => {
      const key = await crypto.subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
      const open = indexedDB.open('wardkeep');
      await new Promise((resolve) => (open.onsuccess = resolve));
      const transaction = open.result.transaction('device', 'readwrite');
      transaction.objectStore('device').put(key, 'key');
      await new Promise((resolve) => (transaction.oncomplete = resolve));
      open.result.close();
    });
    const overview = async () => noteFailure(await page.evaluate(() => failureOf(client.overview())));
    expect(await overview()).toEqual({ name: 'BrowserError', code: 'STORAGE_DAMAGED' });
    await page.evaluate(() => client.forgetDevice());
    expect(await overview()).toBeNull();
  });

  it('moves it to another browser by export and import, only with the right passphrase', async () => {
    await joinIn(page, invite);
    const text = await page.evaluate(() => client.exportState('a long passphrase'));
    const fresh = await browser.newContext();
    const target = await fresh.newPage();
    await target.goto(`http://127.0.0.1:${site.port}/`);
    const names = await target.evaluate(async (exported) => {
      const code = await failureOf(client.importState(exported, { passphrase: 'another one' }));
      const { federations } = await client.importState(exported, { passphrase: 'a long passphrase' });
      return [code, ...federations.map(({ name }) => name)];
    }, text);
    await fresh.close();
    expect(names).toEqual([{ name: 'InputError', code: 'PASSPHRASE_WRONG' }, federation.config.name]);
  });

  it('reports full browser support on loopback, and can request persistent storage', async () => {
    const found = await page.evaluate(async () => [support().problem, await isModern(), typeof (await persist())]);
    expect(found).toEqual([null, true, 'boolean']);
  });

  it('throws INSECURE_CONTEXT over plain http off loopback', async () => {
    const plain = await openPage(`http://plain.example:${site.port}/`);
    const found = await plain.evaluate(async () => {
      const { problem } = support();
      return [problem, await failureOf(client.overview())];
    });
    expect(found).toEqual(['INSECURE_CONTEXT', { name: 'BrowserError', code: 'INSECURE_CONTEXT' }]);
  });
});

describe('when Argon2id runs', () => {
  /** Counts the WebAssembly instances that the page's own thread makes during some work. Each Argon2id call makes one. */
  async function instancesDuring(work: () => Promise<unknown>): Promise<number> {
    const counter = await page.evaluateHandle(() => {
      const made = { count: 0 };
      WebAssembly.instantiate = new Proxy(WebAssembly.instantiate, {
        apply(instantiate, self, args) {
          made.count++;
          return Reflect.apply(instantiate, self, args);
        },
      });
      return made;
    });
    await work();
    return counter.evaluate(({ count }) => count);
  }

  beforeEach(() => joinIn(page, invite));

  it('runs in the worker, so the page still accepts input', async () => {
    const exportAndType = () =>
      Promise.all([
        page.evaluate(() => client.exportState('a long passphrase')),
        page.locator('#name').pressSequentially('typed'),
      ]);
    expect(await instancesDuring(exportAndType)).toBe(0);
    expect(await page.inputValue('#name')).toBe('typed');
  });

  it("runs on the page's own thread when called without the worker (control)", async () => {
    const params = { memoryKib: 64 * 1024, passes: 3, parallelism: 4, outputBytes: 32 };
    const stretchOnPage = () =>
      page.evaluate(async (each) => {
        const text = encode('a long passphrase');
        return (await stretch(text, text, each)).length;
      }, params);
    expect(await instancesDuring(stretchOnPage)).toBeGreaterThan(0);
  });
});
