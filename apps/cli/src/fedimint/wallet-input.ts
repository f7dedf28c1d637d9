/** Reads a wallet or Fedimint invites from a file or a prompt. */
import { isProtocolError } from '@wardkeep/protocol/internal';
import { CliError } from '../command/cli-error.js';
import { askSecret } from '../input/ask-secret.js';
import { readText } from '../input/text-input.js';
import type { Terminal } from '../terminal/terminal.js';
import { parseInviteText, parseWalletText, type TypedWallet } from './wallet-text.js';

/** Like {@link readText}, but `-` at a terminal is a hidden prompt. */
async function readOrAsk<T>(
  file: string,
  terminal: Terminal,
  what: string,
  question: string,
  parse: (text: string) => T,
) {
  const isAsked = file === '-' && terminal.isInteractive;
  const text = await (isAsked ? askSecret(terminal, question) : readText(file, terminal, what));
  try {
    return parse(text);
  } catch (cause) {
    if (!isProtocolError(cause) && !(cause instanceof CliError)) throw cause;
    throw new CliError('FILE_INVALID', file === '-' ? cause.message : `${file}: ${cause.message}`, { cause });
  }
}

/** @throws CliError FILE_UNREADABLE, FILE_INVALID */
export const readWallet = (file: string, terminal: Terminal): Promise<TypedWallet> =>
  readOrAsk(file, terminal, 'wallet', 'Seed words (hidden): ', parseWalletText);

/** @throws CliError FILE_UNREADABLE, FILE_INVALID */
export const readInvites = (file: string, terminal: Terminal): Promise<string[]> =>
  readOrAsk(file, terminal, 'invite', 'Invite of any Fedimint guardian (hidden): ', parseInviteText);
