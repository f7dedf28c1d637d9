/** Adapters for React Native. Import this file before using the client. */
import { isSQLCipher, open } from '@op-engineering/op-sqlite';
import { setHost } from '@wardkeep/client/portable';
import { argon2, randomBytes } from 'react-native-quick-crypto';
import { primitives } from './quick-crypto.js';

const argon2id = (message, nonce, { memoryKib, passes, parallelism, outputBytes }) =>
  new Promise((resolve, reject) => {
    const params = { message, nonce, memory: memoryKib, passes, parallelism, tagLength: outputBytes };
    argon2('argon2id', params, (error, hash) => (error ? reject(error) : resolve(hash)));
  });

const http = ({ url, method, headers, body, maxResponseBytes, onCancel }) =>
  new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open(method, url);
    request.responseType = 'arraybuffer';
    request.withCredentials = false;
    for (const [name, value] of Object.entries(headers)) request.setRequestHeader(name, value);
    request.addEventListener('progress', ({ loaded }) => loaded > maxResponseBytes && request.abort());
    for (const type of ['error', 'abort']) request.addEventListener(type, () => reject(new Error(`HTTP ${type}`)));
    request.addEventListener('load', () => {
      const wanted = ['content-type', 'retry-after'].map((name) => [name, request.getResponseHeader(name)]);
      resolve({ status: request.status, headers: Object.fromEntries(wanted), body: new Uint8Array(request.response) });
    });
    onCancel(() => request.abort());
    request.send(body);
  });

setHost({ randomBytes: (length) => randomBytes(length), setTimeout, clearTimeout, argon2id, http, primitives });

/** Call this once. Keep `encryptionKey` in the platform's key store, like the wallet's seed. */
export async function openStore(encryptionKey) {
  if (!isSQLCipher() || !encryptionKey) throw new Error('the device state needs SQLCipher and a key');
  const db = open({ name: 'wardkeep.sqlite', encryptionKey });
  await db.execute('PRAGMA synchronous = EXTRA');
  await db.execute('CREATE TABLE IF NOT EXISTS state (id INTEGER PRIMARY KEY, text TEXT NOT NULL)');
  return {
    load: async () => (await db.execute('SELECT text FROM state')).rows[0]?.text ?? null,
    save: async (text) => void (await db.execute('REPLACE INTO state VALUES (1, ?)', [text])),
  };
}
