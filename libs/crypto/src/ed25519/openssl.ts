/** Ed25519 by OpenSSL, for platforms without native libsodium. */
import { Buffer } from 'node:buffer';
import { createPrivateKey, createPublicKey, sign, verify } from 'node:crypto';
import { memoize } from '../memoize.js';
import type { SigningKey } from './types.js';

/** DER of RFC 8410 before the 32 bytes: PKCS #8 private key, SubjectPublicKeyInfo public key. */
const privatePrefix = Buffer.from('302e020100300506032b657004220420', 'hex');
const publicPrefix = Buffer.from('302a300506032b6570032100', 'hex');

/** A node sees the same few keys again and again. */
const MAX_CACHED_KEYS = 1024;
/** Keyed by the key's latin1 string, the fastest conversion. Node imports JWK (RFC 8037) ten times as fast as DER. */
const keyObject = memoize((bytes) => {
  const x = Buffer.from(bytes, 'latin1').toString('base64url');
  return createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x }, format: 'jwk' });
}, MAX_CACHED_KEYS);

/** @param seed - 32 bytes */
export function opensslSigner(seed: Uint8Array): Omit<SigningKey, 'seed'> {
  const der = Buffer.concat([privatePrefix, seed]);
  const key = createPrivateKey({ key: der, format: 'der', type: 'pkcs8' });
  der.fill(0);
  const exported = createPublicKey(key).export({ format: 'der', type: 'spki' });
  return {
    publicKey: new Uint8Array(exported.subarray(publicPrefix.length)),
    sign: (message) => new Uint8Array(sign(null, message, key)),
  };
}

/**
 * Checks the cofactorless equation. The caller must first exclude non-canonical encodings and a key or R of small order,
 * on which versions of Node.js disagree.
 */
export function opensslVerify(publicKey: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
  const bytes = Buffer.from(publicKey.buffer, publicKey.byteOffset, publicKey.byteLength);
  return verify(null, message, keyObject(bytes.toString('latin1')), signature);
}
