import {
  findDocumentFormat,
  findLostLetters,
  findText,
  LOST_LETTERS_CAUSE,
  parseNewSecretFile,
  parseNewPassphrase,
  parseTextFile,
  findPassphraseFault,
  normalizePassphrase,
} from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';
import { readWith } from './text-input.js';

/**
 * Prompts without echoing. The lines of a paste are separated by line feeds.
 *
 * @param isNew - ask twice, because a typo cannot be corrected later
 * @throws CliError NOT_CONFIRMED if the two entries differ
 */
export async function askSecret(terminal: Terminal, question: string, isNew = false): Promise<string> {
  const first = await terminal.askHidden(question);
  if (isNew) {
    const second = await terminal.askHidden('Repeat to confirm: ');
    const isSame = first.equals(second);
    second.wipe();
    if (!isSame) throw new CliError('NOT_CONFIRMED', 'the two entries do not match');
  }
  const text = new TextDecoder().decode(first.reveal());
  first.wipe();
  return text;
}

const PROMPTS = {
  memorable: 'Memorable information (hidden): ',
  phrase: 'Phrase for your heirs (hidden): ',
  passphrase: 'Passphrase of the share file (hidden): ',
  'vault-password': 'Password of the vault share (hidden): ',
} as const;
type SecretKind = keyof typeof PROMPTS;

function requireInteractive(terminal: Terminal, what: string): void {
  if (!terminal.isInteractive) throw new CliError('USAGE', `pass --${what}-file F, or - for standard input`);
}

/** Backups and share files exist whose secret has markup or NULs, so the file that opens one may have them. */
async function readExisting(file: string | undefined, terminal: Terminal, what: SecretKind): Promise<string> {
  if (file !== undefined)
    return readWith(file, terminal, what, (bytes, name) => findText(bytes) ?? parseTextFile(bytes, name));
  requireInteractive(terminal, what);
  return askSecret(terminal, PROMPTS[what]);
}

/** No decoder sees every misreading: `ß…` in Windows-1252 is also valid UTF-8. */
const TEST_BY_TYPING = {
  memorable: 'Test the new memorable information once by typing it (wardkeep rehearse)',
  phrase: 'Test the new phrase once by typing it (wardkeep test-phrase)',
  passphrase: 'Test the new passphrase once by typing it',
  password: 'Test the new password once by typing it',
} as const;

function readNew(
  file: string,
  terminal: Terminal,
  what: keyof typeof TEST_BY_TYPING,
  parse = (text: string, _name: string) => text,
): Promise<string> {
  return readWith(file, terminal, what, (bytes, name) => {
    const text = parseNewSecretFile(bytes, name);
    if (file === '-' && findLostLetters(text) !== null)
      terminal.err(`Warning: check that the ${name} arrived unchanged. ${LOST_LETTERS_CAUSE}.\n`);
    const parsed = parse(text, name);
    terminal.err(`${TEST_BY_TYPING[what]}: a file can hold other characters than it shows.\n`);
    return parsed;
  });
}

/**
 * Reads memorable information or an executor phrase. Line breaks in it count as spaces.
 *
 * @param file - path, `-`, or undefined for a hidden prompt
 * @param prompt - `isNew` asks twice, and rejects text that could not be typed again
 * @throws CliError FILE_UNREADABLE, FILE_INVALID, NOT_CONFIRMED; USAGE if the terminal is not interactive or not UTF-8
 */
export async function readMemorable(
  file: string | undefined,
  terminal: Terminal,
  { isNew, what = 'memorable' }: { readonly isNew: boolean; readonly what?: 'memorable' | 'phrase' },
): Promise<string> {
  if (!isNew) return confirmDamaged(await readExisting(file, terminal, what), terminal, what);
  if (file === undefined) requireInteractive(terminal, what);
  const text = await (file === undefined ? askSecret(terminal, PROMPTS[what], true) : readNew(file, terminal, what));
  // U+FFFD stands for a character that was lost in an earlier conversion.
  if (!text.includes('\ufffd')) return text;
  if (file === undefined) throw new CliError('USAGE', 'the terminal does not send UTF-8: change its encoding');
  throw new CliError('FILE_INVALID', `${what} file has a damaged character (\ufffd): type it again and save as UTF-8`);
}

/** Text with markup or lost letters opens only a backup that was made with the same file, and otherwise costs a guess. */
async function confirmDamaged(text: string, terminal: Terminal, what: SecretKind): Promise<string> {
  const format = findDocumentFormat(text);
  if (format === null && findLostLetters(text) !== 'certain') return text;
  terminal.err(
    format === null
      ? `This text has question marks in place of letters. ${LOST_LETTERS_CAUSE}.\n`
      : `The ${what} file is ${format}. Unless the backup was made with this file, save it as plain text.\n`,
  );
  if (terminal.isInteractive && (await terminal.ask('Type yes to use it as it is: ')).toLowerCase() !== 'yes')
    throw new CliError('NOT_CONFIRMED', 'nothing was tried');
  return text;
}

/** Reads an existing passphrase, without the final line break of editors and `echo`. Errors as {@link readMemorable}. */
export async function readPassphrase(
  file: string | undefined,
  terminal: Terminal,
  what: 'passphrase' | 'vault-password',
): Promise<string> {
  const text = await readExisting(file, terminal, what);
  // A share file's passphrase is normalised when it is tried. Vultisig's must match exactly, but has no line breaks.
  return text.replace(what === 'passphrase' ? /\r?\n$/ : /^[\r\n]+|[\r\n]+$/g, '');
}

/**
 * Reads a new passphrase or password.
 *
 * @returns the form in which it is typed
 * @throws CliError as {@link readMemorable}; FILE_INVALID or USAGE with the reason why it could not be typed again
 */
export async function readNewPassphrase(
  file: string | undefined,
  terminal: Terminal,
  what: 'passphrase' | 'password',
): Promise<string> {
  if (file !== undefined) return readNew(file, terminal, what, parseNewPassphrase);
  requireInteractive(terminal, what);
  const text = await askSecret(terminal, `New ${what} (hidden): `, true);
  const fault = findPassphraseFault(text);
  if (fault !== null) throw new CliError('USAGE', `${what} ${fault}`);
  return normalizePassphrase(text);
}
