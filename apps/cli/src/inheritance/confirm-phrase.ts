import { checkSecretPhrase, type SecretPhraseCheck } from '@wardkeep/client/internal';
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';

function describeTypo(check: Exclude<SecretPhraseCheck, { status: 'valid' | 'other' }>): string {
  if (check.status === 'unknown-words') return `check word ${check.places.join(' and ')}`;
  if (check.status === 'wrong-count') return `it has ${String(check.count)} words instead of 8`;
  return 'one word is wrong, or two are swapped';
}

/**
 * Checks an heir's phrase before it costs a guess. A free-form phrase can look like a mistyped one, so a person may
 * insist, and a script goes on with a warning.
 *
 * @returns the phrase to try
 * @throws CliError NOT_CONFIRMED
 */
export async function confirmPhrase(
  typed: string,
  terminal: Pick<Terminal, 'isInteractive' | 'ask' | 'err'>,
): Promise<string> {
  const check = checkSecretPhrase(typed);
  if (check.status === 'valid' || check.status === 'other') return typed;
  terminal.err(`The phrase seems to have a typo: ${describeTypo(check)}.\n`);
  if (!terminal.isInteractive) return typed;
  const answer = await terminal.ask('Try it anyway, at the risk of one guess? Type yes: ');
  if (answer.toLowerCase() !== 'yes') throw new CliError('NOT_CONFIRMED', 'no guess was used');
  return typed;
}
