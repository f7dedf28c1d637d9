// Makes a life repeatable: all randomness comes from its seed, and no cryptography waits for a thread whose timing varies.
import nodeCrypto, { createCipheriv, createHash } from 'node:crypto';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { hashRawSync } from '@node-rs/argon2';

/** Nodes, clients and their libraries draw keys, nonces and jitter from these two functions. */
export function seedRandomness(seed: number): void {
  const key = createHash('sha256').update(String(seed)).digest();
  const stream = createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
  const getRandomValues = (view: ArrayBufferView): ArrayBufferView => {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(stream.update(Buffer.alloc(view.byteLength)));
    return view;
  };
  Object.assign(crypto, { getRandomValues });
  Object.assign(nodeCrypto, { randomBytes: (length: number) => stream.update(Buffer.alloc(length)) });
  syncBuiltinESMExports();
}

/** Computes Argon2id on the main thread, at its lowest cost. */
export function installSynchronousCrypto(): void {
  createRequire(import.meta.url)('argon2').hash = async (
    password: Buffer,
    given: { salt: Buffer; hashLength: number },
  ) =>
    hashRawSync(password, {
      salt: given.salt,
      outputLen: given.hashLength,
      memoryCost: 8,
      timeCost: 1,
      parallelism: 1,
    });
}
