import { typedWords } from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from './terminal.js';
import { joinLines } from './safe-terminal.js';

/**
 * Returns only if the user types yes.
 *
 * @throws CliError NOT_CONFIRMED; USAGE with the message `instead` if the terminal is not interactive
 */
async function askYes(lines: readonly string[], question: string, instead: string, terminal: Terminal): Promise<void> {
  if (!terminal.isInteractive) throw new CliError('USAGE', instead);
  terminal.err(joinLines(lines));
  const answer = await terminal.ask(question);
  if (answer.toLowerCase() !== 'yes') throw new CliError('NOT_CONFIRMED', 'not signed');
}

/** Asks for confirmation before signing, unless `--yes` was given. */
export async function confirmSigning(
  isConfirmed: boolean,
  lines: readonly string[],
  terminal: Terminal,
): Promise<void> {
  const instead = 'pass --yes to sign without confirmation';
  if (!isConfirmed) await askYes(lines, 'Type yes to sign: ', instead, terminal);
}

/** Asks whether the other guardians see the fingerprint in these lines. */
export function confirmFingerprint(lines: readonly string[], terminal: Terminal): Promise<void> {
  const question = 'Do all guardians read the same twelve words? Type yes to sign: ';
  return askYes(lines, question, 'pass --fingerprint "twelve words" as another guardian reads them to you', terminal);
}

/** Compares typed words, ignoring case, separators, numbers and a heading that ends in a colon. */
export function matchesWords(words: readonly string[], typed: string): boolean {
  return typedWords(typed) === words.join(' ');
}
