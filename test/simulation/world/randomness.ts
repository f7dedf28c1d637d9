import { createCipheriv, createHash } from 'node:crypto';

/** Derives all keys, nonces and jitter of the process from a seed. Nodes, clients and their libraries draw from `getRandomValues`. */
export function seedRandomness(seed: number): void {
  const key = createHash('sha256').update(String(seed)).digest();
  const stream = createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
  const getRandomValues = (view: ArrayBufferView): ArrayBufferView => {
    new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(stream.update(Buffer.alloc(view.byteLength)));
    return view;
  };
  Object.assign(crypto, { getRandomValues });
}
