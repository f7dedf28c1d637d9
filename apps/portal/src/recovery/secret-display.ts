import { fromUtf8, utf8 } from '@wardkeep/crypto/internal';
import {
  type BackupSecret,
  encodeFedimintWallet,
  FEDIMINT_WALLET_KIND,
  findFedimintWallet,
} from '@wardkeep/protocol/internal';

/** Larger secrets can only be downloaded. */
const SHOWN_BYTES = 100_000;
/** Kinds whose label is their original file name. */
const FILES: ReadonlySet<string> = new Set(['file', 'vault-share']);
const EXTENSION = /\.(?=\d*[a-z])[a-z\d]{1,8}$/i;

export const isFile = ({ kind }: Pick<BackupSecret, 'kind'>): boolean => FILES.has(kind);

function decode({ bytes }: BackupSecret): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes.reveal());
  } catch {
    return null;
  }
}

/** Returns null if the secret is too large to show or is not UTF-8. */
export const asText = (secret: BackupSecret): string | null =>
  secret.bytes.length > SHOWN_BYTES ? null : decode(secret);

/**
 * A backup's first secret bears the name that the owner gave the backup, although its own label may be a file name.
 *
 * @param isOneOfSeveral - further secrets then name their backup, because two seeds can each have a passphrase
 */
export function titleOf(
  secret: BackupSecret,
  { label = '', secrets }: { readonly label?: string | undefined; readonly secrets: readonly BackupSecret[] },
  isOneOfSeveral: boolean,
): string {
  if (label === '') return secret.label;
  if (secret === secrets[0]) return label;
  return isOneOfSeveral ? `${label}: ${secret.label}` : secret.label;
}

/** The name of a download. Only text without an extension of its own gets `.txt`. */
export function fileNameOf(secret: BackupSecret): string {
  const { label } = secret;
  return isFile(secret) || EXTENSION.test(label) || decode(secret) === null ? label : `${label}.txt`;
}

/** The words of a BIP-39 seed. Null if the text holds anything else, which a numbered grid would misrepresent. */
export function seedWordsOf(kind: string, text: string): readonly string[] | null {
  const wallet = kind === FEDIMINT_WALLET_KIND ? findFedimintWallet(utf8(text)) : null;
  // The card shows the other fields, but would not show a comment that the owner has added.
  if (wallet !== null && fromUtf8(encodeFedimintWallet(wallet)) === text) return wallet.mnemonic.split(' ');
  const line = text.trim();
  if (kind !== 'bip39' || !/^[\p{L}\p{M} \u3000]+$/u.test(line)) return null;
  const words = line.split(/\s+/u);
  return [12, 15, 18, 21, 24].includes(words.length) ? words : null;
}

/** Whether a passphrase has white space that a reader would not copy correctly. */
export const hasHiddenSpace = (text: string): boolean => /^\s|\s$|\s\s|[^\S ]|\p{Cf}/u.test(text);
