/** Separates the wallets in a recovered backup from its other secrets. */
import {
  canonicalWallet,
  FEDIMINT_WALLET_KIND,
  findFedimintWallet,
  findText,
  isProtocolError,
  type BackupSecret,
  type FedimintWallet,
} from '@wardkeep/protocol/internal';
import type { RestoredWallet } from './restoration.js';

type Wallet = Pick<RestoredWallet, keyof FedimintWallet>;

/** Wipes the secrets that it has read. */
export function readWallets(secrets: readonly BackupSecret[]): { wallets: Wallet[]; others: BackupSecret[] } {
  const found = secrets.flatMap((secret): { wallet: Wallet; from: BackupSecret[] }[] => {
    const wallet = secret.kind === FEDIMINT_WALLET_KIND ? findFedimintWallet(secret.bytes.reveal()) : null;
    if (wallet !== null) return [{ wallet, from: [secret] }];
    if (secret.kind !== 'bip39') return [];
    const notes = secrets.filter((each) => each.kind === 'note' && findSeedWithNotes(secret, [each]) !== null);
    const seed = notes.length === 0 ? null : findSeedWithNotes(secret, notes);
    return seed === null ? [] : [{ wallet: seed, from: [secret, ...notes] }];
  });
  const read = new Set(found.flatMap(({ from }) => from));
  for (const { bytes } of read) bytes.wipe();
  return { wallets: found.map(({ wallet }) => wallet), others: secrets.filter((each) => !read.has(each)) };
}

/** Null unless the seed is valid and the notes hold nothing but invites. */
function findSeedWithNotes(seed: BackupSecret, notes: readonly BackupSecret[]): Wallet | null {
  const textOf = ({ bytes }: BackupSecret): string => findText(bytes.reveal())?.trim() ?? '';
  const invites = notes.flatMap((note) => textOf(note).split(/\s+/));
  try {
    const wallet = canonicalWallet({ mnemonic: textOf(seed), invites, app: 'unknown', walletNumber: 0 });
    return { ...wallet, app: null, walletNumber: null };
  } catch (error) {
    if (isProtocolError(error)) return null;
    throw error;
  }
}
