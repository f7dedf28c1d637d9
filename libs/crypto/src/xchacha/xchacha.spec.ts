import { describe, expect, it } from '@jest/globals';
import { concatBytes } from '../bytes.js';
import { systemRng } from '../rng.js';
import { xchacha as browser } from './browser.js';
import { xchacha as node } from './node.js';
import { TAG_BYTES } from './types.js';

/** Random bytes at an odd offset of their buffer, as in a parsed frame. */
const view = (length: number) => concatBytes(new Uint8Array(3), systemRng.bytes(length)).subarray(3);

describe('both implementations of XChaCha20-Poly1305', () => {
  it.each([0, 1, 63, 64, 65, 513, 40_000])('agree on %i bytes, and reject a changed tag', (length) => {
    for (const aad of [new Uint8Array(), view(20)]) {
      const [key, nonce, plaintext] = [view(32), view(24), view(length)];
      const [native, portable] = [view(length + TAG_BYTES), view(length + TAG_BYTES)];
      node.encrypt(key, nonce, aad, plaintext, native);
      browser.encrypt(key, nonce, aad, plaintext, portable);
      expect(native).toEqual(portable);
      for (const each of [node, browser]) expect(each.decrypt(key, nonce, aad, native)).toEqual(plaintext);
      native[length] = native[length]! ^ 1;
      // The messages of libsodium and of noble.
      for (const each of [node, browser])
        expect(() => each.decrypt(key, nonce, aad, native)).toThrow(/could not verify data|invalid tag/);
    }
  });
});
