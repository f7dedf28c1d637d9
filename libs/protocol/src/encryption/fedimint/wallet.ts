/** The secret that restores a Fedimint wallet, as text that people can read (docs/protocol/fedimint-wallet.md). */
import { ENGLISH_MNEMONICS, utf8, type Bytes } from '@wardkeep/crypto/internal';
import { ProtocolError } from '../../errors.js';
import { findText } from '../../input/text-file.js';
import { isFedimintInvite } from './invite.js';
import { FEDIMINT_WALLET_TITLE } from './kind.js';

/** Everything that restores a Fedimint wallet. Another app or wallet number can derive other keys from the mnemonic. */
export interface FedimintWallet {
  /** English BIP-39 words, separated by spaces. */
  readonly mnemonic: string;
  /** The `fed1…` or `fedimint…` invite of every federation that the wallet has joined. */
  readonly invites: readonly string[];
  /** The name by which an heir finds the wallet app, in at most 80 characters. Keep it the same in every release. */
  readonly app: string;
  /** The `wallet-number` of Fedimint's derivation path, which Fedi calls the device index. Most apps use 0. */
  readonly walletNumber: number;
}

const MAX_APP_LENGTH = 80;
const MAX_INVITES = 256;
/** Controls, lone surrogates, line separators and direction marks, as ranges so that all engines agree. */
const UNSAFE = /[^ -~\u00a0-\u{10ffff}]|[\ud800-\udfff\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff]/u;
const FIELD = /^(App|Wallet number|Seed words|Invite):(.*)$/;
const ADVICE = [
  '# Restore in the app named above, with that wallet number if it asks.',
  '# Another app or number can show a balance of zero and no error.',
  '# Choose "recover" or "restore" and enter the seed words. Then recover each federation with its invite.',
  '# Never join as a new wallet with these words: that can lose the money.',
  '# Anyone who sees the seed words can take the money.',
];

const invalid = (fault: string): ProtocolError =>
  new ProtocolError('FEDIMINT_WALLET_INVALID', `fedimint wallet: ${fault}`);
const trimmed = (value: unknown): string => (typeof value === 'string' ? value.trim() : '');
const lowerAscii = (text: string): string => text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());

function parseMnemonic(value: unknown): string {
  const words = lowerAscii(trimmed(value)).split(/\s+/);
  if (!words.every((word) => /^[a-z]+$/.test(word)) || !ENGLISH_MNEMONICS.isMnemonic(words))
    throw invalid('mnemonic must be a string of 12, 15, 18, 21 or 24 english bip-39 words with a correct checksum');
  return words.join(' ');
}

/**
 * @returns the invites in lower case, in the given order
 * @throws ProtocolError FEDIMINT_WALLET_INVALID
 */
export function parseFedimintInvites(value: unknown): string[] {
  if (!Array.isArray(value) || value.length > MAX_INVITES)
    throw invalid(`invites must be a list of at most ${MAX_INVITES}`);
  const codes = Array.from(value, (invite) => lowerAscii(trimmed(invite)));
  const wrong = codes.findIndex((code) => !isFedimintInvite(code));
  if (wrong >= 0) throw invalid(`invite ${wrong + 1} is altered, cut short or not a fedimint invite`);
  return codes;
}

/**
 * Validates a wallet, and returns it as a backup stores it.
 *
 * @throws ProtocolError FEDIMINT_WALLET_INVALID, also if an untyped caller gives no object
 */
export function canonicalWallet(given: FedimintWallet): FedimintWallet {
  const wallet = { ...given };
  const { walletNumber } = wallet;
  const app = trimmed(wallet.app);
  if (app === '' || app.length > MAX_APP_LENGTH || UNSAFE.test(app))
    throw invalid(`app must be one line of 1 to ${MAX_APP_LENGTH} characters, without control characters`);
  if (!Number.isSafeInteger(walletNumber) || walletNumber < 0)
    throw invalid('wallet number must be a whole number from 0 to 2^53 - 1');
  const mnemonic = parseMnemonic(wallet.mnemonic);
  return { mnemonic, invites: [...new Set(parseFedimintInvites(wallet.invites))].sort(), app, walletNumber };
}

/**
 * Encodes a secret of kind `fedimint-wallet`. The case of words and invites, and the order and repeats of invites, do
 * not affect the bytes.
 *
 * @throws ProtocolError FEDIMINT_WALLET_INVALID, which names the field and never quotes it
 */
export function encodeFedimintWallet(wallet: FedimintWallet): Bytes {
  const { mnemonic, invites, app, walletNumber } = canonicalWallet(wallet);
  const fields = [`App: ${app}`, `Wallet number: ${walletNumber}`, `Seed words: ${mnemonic}`];
  const federations = invites.map((invite) => `Invite: ${invite}`);
  return utf8([`${FEDIMINT_WALLET_TITLE}1`, '', ...fields, ...federations, '', ...ADVICE, ''].join('\n'));
}

/**
 * Parses a secret of kind `fedimint-wallet`, also after an editor has saved it again. If this throws, give the user the
 * bytes: they are text.
 *
 * @returns the wallet, with its invites sorted
 * @throws ProtocolError FEDIMINT_WALLET_INVALID, FEDIMINT_WALLET_TOO_NEW
 */
export function parseFedimintWallet(bytes: Uint8Array): FedimintWallet {
  const [title, ...lines] = (findText(bytes) ?? '')
    .split(/\r\n?|\n/)
    .map((line, at) => ({ text: line.trim(), number: at + 1 }))
    .filter(({ text }) => text !== '');
  const version = title?.text.startsWith(FEDIMINT_WALLET_TITLE) ? title.text.slice(FEDIMINT_WALLET_TITLE.length) : '';
  if (!/^[1-9]\d*$/.test(version)) throw invalid(`must be text that begins with "${FEDIMINT_WALLET_TITLE}1"`);
  if (version !== '1')
    throw new ProtocolError('FEDIMINT_WALLET_TOO_NEW', 'fedimint wallet has a later version than 1: update this app');
  const fields = lines
    .filter(({ text }) => !text.startsWith('#'))
    .map(({ text, number }) => {
      const [, name, value] = FIELD.exec(text) ?? [];
      if (value === undefined) throw invalid(`line ${number} is neither a known field nor a comment`);
      return { name, value: value.trim() };
    });
  const all = (name: string): string[] => fields.filter((field) => field.name === name).map(({ value }) => value);
  const only = (name: string): string => {
    const [value, repeat] = all(name);
    if (value === undefined || repeat !== undefined) throw invalid(`must have exactly one line "${name}:"`);
    return value;
  };
  const digits = only('Wallet number');
  const walletNumber = /^\d+$/.test(digits) ? Number(digits) : Number.NaN;
  return canonicalWallet({ mnemonic: only('Seed words'), invites: all('Invite'), app: only('App'), walletNumber });
}

/** Like {@link parseFedimintWallet}, for callers that fall back to the bytes. Null if malformed or too new. */
export function findFedimintWallet(bytes: Uint8Array): FedimintWallet | null {
  try {
    return parseFedimintWallet(bytes);
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}
