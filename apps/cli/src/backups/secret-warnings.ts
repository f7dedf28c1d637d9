import {
  checkSecret,
  type SecretToEnrol,
  type SecretWarning,
  toLabel,
  WALLET_APP_KIND,
} from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { existsSync, realpathSync, statSync } from 'node:fs';
import type { Terminal } from '../terminal/terminal.js';

const ADVICE: Readonly<Record<SecretWarning, string>> = Object.freeze({
  'wrong-character': 'A character in this key is wrong or missing. Compare it with your original.',
  'public-key': 'This key is public and can’t restore access on its own. Protect the seed or private key too.',
  'address-only':
    'This is an address. It receives money, but can’t restore a wallet. Protect the seed or private key instead.',
  'needs-password': 'This only works with its password. Protect the password too.',
  'needs-account':
    'Only the password manager’s account can open this export. Export it again with a password of its own, and protect that password too.',
  'one-of-several': 'This is one of several parts. Restoring the wallet takes enough of them.',
  multisig:
    'This is one of several keys (multisig). Restoring the wallet takes enough of them and its descriptor, so protect that too.',
  'no-checksum': 'This descriptor has no check code after “#”. Compare it with your original.',
  'wrong-word': 'A word in this seed seems wrong, missing or out of order. Compare it with your original.',
  'extra-text': 'There is other text with this seed. Check the words, and save any seed passphrase separately.',
  'two-formats': 'These words fit two kinds of seed, which open different wallets. Name yours with --wallet-app.',
  'maybe-electrum':
    'This looks like an Electrum seed. If it is, say so with --wallet-app Electrum. If it’s from another wallet, a word is wrong.',
  'other-format': 'This looks like another kind of seed or key than you chose. Compare it with your original.',
  'weak-checksum':
    'This looks like a Monero seed. Some mistakes can’t be detected, so compare each word with your original.',
  unrecognised: 'This couldn’t be checked, and may have a mistake. Compare it with your original.',
  'broken-invite': 'This invite is altered or cut short. Copy it again from your wallet app.',
  'blank-file': 'This file holds nothing: it has only zeros or blanks. Find a good copy, and protect that.',
  'cut-short': 'This file seems to be cut short. Check that it opens, or save or download it again.',
  'link-file': 'This is a link, not the document. Download or export the document, and protect that file.',
  'database-in-use':
    'This database is in use, so the file may be incomplete. Close its app, or export a backup from it.',
  'database-may-be-in-use':
    'If this database is in use, the file may be incomplete. Close its app, or export a backup.',
});

/** Said of every file, because no list of locked formats is complete. */
const FILE_PASSWORD = 'If a file has a password, you and your heirs will also need that, so protect it too.\n';

function hasJournal(file: string): boolean | undefined {
  if (file === '-' || !existsSync(file) || !statSync(file).isFile()) return undefined;
  const journals = ['-wal', '-journal'].map((ending) => realpathSync(file) + ending);
  return journals.some((journal) => existsSync(journal) && statSync(journal).size > 0);
}

export interface LabelledWarning {
  readonly label: string;
  readonly code: SecretWarning;
}

/**
 * Prints the checker's warnings on standard error; they never quote a secret. If two formats fit and no wallet app
 * is named, asks for it on a terminal.
 *
 * @param files - where each secret was read from
 * @returns the warnings, and the secrets followed by the wallet app, if any
 */
export async function reviewSecrets(
  secrets: readonly SecretToEnrol[],
  files: readonly string[],
  walletApp: string | undefined,
  terminal: Terminal,
): Promise<{ readonly secrets: readonly SecretToEnrol[]; readonly secretWarnings: readonly LabelledWarning[] }> {
  const found: LabelledWarning[] = [];
  for (const [at, { label, kind, fileName, bytes }] of secrets.entries()) {
    const codes = await checkSecret({
      kind,
      fileName,
      bytes: bytes.reveal(),
      hasJournal: hasJournal(files[at] ?? '-'),
    });
    found.push(...codes.map((code) => ({ label, code })));
  }
  const isInFile = secrets.some(({ kind }) => kind === WALLET_APP_KIND);
  const app = walletApp ?? (isInFile ? '' : await askWalletApp(found, terminal));
  const isAnswered = (code: SecretWarning): boolean =>
    code === 'two-formats' ? app !== '' || isInFile : code === 'maybe-electrum' && /electrum/i.test(app);
  const secretWarnings = found.filter(({ code }) => !isAnswered(code));
  for (const { label, code } of secretWarnings) terminal.err(`Warning about “${label}”: ${ADVICE[code]}\n`);
  if (secretWarnings.length > 0) terminal.err('Files are saved as they are. To correct one later: wardkeep renew\n');
  if (secrets.some(({ kind }) => kind === 'file')) terminal.err(FILE_PASSWORD);
  const named = app === '' ? [] : [{ label: 'Wallet app', kind: WALLET_APP_KIND, bytes: SecretBytes.from(utf8(app)) }];
  return { secrets: [...secrets, ...named], secretWarnings };
}

async function askWalletApp(warnings: readonly LabelledWarning[], terminal: Terminal): Promise<string> {
  const ambiguous = warnings.find(({ code }) => code === 'two-formats');
  if (ambiguous === undefined || !terminal.isInteractive) return '';
  terminal.err(`The words in “${ambiguous.label}” fit two kinds of seed, which open different wallets.\n`);
  return toLabel(await terminal.ask('Which wallet app? (Enter to skip) '));
}
