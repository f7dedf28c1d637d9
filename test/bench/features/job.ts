/** What an interface is given to run one feature. The library's process loads this file, so it imports only types. */
import type { BackupId, FederationId, FedimintWallet, IdentityInput } from '@wardkeep/protocol/internal';

export const MEMORABLE = 'the smell of rain on the old pier';
export const PASSPHRASE = 'seven green lamps over a quiet harbour';
export const SEED = 'legal winner thank year wave sausage worth useful legal winner thank yellow';
export const APP = 'Harbour';
export const PHONE = '+254712345678';
export const NEW_PHONE = '+254712345679';
export const HEIR = { surname: 'Otieno', givenNames: 'Ben', dateOfBirth: '1990-05-17' };
export const NEW_HEIR = { surname: 'Otieno', givenNames: 'Cara', dateOfBirth: '1993-11-02' };

/** An interface stores `state` the first time that it sees the name, and from then on keeps its own. */
export interface Device {
  readonly name: string;
  readonly state: string | null;
}

export interface Owner {
  readonly device: Device;
  readonly identity: IdentityInput;
  readonly federationId: FederationId;
  /** Her first item. */
  readonly backupId: BackupId;
  /** One for each of her items. */
  readonly wallets: readonly FedimintWallet[];
}

/** It travels as JSON. A feature's row says which optional members it sets. */
export interface Job extends Owner {
  readonly invite: string;
  /** The first guardian's data folder. */
  readonly nodeFolder: string;
  readonly claimId?: string;
  /** Paths of documents, share files or a key file. */
  readonly files?: readonly string[];
  /** How many cases, members or slips must show. */
  readonly count?: number;
}

export function need<T>(value: T | null | undefined): T {
  if (value === undefined || value === null) throw new Error('a value that the step needs is missing');
  return value;
}

/** A step that did less than asked would look fast. */
export function requireCount(what: string, got: number, wanted: number): void {
  if (got !== wanted) throw new Error(`expected ${String(wanted)} ${what}, got ${String(got)}`);
}

/** A wallet that the owner has not protected yet. */
export const newWallet = ({ wallets }: Owner): FedimintWallet => ({
  ...need(wallets[0]),
  walletNumber: wallets.length,
});
