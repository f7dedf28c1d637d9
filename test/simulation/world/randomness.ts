// Makes a life repeatable: all randomness comes from its seed, and no cryptography waits for a thread whose timing varies.
import nodeCrypto, {
  createCipheriv,
  createHash,
  createHmac,
  createPublicKey,
  diffieHellman,
  KeyObject,
  type webcrypto,
} from 'node:crypto';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { hashRawSync } from '@node-rs/argon2';

const X25519_PKCS8_PREFIX = Buffer.from('302e020100300506032b656e04220420', 'hex');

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

type Key = webcrypto.CryptoKey;
const bufferOf = (bytes: Uint8Array): ArrayBuffer => new Uint8Array(bytes).buffer;

/** Computes Argon2id, at its lowest cost, and the WebCrypto operations of HPKE on the main thread. The algorithms stay the same. */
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

  const { subtle } = crypto;
  const { sign, deriveBits, generateKey } = Object.getPrototypeOf(subtle);
  Object.assign(subtle, {
    async sign(algorithm: unknown, key: Key, data: ArrayBuffer) {
      const { name, hash } = key.algorithm as webcrypto.HmacKeyAlgorithm;
      if (name !== 'HMAC') return sign.call(subtle, algorithm, key, data);
      return bufferOf(
        createHmac(hash.name.replace('-', ''), KeyObject.from(key)).update(new Uint8Array(data)).digest(),
      );
    },
    async deriveBits(algorithm: { name: string; public: Key }, key: Key, length: number) {
      if (algorithm.name !== 'X25519') return deriveBits.call(subtle, algorithm, key, length);
      return bufferOf(diffieHellman({ privateKey: KeyObject.from(key), publicKey: KeyObject.from(algorithm.public) }));
    },
    async generateKey(algorithm: string, isExtractable: boolean, usages: webcrypto.KeyUsage[]) {
      if (algorithm !== 'X25519') return generateKey.call(subtle, algorithm, isExtractable, usages);
      const der = Buffer.concat([X25519_PKCS8_PREFIX, crypto.getRandomValues(new Uint8Array(32))]);
      const privateKey = await subtle.importKey('pkcs8', der, algorithm, true, usages);
      const jwk = createPublicKey(KeyObject.from(privateKey)).export({ format: 'jwk' });
      return { privateKey, publicKey: await subtle.importKey('jwk', jwk, algorithm, true, []) };
    },
  });
}
