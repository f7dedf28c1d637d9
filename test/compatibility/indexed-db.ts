// Copies the IndexedDB databases of an origin out of a browser and back, record by record.
import type { Page } from 'playwright-core';

/** A database as JSON. Bytes and keys are tagged with their type: see {@link dumpIndexedDb}. */
export interface DumpedDatabase {
  readonly name: string;
  readonly version: number;
  /** Records by key, for each object store. */
  readonly stores: Record<string, Record<string, unknown>>;
}

/**
 * Gives the portal a storage key whose bytes are known. The portal would generate one that no script can export, and uses one that it
 * finds instead; everything else in the database is then written by the portal itself.
 *
 * @param page - Shows the portal, which has created its database and saved nothing.
 */
export async function plantStorageKey(page: Page, keyBytes: readonly number[]): Promise<void> {
  await page.evaluate(async (bytes) => {
    while ((await indexedDB.databases()).length === 0) await new Promise((resolve) => setTimeout(resolve, 50));
    const key = await crypto.subtle.importKey('raw', new Uint8Array(bytes), 'AES-GCM', false, ['encrypt', 'decrypt']);
    const opening = indexedDB.open('wardkeep');
    await new Promise((resolve, reject) => Object.assign(opening, { onsuccess: resolve, onerror: reject }));
    const transaction = opening.result.transaction('device', 'readwrite');
    transaction.objectStore('device').add(key, 'key');
    await new Promise((resolve, reject) => Object.assign(transaction, { oncomplete: resolve, onabort: reject }));
    opening.result.close();
  }, keyBytes);
}

/** @param keyBytes - As given to {@link plantStorageKey}. */
export function dumpIndexedDb(page: Page, keyBytes: readonly number[]): Promise<DumpedDatabase[]> {
  return page.evaluate(async (bytes) => {
    const resultOf = async <T>(request: IDBRequest<T>): Promise<T> => {
      await new Promise((resolve, reject) => Object.assign(request, { onsuccess: resolve, onerror: reject }));
      return request.result;
    };
    const base64 = (view: Iterable<number>): string =>
      btoa([...view].map((byte) => String.fromCharCode(byte)).join(''));
    const tag = (_: string, value: unknown): unknown => {
      if (value instanceof Uint8Array) return { $type: 'Uint8Array', base64: base64(value) };
      if (value instanceof ArrayBuffer) return { $type: 'ArrayBuffer', base64: base64(new Uint8Array(value)) };
      if (!(value instanceof CryptoKey)) return value;
      return { $type: 'CryptoKey', base64: base64(bytes), algorithm: value.algorithm, usages: value.usages };
    };
    const dumped: DumpedDatabase[] = [];
    for (const { name = '' } of await indexedDB.databases()) {
      const database = await resultOf(indexedDB.open(name));
      const stores: DumpedDatabase['stores'] = {};
      for (const store of Array.from(database.objectStoreNames)) {
        const records = database.transaction(store).objectStore(store);
        const [keys, values] = await Promise.all([resultOf(records.getAllKeys()), resultOf(records.getAll())]);
        stores[store] = Object.fromEntries(keys.map((key, at) => [key as string, values[at]]));
      }
      dumped.push({ name, version: database.version, stores });
      database.close();
    }
    return JSON.parse(JSON.stringify(dumped, tag)) as DumpedDatabase[];
  }, keyBytes);
}

/** @returns The device state that the portal has stored, in the form of the CLI's `state.json`. */
export function readDeviceState(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const resultOf = async <T>(request: IDBRequest<T>): Promise<T> => {
      await new Promise((resolve, reject) => Object.assign(request, { onsuccess: resolve, onerror: reject }));
      return request.result;
    };
    const records = (await resultOf(indexedDB.open('wardkeep'))).transaction('device').objectStore('device');
    const [key, { nonce, ciphertext }] = await Promise.all([
      resultOf(records.get('key')),
      resultOf(records.get('state')),
    ]);
    const algorithm = {
      name: 'AES-GCM',
      iv: nonce,
      additionalData: new TextEncoder().encode('wardkeep/1/browser-state'),
    };
    return new TextDecoder().decode(await crypto.subtle.decrypt(algorithm, key, ciphertext));
  });
}

/** @param page - A page on the portal's origin that does not run the portal. */
export async function loadIndexedDb(page: Page, databases: readonly DumpedDatabase[]): Promise<void> {
  await page.evaluate(async (json) => {
    const revive = async (value: unknown): Promise<unknown> => {
      if (typeof value !== 'object' || value === null) return value;
      if (!('$type' in value)) {
        const members = Object.entries(value).map(async ([name, member]) => [name, await revive(member)] as const);
        return Object.fromEntries(await Promise.all(members));
      }
      const { $type, base64, algorithm, usages } = value as CryptoKey & { $type: string; base64: string };
      const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
      if ($type === 'CryptoKey') return crypto.subtle.importKey('raw', bytes, algorithm, false, usages);
      return $type === 'ArrayBuffer' ? bytes.buffer : bytes;
    };
    for (const { name, version, stores } of JSON.parse(json) as DumpedDatabase[]) {
      const revived = (await revive(stores)) as DumpedDatabase['stores'];
      const opening = indexedDB.open(name, version);
      opening.onupgradeneeded = () => {
        for (const [store, records] of Object.entries(revived)) {
          const created = opening.result.createObjectStore(store);
          for (const [key, value] of Object.entries(records)) created.add(value, key);
        }
      };
      await new Promise((resolve, reject) => Object.assign(opening, { onsuccess: resolve, onerror: reject }));
      opening.result.close();
    }
  }, JSON.stringify(databases));
}
