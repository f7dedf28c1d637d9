/** Device state in IndexedDB, encrypted with a non-extractable key. */
import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import { type IDBPDatabase, type IDBPObjectStore, openDB } from 'idb';
import { InputError, type DeviceStore } from '../../core/index.js';
import { markCopying } from '../../core/state/release-bytes.js';
import type { AttachmentStore } from '../../core/state/store.js';
import { BrowserError } from '../errors.js';
import { browserSupport, type BrowserGlobals } from '../support.js';
import { announceChange, STORE_NAME } from './changes.js';

const RECORDS = 'device';
const VERSION = 1;
const KEY = 'key';
const STATE = 'state';
/** Begins the key of an attachment's record. */
const ATTACHMENT = 'attachment-';
const NONCE_BYTES = 12;
/** Associated data of the device state as a browser stores it. */
const AAD = utf8('wardkeep/1/browser-state');

interface SealedState {
  readonly version: 1;
  readonly nonce: Uint8Array<ArrayBuffer>;
  readonly ciphertext: ArrayBuffer;
}

/** A {@link DeviceStore} shared by all tabs of an origin. */
export interface BrowserStore extends DeviceStore {
  exclusively<T>(work: () => Promise<T>): Promise<T>;
  /**
   * Runs `work` while holding the cross-tab operation lock.
   *
   * @throws InputError STATE_BUSY if the lock is not acquired within `timeoutMs`
   */
  alone<T>(work: () => Promise<T>, timeoutMs: number): Promise<T>;
  /** Deletes the state, its key and its attachments. */
  clear(): Promise<void>;
}

/**
 * Stores the device state in IndexedDB, encrypted with AES-256-GCM under a non-extractable WebCrypto key. A script
 * injected into the page can use the key but cannot export it. This does not protect against an attacker who controls
 * the browser.
 *
 * @param name - database name, unique per origin
 * @throws BrowserError INSECURE_CONTEXT, STORAGE_UNAVAILABLE
 */
export function browserStore(globals: BrowserGlobals = globalThis, name: string = STORE_NAME): BrowserStore {
  const { crypto, subtle, locks } = requireSupport(globals);
  const transact = openDatabase(name);
  return {
    async load() {
      const [key, sealed] = await transact('readonly', (records) => [records.get(KEY), records.get(STATE)]);
      if (sealed === undefined) return null;
      return openState(subtle, key, sealed as SealedState);
    },
    async save(text) {
      const key = await ensureKey(subtle, transact);
      const nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
      const plaintext = utf8(text);
      const ciphertext = await subtle.encrypt({ name: 'AES-GCM', iv: nonce, additionalData: AAD }, key, plaintext);
      plaintext.fill(0);
      const sealed: SealedState = { version: 1, nonce, ciphertext };
      await transact('readwrite', (records) => [records.put(key, KEY), records.put(sealed, STATE)]);
      announceChange(name);
    },
    attachments: attachmentsIn(transact),
    async exclusively(work) {
      return locks.request(`${name}-state`, work);
    },
    async alone(work, timeoutMs) {
      const signal = AbortSignal.timeout(timeoutMs);
      const waiting = new AbortController();
      const onTimeout = (): void => {
        waiting.abort(new InputError('STATE_BUSY', 'another tab is changing the device state'));
      };
      signal.addEventListener('abort', onTimeout);
      return locks.request(`${name}-operation`, { signal: waiting.signal }, () => {
        signal.removeEventListener('abort', onTimeout);
        return work();
      });
    },
    async clear() {
      await locks.request(`${name}-state`, () => transact('readwrite', (records) => [records.clear()]));
      announceChange(name);
    },
  };
}

/** They are ciphertexts already, and a document's key is in the state. Safari's private windows store no Blobs. */
const attachmentsIn = (transact: Transact): AttachmentStore =>
  markCopying<AttachmentStore>({
    async load(name) {
      const [bytes] = await transact('readonly', (records) => [records.get(ATTACHMENT + name)]);
      return bytes instanceof Uint8Array ? bytes : null;
    },
    async save(name, bytes) {
      await transact('readwrite', (records) => [records.put(bytes, ATTACHMENT + name)]);
    },
    async remove(name) {
      await transact('readwrite', (records) => [records.delete(ATTACHMENT + name)]);
    },
    async list() {
      const [keys] = await transact('readonly', (records) => [records.getAllKeys()]);
      return (keys as string[]).filter((key) => key.startsWith(ATTACHMENT)).map((key) => key.slice(ATTACHMENT.length));
    },
  });

