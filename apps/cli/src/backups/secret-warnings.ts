import { checkSecret, type SecretToEnrol, type SecretWarning } from '@wardkeep/client/internal';
import { existsSync, realpathSync, statSync } from 'node:fs';
import type { Terminal } from '../terminal/terminal.js';

const ADVICE: Readonly<Record<SecretWarning, string>> = Object.freeze({
  'wrong-character': 'A character in this key is wrong or missing. Compare it with your original.',
  'public-key': 'This key is public and can’t restore access on its own. Protect the seed or private key too.',
  'needs-password': 'This key only works with its password. Protect the password too.',
  'one-of-several': 'This is one of several parts. It can’t restore the wallet on its own.',
  multisig: 'This wallet has several keys (multisig). Restoring it takes enough of them, and its descriptor.',
  'no-checksum': 'This descriptor has no check code after “#”. Compare it with your original.',
  'wrong-word': 'A word in this seed seems wrong, missing or out of order. Compare it with your original.',
  'extra-text': 'There is other text with this seed. Check the words, and save any seed passphrase separately.',
  'two-formats': 'These words fit two kinds of seed, which open different wallets. Name yours with --wallet-app.',
  'other-format': 'This looks like another kind of seed or key than you chose. Compare it with your original.',
  'weak-checksum':
    'This looks like a Monero seed. Some mistakes can’t be detected, so compare each word with your original.',
  unrecognised: 'This couldn’t be checked, and may have a mistake. Compare it with your original.',
  'link-file': 'This is a link, not the document. Download or export the document, and protect that file.',
  'database-in-use':
    'This database is in use, so the file may be incomplete. Close its app, or export a backup from it.',
  'database-may-be-in-use':
    'If this database is in use, the file may be incomplete. Close its app, or export a backup.',
});

function hasJournal(file: string): boolean | undefined {
  if (file === '-' || !existsSync(file) || !statSync(file).isFile()) return undefined;
  const journals = ['-wal', '-journal'].map((ending) => realpathSync(file) + ending);
  return journals.some((journal) => existsSync(journal) && statSync(journal).size > 0);
}

export interface LabelledWarning {
  readonly label: string;
  readonly code: SecretWarning;
}

/** Prints the checker's warnings on standard error. They never quote the secret. */
export async function warnAboutSecret(
  secret: SecretToEnrol,
  file: string,
  terminal: Terminal,
): Promise<LabelledWarning[]> {
  const { label, kind, fileName } = secret;
  const codes = await checkSecret({ kind, fileName, bytes: secret.bytes.reveal(), hasJournal: hasJournal(file) });
  for (const code of codes) terminal.err(`Warning about “${label}”: ${ADVICE[code]}\n`);
  return codes.map((code) => ({ label, code }));
}
