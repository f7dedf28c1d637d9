import { Buffer } from 'node:buffer';
import { hpkeOpen, kemKeyPairFromSeed } from '@wardkeep/crypto/internal';
import sodiumNative from 'sodium-native';

/* The cryptographic libraries that a node uses to check an enrolment, called directly. */

const NO_AAD = new Uint8Array();
const TAG_BYTES = 16;

/** Seeds of a guardian's keys. */
interface SeatKeys {
  readonly signing: Uint8Array;
  readonly sealing: Uint8Array;
}

/** The primitives of an enrolment. */
export interface Libraries {
  readonly sign: (message: Uint8Array) => Uint8Array;
  readonly verify: (publicKey: Buffer, message: Uint8Array, signature: Buffer) => boolean;
  readonly openSealed: (sealed: Buffer, info: Uint8Array) => Promise<Uint8Array>;
  readonly encrypt: (key: Buffer, nonce: Buffer, plaintext: Buffer, aad: Buffer) => Uint8Array;
}

/** Binds the libraries to a guardian's keys. */
export function openLibraries(keys: SeatKeys): Libraries {
  const sealingKey = kemKeyPairFromSeed(keys.sealing);
  const [publicKey, secretKey] = [Buffer.alloc(32), Buffer.alloc(64)];
  sodiumNative.crypto_sign_seed_keypair(publicKey, secretKey, Buffer.from(keys.signing));
  return {
    sign: (message) => {
      const signature = Buffer.alloc(64);
      sodiumNative.crypto_sign_detached(signature, Buffer.from(message), secretKey);
      return signature;
    },
    verify: (key, message, signature) => sodiumNative.crypto_sign_verify_detached(signature, Buffer.from(message), key),
    openSealed: (sealed, info) => hpkeOpen(sealingKey, info, NO_AAD, sealed),
    encrypt: (key, nonce, plaintext, aad) => {
      const out = Buffer.alloc(plaintext.length + TAG_BYTES);
      sodiumNative.crypto_aead_xchacha20poly1305_ietf_encrypt(out, plaintext, aad, null, nonce, key);
      return out;
    },
  };
}
