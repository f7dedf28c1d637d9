import { afterEach, describe, expect, it } from '@jest/globals';
import '@wardkeep/testing';
import { browserStore } from './store/browser-store.js';
import { browserSupport, checkWebAssembly, isModernBrowser, type BrowserGlobals } from './support.js';

const crypto = globalThis.crypto;
const locks = { request: async (_name: string, work: () => unknown) => work() } as unknown as LockManager;
const factory = (name: string): IDBFactory =>
  ({
    open() {
      throw Object.assign(new Error('no'), { name });
    },
  }) as unknown as IDBFactory;
const modern = {
  isSecureContext: true,
  crypto,
  indexedDB: factory('SecurityError'),
  navigator: { locks, mediaDevices: { getUserMedia: () => null } },
  Worker: Object,
  PublicKeyCredential: Object,
} satisfies BrowserGlobals;

describe('when a page checks browser support', () => {
  it('reports no problem if every feature is present', () => {
    expect(browserSupport(modern)).toEqual({
      isSecureContext: true,
      webCrypto: true,
      indexedDb: true,
      locks: true,
      worker: true,
      camera: true,
      passkeys: true,
      problem: null,
    });
  });

  it.each<[string, Partial<Record<keyof BrowserGlobals, unknown>>, string]>([
    ['plain http', { isSecureContext: false }, 'INSECURE_CONTEXT'],
    ['no WebCrypto', { crypto: {} }, 'INSECURE_CONTEXT'],
    ['no IndexedDB', { indexedDB: undefined }, 'STORAGE_UNAVAILABLE'],
    ['no locks', { navigator: {} }, 'STORAGE_UNAVAILABLE'],
  ])('reports the problem with %s, and opens no store', (_name, missing, problem) => {
    const globals = { ...modern, ...missing } as BrowserGlobals;
    expect(browserSupport(globals).problem).toBe(problem);
    expect(() => browserStore(globals)).toThrowCode(problem, 'BrowserError');
  });

  it('reports missing features without any globals', () => {
    expect(browserSupport({})).toMatchObject({
      worker: false,
      camera: false,
      passkeys: false,
      problem: 'INSECURE_CONTEXT',
    });
  });
});

describe('when a page checks whether its browser is modern', () => {
  it('requires throwIfAborted, but neither AbortSignal.any nor X25519 in WebCrypto', async () => {
    expect(await isModernBrowser({ AbortSignal: { prototype: { throwIfAborted: () => null } } })).toBe(true);
    expect(await isModernBrowser({ AbortSignal: {} })).toBe(false);
    expect(await isModernBrowser({})).toBe(false);
  });
});

describe('when IndexedDB fails to open', () => {
  afterEach(() => void Reflect.deleteProperty(globalThis, 'indexedDB'));

  it.each([
    ['SecurityError', 'STORAGE_UNAVAILABLE'],
    ['QuotaExceededError', 'STORAGE_FULL'],
  ])('turns %s into %s', async (name, code) => {
    Object.assign(globalThis, { indexedDB: factory(name) });
    const store = browserStore(modern);
    await expect(store.load()).rejects.toThrowCode(code, 'BrowserError');
    await expect(store.save('{}')).rejects.toThrowCode(code, 'BrowserError');
  });
});

describe('checkWebAssembly', () => {
  it('passes where a module runs', async () => {
    await expect(checkWebAssembly()).resolves.toBeUndefined();
  });

  it('gives WEBASSEMBLY_UNAVAILABLE where a module compiles but may not run, as in Safari 15', async () => {
    const { instantiate } = WebAssembly;
    Reflect.set(WebAssembly, 'instantiate', () => Promise.reject(new Error('Refused to create a WebAssembly object')));
    try {
      await expect(checkWebAssembly()).rejects.toMatchObject({ code: 'WEBASSEMBLY_UNAVAILABLE' });
    } finally {
      Reflect.set(WebAssembly, 'instantiate', instantiate);
    }
  });
});
