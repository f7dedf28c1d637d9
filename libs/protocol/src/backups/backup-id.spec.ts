import { createHash } from 'node:crypto';
import { describe, expect, it } from '@jest/globals';
import { encodeBase64url } from '@wardkeep/crypto/internal';
import * as fc from 'fast-check';
import type { SigningKeyText } from '../statements/fields.js';
import { backupIdOf, newOrigin } from './backup-id.js';

const bytes = (length: number) => fc.uint8Array({ minLength: length, maxLength: length });
const textOf = (value: Uint8Array) => encodeBase64url(value) as SigningKeyText;

describe('a backup id', () => {
  it('is the first 16 bytes of the hash of label, first owner key and nonce', async () => {
    await fc.assert(
      fc.property(bytes(32), bytes(16), (key, nonce) => {
        const origin = newOrigin(textOf(key), { bytes: (length) => nonce.subarray(0, length) });
        const hash = createHash('sha256').update('wardkeep/1/backup-id\n').update(key).update(nonce).digest();
        expect(backupIdOf(origin)).toBe(hash.subarray(0, 16).toString('base64url'));
      }),
    );
  });

  it('differs for a different owner key or nonce', async () => {
    await fc.assert(
      fc.property(bytes(32), bytes(32), bytes(16), bytes(16), (key, otherKey, nonce, otherNonce) => {
        const id = (of: Uint8Array, with_: Uint8Array) => backupIdOf({ ownerKey: textOf(of), nonce: textOf(with_) });
        fc.pre(textOf(key) !== textOf(otherKey) && textOf(nonce) !== textOf(otherNonce));
        expect(new Set([id(key, nonce), id(otherKey, nonce), id(key, otherNonce)]).size).toBe(3);
      }),
    );
  });
});
