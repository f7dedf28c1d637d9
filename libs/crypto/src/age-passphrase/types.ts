// The interface that the server and browser halves of passphrase encryption share.
import type { Decrypter, Encrypter } from 'age-encryption';

/** Makes an encrypter use a passphrase and nothing else. `workFactor` is log₂ of scrypt's N. */
export type SetPassphrase = (encrypter: Encrypter, passphrase: string, workFactor: number) => void;

/** Adds a passphrase for a decrypter to try. */
export type AddPassphrase = (decrypter: Decrypter, passphrase: string) => void;
