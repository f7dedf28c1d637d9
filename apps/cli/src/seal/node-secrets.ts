import type { KeySourceKind } from '@wardkeep/operator';
import { findPassphraseFault, findText, visibleLines } from '@wardkeep/protocol/internal';
import { CliError, NodeError } from '../command/cli-error.js';
import { askSecret } from '../input/ask-secret.js';
import { readWith } from '../input/text-input.js';
import type { Terminal } from '../terminal/terminal.js';

/** A node's passphrase or unseal keys, from the lines of a file or from hidden prompts. */
export interface NodeSecrets {
  /** Returns the next secret, or null at the end of the file or on empty input. */
  next(question: string): Promise<string | null>;
  /**
   * The file's first line, read as UTF-8 whatever its encoding. Some nodes' keys are wrapped under that reading of a
   * Latin-1 or UTF-16 file. Null if it equals the first secret.
   */
  readonly misread: string | null;
}

/** The start of an unseal key, or a word as long as a key whose start was mistyped. The node checks the rest. */
const KEY_MARK = /\bwu1|[a-z\d]{50}/i;
const QUOTED_KEY = /(?<=")wu1[a-z\d]+(?=")/g;

/**
 * Picks the unseal keys from what `key-source set` printed, also as JSON, or from a message that quotes it. Text
 * without any is kept, so that the node says what is wrong with it.
 */
function keysAmong(lines: readonly string[]): string[] {
  const keys = lines.flatMap((line) => line.match(QUOTED_KEY) ?? (KEY_MARK.test(line) ? line : []));
  return keys.length === 0 ? [...lines] : keys;
}

/**
 * @param file - path, `-`, or undefined to prompt
 * @param option - the file's flag, for the error message
 * @throws CliError FILE_UNREADABLE; FILE_INVALID if the file is empty; USAGE if the terminal is not interactive
 */
export async function readNodeSecrets(
  file: string | undefined,
  terminal: Terminal,
  option: string,
  kind: KeySourceKind,
): Promise<NodeSecrets> {
  const secretsIn = (text: string): string[] =>
    kind === 'unseal-keys' ? keysAmong(visibleLines(text)) : visibleLines(text);
  if (file === undefined) {
    if (!terminal.isInteractive) throw new CliError('USAGE', `pass ${option} F, or - for standard input`);
    const pasted: string[] = [];
    const next = async (question: string): Promise<string | null> => {
      if (pasted.length === 0) pasted.push(...secretsIn(await askSecret(terminal, question)));
      return pasted.shift() ?? null;
    };
    return { next, misread: null };
  }
  return readWith(file, terminal, 'secrets', (bytes) => {
    const lossy = bytes.toString('utf8');
    const lines = secretsIn(findText(bytes) ?? lossy);
    if (lines.length === 0) throw new CliError('FILE_INVALID', `the file of ${option} is empty`);
    const misread = lossy.split(/\r?\n/).find((line) => line.trim() !== '') ?? '';
    return { next: async () => lines.shift() ?? null, misread: misread.trim() === lines[0]?.trim() ? null : misread };
  });
}

const UNTYPABLE =
  'This passphrase was set from a file that is not plain UTF-8 text, so only that file works and typing it does not. Set it again: wardkeep guardian key-source set passphrase --current-file FILE\n';

/** Submits a node's current passphrase. If the node rejects it, tries the file's `misread` line. */
export async function withPassphrase<T>(
  passphrase: string,
  { misread }: NodeSecrets,
  submit: (passphrase: string) => Promise<T>,
  warn: (text: string) => void = () => undefined,
): Promise<T> {
  const attempt = async (text: string): Promise<T> => {
    const result = await submit(text);
    if (text !== passphrase || findPassphraseFault(text) !== null) warn(UNTYPABLE);
    return result;
  };
  try {
    return await attempt(passphrase);
  } catch (error) {
    if (!(error instanceof NodeError) || error.code !== 'UNSEAL_REFUSED') throw error;
    if (misread !== null) return attempt(misread);
    const fault = findPassphraseFault(passphrase);
    throw fault === null ? error : new NodeError(error.code, `wrong passphrase; what was entered ${fault}`);
  }
}
