/* Stands in for react-native-quick-crypto on Node.js 26. Both wrap OpenSSL, and their APIs differ only as below. */
import * as node from 'node:crypto';

export { createHash, createPrivateKey, createPublicKey } from 'node:crypto';

const toArrayBuffer = (bytes) => new Uint8Array(bytes).buffer;

export const decapsulate = (key, ciphertext) => toArrayBuffer(node.decapsulate(key, ciphertext));

export class Ed {
  constructor(asymmetricKeyType) {
    this.importPrivate = (key) => node.createPrivateKey({ key, format: 'raw-private', asymmetricKeyType });
    this.importPublic = (key) => node.createPublicKey({ key, format: 'raw-public', asymmetricKeyType });
  }

  signSync(message, key) {
    return toArrayBuffer(node.sign(null, message, this.importPrivate(key)));
  }

  verifySync(signature, message, key) {
    return node.verify(null, message, this.importPublic(key), signature);
  }

  getSharedSecret(secret, key) {
    return toArrayBuffer(
      node.diffieHellman({ privateKey: this.importPrivate(secret), publicKey: this.importPublic(key) }),
    );
  }
}
