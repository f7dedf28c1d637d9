/** Argon2id for browsers. */
import { argon2id } from 'hash-wasm';
import type { Bytes } from '../bytes.js';
import type { Argon2idParams } from './params.js';

/** Runs in WebAssembly, one lane after another, so it is slower than natively. The caller checks the arguments. */
export async function argon2idRaw(password: Uint8Array, salt: Uint8Array, params: Argon2idParams): Promise<Bytes> {
  const hash = await argon2id({
    password,
    salt,
    iterations: params.passes,
    parallelism: params.parallelism,
    memorySize: params.memoryKib,
    hashLength: params.outputBytes,
    outputType: 'binary',
  });
  return new Uint8Array(hash);
}
