/** age passphrases for browsers, with the library's own scrypt. */
import type { AddPassphrase, SetPassphrase } from './types.js';

export const setPassphrase: SetPassphrase = (encrypter, passphrase, workFactor) => {
  encrypter.setPassphrase(passphrase);
  encrypter.setScryptWorkFactor(workFactor);
};

export const addPassphrase: AddPassphrase = (decrypter, passphrase) => {
  decrypter.addPassphrase(passphrase);
};
