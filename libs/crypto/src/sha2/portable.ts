/** SHA-2 for the portable build, in which noble's HMAC and HKDF also run on the host's hash. */
import { hmac } from '@noble/hashes/hmac.js';
import { sha256 as nobleSha256, sha512 as nobleSha512 } from '@noble/hashes/sha2.js';
import type { Hash } from '@noble/hashes/utils.js';
import { concatBytes, type Bytes } from '../bytes.js';
import { hosted, isHosted } from '../portable/primitives.js';
import { costly } from '../steps/portable.js';
import type { Hasher, Hmac, Sha2 } from './types.js';

export { runningSha256 } from './browser.js';

/** Noble's incremental interface for a hash that takes its message in one piece. */
class CollectingHash implements Hash<CollectingHash> {
  readonly canXOF = false;
  private parts: Uint8Array[] = [];

  constructor(
    private readonly hash: Sha2,
    readonly blockLen: number,
    readonly outputLen: number,
  ) {}

  update(bytes: Uint8Array): this {
    this.parts.push(new Uint8Array(bytes));
    return this;
  }

  digest(): Bytes {
    const message = concatBytes(...this.parts);
    this.destroy();
    try {
      return this.hash(message);
    } finally {
      message.fill(0);
    }
  }

  digestInto(output: Uint8Array): void {
    const digest = this.digest();
    output.set(digest);
    digest.fill(0);
  }

  destroy(): void {
    for (const part of this.parts.splice(0)) part.fill(0);
  }

  clone(): CollectingHash {
    return this._cloneInto();
  }

  _cloneInto(target = new CollectingHash(this.hash, this.blockLen, this.outputLen)): CollectingHash {
    target.destroy();
    for (const part of this.parts) target.update(part);
    return target;
  }
}

function hasherOf(name: 'sha256' | 'sha512', own: Hasher): Hasher {
  const { blockLen, outputLen, canXOF } = own;
  const hash: Sha2 = hosted(name, (message: Uint8Array) => own(message));
  const create = () => (isHosted(name) ? new CollectingHash(hash, blockLen, outputLen) : own.create());
  return Object.assign(hash, { blockLen, outputLen, canXOF, create }) as Hasher;
}

export const sha256Hasher = hasherOf('sha256', nobleSha256);
export const sha512Hasher = hasherOf('sha512', nobleSha512);
export const sha256: Sha2 = costly((message: Uint8Array) => nobleSha256(message), 'sha256');
export const sha512: Sha2 = costly((message: Uint8Array) => nobleSha512(message), 'sha512');
export const hmacSha256: Hmac = (key, message) => hmac(sha256Hasher, key, message);
