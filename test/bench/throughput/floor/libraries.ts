import { Buffer } from 'node:buffer';
import { Chacha20Poly1305 } from '@hpke/chacha20poly1305';
import { CipherSuite, DhkemX25519HkdfSha256, HkdfSha256 } from '@hpke/core';
import sodiumNative from 'sodium-native';

/* The cryptographic libraries that a node uses to check an enrolment, called directly. */

const ENC_BYTES = 32;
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
export async function openLibraries(keys: SeatKeys): Promise<Libraries> {
  const [publicKey, secretKey] = [Buffer.alloc(32), Buffer.alloc(64)];
  sodiumNative.crypto_sign_seed_keypair(publicKey, secretKey, Buffer.from(keys.signing));
  return {
    sign: (message) => {
      const signature = Buffer.alloc(64);
      sodiumNative.crypto_sign_detached(signature, Buffer.from(message), secretKey);
      return signature;
    },
    verify: (key, message, signature) => sodiumNative.crypto_sign_verify_detached(signature, Buffer.from(message), key),
    openSealed: await hpkeOpener(keys.sealing),
    encrypt: (key, nonce, plaintext, aad) => {
      const out = Buffer.alloc(plaintext.length + TAG_BYTES);
      sodiumNative.crypto_aead_xchacha20poly1305_ietf_encrypt(out, plaintext, aad, null, nonce, key);
      return out;
    },
  };
}

async function hpkeOpener(seed: Uint8Array): Promise<Libraries['openSealed']> {
  const suite = new CipherSuite({
    kem: new DhkemX25519HkdfSha256(),
    kdf: new HkdfSha256(),
    aead: new Chacha20Poly1305(),
  });
  const recipientKey = await suite.kem.importKey('raw', new Uint8Array(seed).buffer, false);
  return async (sealed, info) => {
    const params = { recipientKey, enc: copy(sealed.subarray(0, ENC_BYTES)), info: copy(info) };
    return new Uint8Array(await suite.open(params, copy(sealed.subarray(ENC_BYTES))));
  };
}

function copy(bytes: Uint8Array): ArrayBuffer {
  return new Uint8Array(bytes).buffer;
}
