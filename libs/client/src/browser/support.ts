/** Browser feature detection. */
import { BrowserError, type BrowserErrorCode } from './errors.js';

/** The features available to this page. */
interface BrowserSupport {
  /** True over HTTPS or loopback. WebCrypto, camera and passkeys require it. */
  readonly isSecureContext: boolean;
  readonly webCrypto: boolean;
  readonly indexedDb: boolean;
  readonly locks: boolean;
  readonly worker: boolean;
  readonly camera: boolean;
  readonly passkeys: boolean;
  /** The reason that enrolment and recovery cannot work here; null if they can. */
  readonly problem: Extract<BrowserErrorCode, 'INSECURE_CONTEXT' | 'STORAGE_UNAVAILABLE'> | null;
}

/** The globals that the client uses. Any of them may be missing at run time, despite the DOM types. */
export interface BrowserGlobals {
  readonly isSecureContext?: boolean;
  readonly crypto?: Pick<Crypto, 'getRandomValues'> & { readonly subtle?: SubtleCrypto };
  readonly indexedDB?: IDBFactory;
  readonly navigator?: { readonly locks?: LockManager; readonly mediaDevices?: { readonly getUserMedia?: unknown } };
  readonly Worker?: unknown;
  readonly AbortSignal?: { readonly any?: unknown; readonly prototype?: object };
  readonly PublicKeyCredential?: unknown;
}

/** Detects browser features. Call it before asking the user for input. */
export function browserSupport(globals: BrowserGlobals = globalThis): BrowserSupport {
  const isSecureContext = globals.isSecureContext === true;
  const webCrypto = globals.crypto?.subtle !== undefined;
  const indexedDb = globals.indexedDB !== undefined;
  const locks = globals.navigator?.locks !== undefined;
  return {
    isSecureContext,
    webCrypto,
    indexedDb,
    locks,
    worker: globals.Worker !== undefined,
    camera: globals.navigator?.mediaDevices?.getUserMedia !== undefined,
    passkeys: isSecureContext && globals.PublicKeyCredential !== undefined,
    problem: !isSecureContext || !webCrypto ? 'INSECURE_CONTEXT' : !indexedDb || !locks ? 'STORAGE_UNAVAILABLE' : null,
  };
}

/** Checks for `throwIfAborted` (Chrome 100, Safari 15.4), the newest feature that the client needs. Call it once {@link browserSupport} has passed. */
export function isModernBrowser(globals: BrowserGlobals = globalThis): Promise<boolean> {
  return Promise.resolve('throwIfAborted' in (globals.AbortSignal?.prototype ?? {}));
}

const EMPTY_MODULE = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);

/**
 * Checks that this thread may run WebAssembly, which Argon2id needs. Compiling a module is not enough: under a content
 * security policy, Safari 15 compiles one and then refuses to run it.
 *
 * @throws BrowserError WEBASSEMBLY_UNAVAILABLE
 */
export async function checkWebAssembly(): Promise<void> {
  try {
    await WebAssembly.instantiate(EMPTY_MODULE);
  } catch (error) {
    throw new BrowserError('WEBASSEMBLY_UNAVAILABLE', String(error));
  }
}

/**
 * Asks the browser not to evict this origin's storage. Some browsers prompt the user, so call it only once there is
 * data to lose.
 *
 * @returns true if storage is now persistent; false if it is not or the browser cannot tell
 */
export async function requestPersistence(): Promise<boolean> {
  const storage = (navigator as { readonly storage?: StorageManager }).storage;
  try {
    return (await storage?.persisted()) === true || (await storage?.persist()) === true;
  } catch {
    return false;
  }
}