function requireSupport(globals: BrowserGlobals) {
  const { problem } = browserSupport(globals);
  const { crypto, indexedDB } = globals;
  const locks = globals.navigator?.locks;
  const subtle = crypto?.subtle;
  if (problem === 'INSECURE_CONTEXT' || crypto === undefined || subtle === undefined) {
    throw new BrowserError('INSECURE_CONTEXT', 'WebCrypto requires a page served over https or from loopback');
  }
  if (indexedDB === undefined || locks === undefined) {
    throw new BrowserError('STORAGE_UNAVAILABLE', 'this browser lacks IndexedDB or Web Locks');
  }
  return { crypto, subtle, locks };
}

/** Callers hold the state lock, so two tabs cannot generate keys concurrently. */
async function ensureKey(subtle: SubtleCrypto, transact: Transact): Promise<CryptoKey> {
  const [stored] = await transact('readonly', (records) => [records.get(KEY)]);
  if (isKey(stored)) return stored;
  return subtle.generateKey({ name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
}

async function openState(subtle: SubtleCrypto, key: unknown, { nonce, ciphertext }: SealedState): Promise<string> {
  try {
    if (!isKey(key)) throw new TypeError('the key is missing');
    const algorithm = { name: 'AES-GCM', iv: nonce, additionalData: AAD };
    const plaintext = new Uint8Array(await subtle.decrypt(algorithm, key, ciphertext));
    const text = fromUtf8(plaintext);
    plaintext.fill(0);
    return text;
  } catch (cause) {
    throw new BrowserError('STORAGE_DAMAGED', 'the stored state cannot be decrypted with the stored key', {
      cause,
    });
  }
}

const isKey = (value: unknown): value is CryptoKey =>
  typeof value === 'object' && value !== null && 'algorithm' in value;

/** Runs requests in one transaction, and resolves with their results once it is durable. */
type Transact = <Mode extends 'readonly' | 'readwrite'>(
  mode: Mode,
  requests: (records: IDBPObjectStore<unknown, [typeof RECORDS], typeof RECORDS, Mode>) => Promise<unknown>[],
) => Promise<unknown[]>;

/**
 * Opens the database on first use, and again after the browser has closed it. Safari can lose a connection without
 * any event, so a failed transaction is repeated once on a new one. All requests are idempotent.
 *
 * @returns a function that throws BrowserError STORAGE_UNAVAILABLE or STORAGE_FULL
 */
function openDatabase(name: string): Transact {
  let opening: Promise<IDBPDatabase> | undefined;
  const forget = (): void => {
    opening = undefined;
  };
  const open = async (): Promise<IDBPDatabase> => {
    const database = await openDB(name, VERSION, {
      upgrade: (created) => void created.createObjectStore(RECORDS),
      // Another tab deletes or upgrades the database.
      blocking() {
        database.close();
        forget();
      },
      // The user cleared the site's data.
      terminated: forget,
    });
    return database;
  };
  const attempt: Transact = async (mode, requests) => {
    let database, transaction;
    try {
      (opening ??= open()).catch(forget);
      database = await opening;
      transaction = database.transaction(RECORDS, mode, { durability: 'strict' });
      const [, ...results] = await Promise.all([transaction.done, ...requests(transaction.store)]);
      return results;
    } catch (error) {
      database?.close();
      forget();
      // Requests of an aborted transaction fail with AbortError; the transaction has the reason.
      const cause = transaction?.error ?? error;
      throw (cause as Error | null)?.name === 'QuotaExceededError'
        ? new BrowserError('STORAGE_FULL', 'the storage quota of this site is full', { cause })
        : new BrowserError('STORAGE_UNAVAILABLE', 'this browser does not allow the site to store data', { cause });
    }
  };
  return (mode, requests) =>
    attempt(mode, requests).catch((error: unknown) => {
      if (error instanceof BrowserError && error.code === 'STORAGE_UNAVAILABLE') return attempt(mode, requests);
      throw error;
    });
}
