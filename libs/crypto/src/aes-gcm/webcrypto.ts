/** AES-GCM and PBKDF2 for Node.js and browsers. */
import type { Bytes } from '../bytes.js';

export async function decryptGcm(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array): Promise<Bytes> {
  const imported = await crypto.subtle.importKey('raw', new Uint8Array(key), 'AES-GCM', false, ['decrypt']);
  const algorithm = { name: 'AES-GCM', iv: new Uint8Array(nonce) };
  return new Uint8Array(await crypto.subtle.decrypt(algorithm, imported, new Uint8Array(sealed)));
}

export async function pbkdf2(password: Uint8Array, salt: Uint8Array, rounds: number, length: number): Promise<Bytes> {
  const imported = await crypto.subtle.importKey('raw', new Uint8Array(password), 'PBKDF2', false, ['deriveBits']);
  const algorithm = { name: 'PBKDF2', hash: 'SHA-256', salt: new Uint8Array(salt), iterations: rounds };
  return new Uint8Array(await crypto.subtle.deriveBits(algorithm, imported, length * 8));
}
