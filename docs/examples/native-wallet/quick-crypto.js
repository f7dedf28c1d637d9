/** Primitives from react-native-quick-crypto 1.1.7. It lacks ristretto255, and ML-KEM encapsulation with given randomness. */
import { createHash, createPrivateKey, createPublicKey, decapsulate, Ed } from 'react-native-quick-crypto';

const ed25519 = new Ed('ed25519', {});
const x25519 = new Ed('x25519', {});

const hash = (name, options) => (message) => createHash(name, options).update(message).digest();
const curveKey = (asymmetricKeyType, key) => createPrivateKey({ key, format: 'raw-private', asymmetricKeyType });
const kemKey = (key) => createPrivateKey({ key, format: 'raw-seed', asymmetricKeyType: 'ml-kem-768' });
const publicKeyOf = (privateKey) => createPublicKey(privateKey).export({ format: 'raw-public' });

export const primitives = {
  sha256: hash('sha256'),
  sha512: hash('sha512'),
  sha3_256: hash('sha3-256'),
  shake256: hash('shake256', { outputLength: 96 }),
  ed25519PublicKey: (seed) => publicKeyOf(curveKey('ed25519', seed)),
  ed25519Sign: (seed, message) => new Uint8Array(ed25519.signSync(message, seed)),
  ed25519Verify: (publicKey, message, signature) => ed25519.verifySync(signature, message, publicKey),
  x25519PublicKey: (secret) => publicKeyOf(curveKey('x25519', secret)),
  x25519: (secret, publicKey) => new Uint8Array(x25519.getSharedSecret(secret, publicKey)),
  mlKemPublicKey: (seed) => publicKeyOf(kemKey(seed)),
  mlKemDecapsulate: (seed, ciphertext) => new Uint8Array(decapsulate(kemKey(seed), ciphertext)),
};
